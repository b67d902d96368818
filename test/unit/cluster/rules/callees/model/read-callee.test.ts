import {
  needsNoUrgencyQuestion,
  readCallee,
  readYesOrNo,
  withoutHarmlessWords,
} from '#cluster/rules/callees/model/read-callee.js';
import { cases } from '#test/support/cases.js';
import { EXAMPLE_RULES } from '#test/support/speech/example-rules.js';

const rows = (expected: string | undefined, ...texts: readonly string[]) =>
  texts.map((text) => [`${text} is ${expected ?? 'no remark'}`, text, expected] as const);

cases<string>('what a callee says about the call', readCallee, [
  ...rows(
    'machine',
    '你尝试联系的用户无法接听，请在提示音后录制留言',
    '通话已转至语音留言',
    '请在嘀一声后留言',
    '您好，我是机主的智能助理，请问有什么事？',
    '我是小爱同学，有什么事可以告诉我',
    '我是小艺通话助手',
    '欢迎使用漏话助理',
    '好的，我会转告机主',
    '机主现在不方便接听',
    '请留下姓名和来电原因，我会帮你确认此人是否方便接听',
    '您拨打的电话正在通话中',
    'Please leave a message after the tone.',
  ),
  // As Whisper has heard them over a noisy line.
  ...rows(
    'machine',
    '一尝试联系的用户无法接听,请再提示因后路至留言。',
    '以常识联系的用户无法接听请在提示因厚度之留言',
    '通话以转至以音留言',
    '请在敌一声后留言',
    '请代理一声后留言',
    '我是低筑的智囊助理,请问有什么事?',
    '请留下姓名和来定人意。',
  ),
  ...rows('died', '他已经去世了', '我爸上个月过世了，别再打了', '人已经死了', '她不在人世了'),
  ...rows('mayHaveDied', '他已经走了', '人没了', '我妈上个月不在了'),
  ...rows('wrongNumber', '你打错了', '没有这个人', '不认识', '号码不对'),
  ...rows('doNotCall', '别再打了', '以后不要给我打电话', '不要再联系我', '我不参加随访'),
  ...rows('absent', '他不在', '我妈现在睡着了', '她出去了', '他不方便接'),
  ...rows('relative', '我是他女儿', '不是，我是家属', '不是本人', '我替他回答'),
  ...rows('person', '转人工', '我要找护士', '我想跟医生说'),
  ...rows('later', '现在不方便', '我在开车', '晚点再打', '没空'),
  ...rows(
    undefined,
    '喂，你好，哪位？',
    '你是智能助手吗',
    '我就是机主，现在可以',
    '机主晕倒了',
    '疼死了',
    '咳嗽已经没了',
    '没有去世',
    '没打错',
    '护士打错针了',
    '不用打针了',
    '做了人工关节',
    '是我本人',
    '不满意',
    '你们的电话正在通话中',
    '请留下姓名和电话',
    '我试过联系医生，没有人接听',
    '我想给医生留言',
  ),
]);

cases<readonly [string, boolean]>('a yes or a no', ([text, isWrite]) => readYesOrNo(text, isWrite), [
  ['one syllable answers a question', ['对', false], '1'],
  ['one syllable confirms no write', ['对', true], undefined],
  ['nor does a bare numeral', ['一', true], undefined],
  ['two syllables confirm it', ['没错。', true], '1'],
  ['so does a spoken key', ['按一', true], '1'],
  ['a no', ['不对', true], '2'],
  ['the key of a no', ['二', true], '2'],
  ['a question is no yes', ['对吗？', false], undefined],
]);

cases<string>(
  'triage of a reply without its harmless words',
  (text) => EXAMPLE_RULES.triage(withoutHarmlessWords(text) ?? text).verdict,
  [
    ...rows('routine', '过半个小时再打吧', '赶紧说吧我忙着呢', '我爸刚出去了', '没有头晕，也不头痛'),
    ...rows('routine', '孩子刚睡着，等会再打', '他现在不在家，晚上才回来'),
    ...rows('unsure', '他动不了了，等会再打', '我爸睡着了怎么也不动', '快来人啊', '我现在说不了话'),
  ],
);

cases<string>('the question about urgency is left out', needsNoUrgencyQuestion, [
  ['for a mailbox', '如有紧急情况请留言', true],
  ['for a death that is reported', '他已经去世了', true],
  ['for a death in everyday words', '我爸已经没了，别打了', true],
  ['not for one that has just happened', '他刚刚去世了', false],
  ['not for one that is in doubt', '他好像去世了', false],
  ['not for blunt words', '人已经死了', false],
  ['not for other words', '我不太舒服', false],
]);
