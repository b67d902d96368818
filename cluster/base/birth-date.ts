/** Reads and masks the dates of birth and other numbers that patients type or dictate. Pure. */
import { findDate, plainText } from './written-text.js';

/** The ways to write each digit: plain, as on a cheque, as dictated, and in English. */
const NUMERALS = [
  '零|〇|○|洞|\\bzero\\b|\\boh\\b',
  '一(?![直下点些共起样会个])|壹|幺|\\bone\\b',
  '二|贰|貳|两|兩|\\btwo\\b',
  '三|叁|參|\\bthree\\b',
  '四|肆|\\bfour\\b',
  '五|伍|\\bfive\\b',
  '六|陆|陸|\\bsix\\b',
  '七|柒|拐|\\bseven\\b',
  '八|捌|\\beight\\b',
  '九|玖|勾|\\bnine\\b',
];
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const MONTH = `(?<month>${MONTHS.join('|')})[a-z]{0,6}\\.?`;
const DAY = '(?<day>\\d\\d?)(?:st|nd|rd|th)?';
const YEAR = "['’]?(?<year>\\d{4}|\\d\\d)";
const GAP = '[-/.,、。_年月的 ]{1,3}';
const FORMS = [
  `${YEAR}${GAP}(?<month>\\d\\d?)${GAP}${DAY}`,
  `${YEAR}(?<month>\\d\\d)(?<day>\\d\\d)`,
  `${MONTH} ${DAY},? ${YEAR}`,
  `${DAY} (?:of )?${MONTH},? ${YEAR}`,
  // The day is taken to come first, unless there is no such date.
  '(?<day>\\d\\d?)[-/.](?<month>\\d\\d?)[-/.](?<year>\\d{4})',
  '(?<month>\\d\\d?)[-/.](?<day>\\d\\d?)[-/.](?<year>\\d{4})',
].map((form) => new RegExp(`(?<!\\d)${form}(?!\\d)`, 'i'));
/** A year, or a day and nothing else. A day with other words, as in 改到1月5日, is a correction of the request. */
const INCOMPLETE = new RegExp(
  `\\d\\d年|^(?:我?的?生日)?是?\\d\\d?月\\d\\d?[日号]?[生的。.]*$|^${MONTH} ${DAY}$`,
  'i',
);
/** Masking knows more ways to say a number than reading does: a proof that cannot be read is asked for again. */
const NUMBER_WORD = [
  '(?:thir|four|fif|six|seven|eigh|nine)teen(?:th)?|(?:twen|thir|for|fif|six|seven|eigh|nine)t(?:y|ieth)|ten|eleven|twelve|double|triple',
  'first|second|third|(?:four|fif|six|seven|eigh|nin|ten|eleven|twelf)th|hundred|thousand',
  'ling|yi|yao|er|san|si|wu|liu|qi|ba|jiu',
].join('|');
const NUMERAL = `[\\d十拾百千]|${NUMERALS.join('|')}|\\b(?:${NUMBER_WORD})\\b`;
const PART = `${NUMERAL}|\\b(?:${MONTHS.join('|')})(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?\\b`;
/** A vital sign, a time, a duration or a dose is no proof, and the agent needs it. */
const MEASURE = [
  `(?:${NUMERAL}|\\.){1,4} ?(?:[度天次岁片粒周点斤阵]|°|个?小时|个月|分钟|(?:days?|hours?|minutes?|weeks?|times|degrees|mg)\\b)`,
  '(?:[血高低]压|血糖|血氧|体温|心率|餐后|身高|体重|\\bbp |pressure |sugar |pulse )(?:是|is )?\\d{1,3}(?:[./]\\d{1,3})?(?!\\d)',
  '\\d\\d?:\\d\\d(?![:\\d])',
].join('|');
const NUMBER_OR_DATE = new RegExp(
  `(${MEASURE})|(?:${PART})(?:${PART}|[-/.,、_年月的日号正冬腊初廿 ]|(?<=\\d)(?:st|nd|rd|th)|of\\b)*`,
  'giu',
);

/** Also drops the frame of a keycap emoji. */
function plainNumbers(written: string): string {
  return plainText(written).replaceAll(/\uFE0F|\u20E3/g, '');
}

/** Returns plain text with every numeral as an Arabic digit. */
export function withArabicDigits(written: string): string {
  return NUMERALS.reduce(
    (text, numeral, digit) => text.replaceAll(new RegExp(numeral, 'gi'), String(digit)),
    plainNumbers(written).replace(/[两二]千年/, '2000年'),
  ).replaceAll(/(\d)?[十拾](\d)?/g, (_all, tens?: string, ones?: string) => `${tens ?? '1'}${ones ?? '0'}`);
}

/**
 * @param thisYear A year of two digits is the latest one up to this.
 * @returns `YYYYMMDD`, an empty string for an incomplete date, or undefined if the text has no date.
 */
export function findBirthDate(written: string, thisYear: number): string | undefined {
  const text = withArabicDigits(written);
  for (const form of FORMS) {
    const { year, month = '', day = '' } = form.exec(text)?.groups ?? {};
    if (year === undefined) continue;
    const fullYear = year.length === 4 ? year : String(thisYear - ((thisYear - Number(year)) % 100));
    const monthNumber = /\d/.test(month) ? month : String(MONTHS.indexOf(month.toLowerCase()) + 1);
    const date = findDate(`${fullYear}-${monthNumber}-${day}`);
    if (date?.length === 'YYYY-MM-DD'.length) return date.replaceAll('-', '');
  }
  return INCOMPLETE.test(text) ? '' : undefined;
}

/** Replaces the numbers and dates, and keeps the other words, which may describe an emergency. */
export function maskNumbers(written: string, mask: string): string {
  return plainNumbers(written).replace(NUMBER_OR_DATE, (_all, measure?: string) => measure ?? mask);
}

/** Counts the numerals and month names that `maskNumbers` would hide. "Nineteen" and "eighty" count as two. */
export function countNumerals(written: string): number {
  return Array.from(plainNumbers(written).matchAll(NUMBER_OR_DATE))
    .flatMap(([number, measure]) =>
      measure === undefined ? (number.match(new RegExp(PART, 'giu')) ?? []) : [],
    )
    .reduce((count, part) => count + (/teen|ty|ieth/i.test(part) ? 2 : 1), 0);
}
