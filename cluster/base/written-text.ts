/**
 * Reads text as people write it: phone numbers, resident IDs, dates, search terms and keywords. Every interface, import
 * and search uses these functions, so that a value that one of them stores is found by the others. Pure.
 */
import { Converter } from 'opencc-js/t2cn';
import { lowerText, plainText } from './plain-text.js';
import { normaliseNumber, type NumberPlan } from './telephone-number.js';
import { splitPhones } from './written-phones.js';

export { plainText, splitPhones };

let toSimplified: ((text: string) => string) | undefined;

/** Returns plain text in lower case and simplified characters. Apply it to a search term and to the searched text. */
export function foldText(written: string): string {
  const text = lowerText(written);
  if (!/\p{Script=Han}/u.test(text)) return text;
  // The package's types do not resolve under NodeNext.
  toSimplified ??= (Converter as (locales: object) => (text: string) => string)({ from: 't', to: 'cn' });
  return toSimplified(text);
}

/** Splits folded text into runs of ideographs, of other letters and of digits: `ＴＤ謝謝!` gives `td` and `谢谢`. */
export function foldWords(written: string): string[] {
  return foldText(written).match(/\p{Script=Han}+|(?:(?!\p{Script=Han})\p{L})+|\p{N}+/gu) ?? [];
}

/** Returns folded text without spaces, punctuation and symbols: `退 訂。` gives `退订`. */
export function foldKeyword(written: string): string {
  return foldWords(written).join('');
}

/** A date with its time and zone is far shorter, and its pattern takes quadratic time. */
const DATE_LENGTH_MAX = 100;

/** Returns the E.164 form of each subscriber's number in a field. Short codes such as 120 are never accepted. */
export function findPhones(written: string, plan: NumberPlan): string[] {
  return splitPhones(written)
    .numbers.map((number) => normaliseNumber(number, plan) ?? '')
    .filter((number) => /^\+(86(1[3-9]\d{9}|10\d{8}|[2-9]\d{9,10})|(?!86|0)\d{8,15})$/.test(number));
}

/** Like `normaliseNumber`, for one number that a person has typed or pasted. */
export function normaliseTypedNumber(written: string, plan: NumberPlan): string | undefined {
  const [number, ...others] = findPhones(written, plan);
  return others.length > 0 ? undefined : (number ?? normaliseNumber(plainText(written), plan));
}

/**
 * Reads a date that starts with the year, such as `19800203`, `1980/2/3 08:00` or `1980年2月`.
 * @returns `YYYY-MM-DD`, `YYYY-MM` or `YYYY`, as precise as the text. Undefined unless the calendar has the date.
 */
export function findDate(written: string): string | undefined {
  const text = plainText(written).slice(0, DATE_LENGTH_MAX);
  const [, year, month = '0', day = '0'] =
    /^(\d{4})(?:(\d\d)(?:(\d\d)(?:[ T]?\d\d[\d:.]*)?)?)?(?:Z|(?<=\d{6}.*)[+-]\d\d:?\d\d)?$/.exec(text) ??
    /^(\d{4}) ?[-/.年 ] ?(?:(\d\d?)(?: ?[-/.月 ] ?(?:(\d\d?)(?:[日号 TZ+].*)?)?)?)?$/.exec(text) ??
    [];
  if (year === undefined || year < '1850') return undefined;
  // Some systems write an unknown month or day as 00.
  if (Number(month) === 0) return Number(day) === 0 ? year : undefined;
  const date = new Date(Date.UTC(Number(year), Number(month) - 1, Math.max(1, Number(day))));
  if (date.getUTCMonth() !== Number(month) - 1) return undefined;
  return date.toISOString().slice(0, Number(day) === 0 ? 7 : 10);
}

/**
 * Returns the lowest and the highest age that a result of `findDate` allows. They are equal for a whole date.
 * @param today `YYYY-MM-DD` or `YYYYMMDD`.
 */
export function ageRangeOf(birthDate: string, today: string): readonly [number, number] {
  const ageIf = (padding: string): number =>
    Math.floor(
      (Number(today.replaceAll('-', '')) - Number(birthDate.replaceAll('-', '').padEnd(8, padding))) / 10_000,
    );
  return [ageIf('9'), ageIf('0')];
}

/** ISO 7064 MOD 11-2, as GB 11643 requires. */
export function withCheckCharacter(digits: string): string {
  const sum = Array.from(digits).reduce((total, digit) => ((total + Number(digit)) * 2) % 11, 0);
  return digits + '10X98765432'.charAt(sum);
}

/** Returns the 18-character form of a resident ID, also of an old one with 15 digits. It checks only the shape. */
export function findResidentId(written: string): string | undefined {
  // A leading apostrophe keeps a spreadsheet from rounding the number.
  const id = plainText(written)
    .replaceAll(/^'|[ -]/g, '')
    .replace(/[x×]$/, 'X');
  if (/^\d{15}$/.test(id)) return withCheckCharacter(`${id.slice(0, 6)}19${id.slice(6)}`);
  return /^\d{17}[\dX]$/.test(id) ? id : undefined;
}

/** Checks the date of birth and the check character in a result of `findResidentId`. */
export function isValidResidentId(id: string): boolean {
  return (
    /^[1-9]/.test(id) &&
    findDate(id.slice(6, 14))?.length === 10 &&
    withCheckCharacter(id.slice(0, 17)) === id
  );
}
