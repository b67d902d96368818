import { findSpokenDigits, findSpokenKey, isOneSyllable } from '#cluster/rules/speech/model/spoken-keys.js';
import { cases } from '#test/support/cases.js';

const rowsOf = (table: Readonly<Record<string, string | undefined>>) =>
  Object.entries(table).map(
    ([text, expected]) => [`"${text}" is ${expected ?? 'none'}`, text, expected] as const,
  );

cases<string>('a spoken key', findSpokenKey, [
  ...rowsOf({
    二: '2',
    '按二。': '2',
    '嗯，我按３': '3',
    那就选择四吧: '4',
    五号键: '5',
    按一下数字六键: '6',
    幺: '1',
    零: '0',
  }),
  ...rowsOf({ 井号: '#', 按星号键: '*', 星: undefined, '': undefined }),
  ...rowsOf({
    第二个: undefined,
    二号: undefined,
    周二: undefined,
    二三: undefined,
    十二: undefined,
    而: undefined,
  }),
  ...rowsOf({ 不按二: undefined, 按二吗: undefined, '按二？': undefined, 二不对: undefined }),
]);

cases<string>('a reply that rests on one syllable', isOneSyllable, [
  ...[
    '好',
    '是。',
    '２',
    '嗯，对呀',
    '好好好',
    '好，是',
    '那就行吧',
    '都行',
    '是，谢谢你',
    '对麻烦了',
    '嗯嗯',
    'Yeah',
  ].map((text) => [`"${text}" does`, text, true] as const),
  ...['是的', '按2', '嗯可以', '对，没错', '就这个', '好，我自己去', 'go ahead'].map(
    (text) => [`"${text}" does not`, text, false] as const,
  ),
]);

cases<string>('a dictated date of birth', (text) => findSpokenDigits(text, 2027), [
  ...rowsOf({
    一九八零年五月十七日: '19800517',
    '是八零年，五月十七号': '19800517',
    '一九八零 零五幺七': '19800517',
  }),
  ...rowsOf({
    '2003年11月2日': '20031102',
    一九八零年: '',
    五月: '',
    一九八零零五: '',
    一九八零年二月三十日: '',
  }),
  ...rowsOf({
    一九八零一三四五: '',
    以九八零年五月十七日: '19800517',
    而零零三年一月二号: '20030102',
    等一下: undefined,
    我不记得了: undefined,
  }),
]);

cases<string>('a dictated number', (text) => findSpokenDigits(text), [
  ...rowsOf({ '幺三八，零零幺三，八零零零': '13800138000', 验证码是四七: '47', 我的手机号是139: '139' }),
  ...rowsOf({ 三十八度: undefined, 不是四七: undefined }),
]);
