/** Chinese numerals, and the numbers that have a prompt of their own. */

/** Highest queue position that has a prompt. Positions start at 1. */
export const SPOKEN_POSITIONS = 99;
/** Announced waiting times in minutes. They are coarse because an estimate cannot distinguish 31 from 32. */
export const SPOKEN_MINUTES: readonly number[] = [1, 2, 3, 4, 5, 7, 10, 15, 20, 30, 45, 60];

export const CHINESE_DIGITS = '零一二三四五六七八九';
export const CARDINAL_MAX = 9999;
const PLACES = ['千', '百', '十', ''];

/** Returns the Chinese numeral for an integer from 0 to `CARDINAL_MAX`. */
export function chineseNumber(value: number): string {
  if (value === 0) return '零';
  return Array.from(String(value).padStart(4, '0'), (digit, place) =>
    digit === '0' ? '零' : `${CHINESE_DIGITS.charAt(Number(digit))}${PLACES[place] ?? ''}`,
  )
    .join('')
    .replace(/^零+|零+$/g, '')
    .replace(/零+/, '零')
    .replace(/^一十/, '十')
    .replace(/^二千/, '两千');
}

/** Returns the numeral that precedes a measure word, where 2 is 两. */
export function chineseCount(value: number): string {
  return value === 2 ? '两' : chineseNumber(value);
}
