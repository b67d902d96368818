/** Reads the keys and digits that a caller says instead of pressing them. Pure. */
import { findBirthDate, withArabicDigits } from '../../../base/birth-date.js';

/** The whole reply must name the key. A position such as 第二个 does not, and 二号 may be a day. */
const KEY =
  /^[嗯啊呃哦那]?我?就?(?:[按摁安]一?下?|选择?)?(?:数字)?([零〇一幺二三四五六七八九\d]|[井星](?=号))(?:号?键|(?<=[井星])号)?[吧啊]?$/u;
const SYMBOLS: Readonly<Record<string, string>> = { 井: '#', 星: '*' };

/** What a caller is asked to say to confirm a write. Every syllable would have to be misheard to make it of other words. */
export const CONFIRMING_WORDS = '好的，没问题';
/** These go as well with a key or a day as with a yes. */
const FILLERS = /[嗯恩啊呀哦噢哎诶呃额啦哈呗哟喔吧嘞咧勒呐呢那就都也]|(?:[谢多感]谢|麻烦)[你您]?们?了?/g;

function withoutPauses(text: string): string {
  return text.normalize('NFKC').replaceAll(/[\p{P}\s]/gu, '');
}

/**
 * Whether a reply rests on single syllables, which must not confirm a write. Whisper hears 四 as 是 and 号 as 好, a lost 不 leaves
 * 对 of 不对, and it may write a short sound several times.
 */
export function isOneSyllable(text: string): boolean {
  const clauses = text.normalize('NFKC').toLowerCase().replaceAll(FILLERS, '').split(/\p{P}/u);
  return clauses.every((clause) => new Set(clause.match(/\p{Script=Han}|\d|[a-z]+/gu)).size <= 1);
}

/** Returns the key that a reply such as 二 or 按二 names. */
export function findSpokenKey(text: string): string | undefined {
  // A question is no choice.
  const name = /[?？]/.test(text) ? undefined : KEY.exec(withoutPauses(text))?.[1];
  return name === undefined ? undefined : (SYMBOLS[name] ?? withArabicDigits(name));
}

/**
 * Returns the digits of a dictated number or date. They may be too few, because callers pause within both.
 * @param year Set for a date of birth: the present year. The digits are then `YYYYMMDD`, or empty until the date is complete.
 * @returns Undefined if the words are about something else.
 */
export function findSpokenDigits(text: string, year?: number): string | undefined {
  const plain = withArabicDigits(withoutPauses(text));
  const digits = /^(?:我?的?(?:号码|电话|手机号?|验证码)?是)?(\d+)$/.exec(plain)?.[1];
  if (year === undefined) return digits;
  // Six digits are the beginning of eight.
  if (digits !== undefined && digits.length < 'YYYYMMDD'.length) return '';
  // A year's first syllable is often misheard, as in 以九八零年, and its last two say enough.
  const date = findBirthDate(plain.replace(/(?<!\d)[09](?=\d\d年)/, ''), year);
  return date ?? (digits !== undefined || /\d[年月]/.test(plain) ? '' : undefined);
}
