/** Writes dates, times and numbers as the words that are spoken. */
import { isDay } from '../../../base/calendar.js';
import type { SpeechLanguage, ValueSegment } from './speech-segment.js';
import { CARDINAL_MAX, CHINESE_DIGITS, chineseCount, chineseNumber } from './spoken-numbers.js';

const MONTHS = 'January February March April May June July August September October November December'.split(
  ' ',
);
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const CHINESE_WEEKDAYS = '日一二三四五六';
/** The Chinese periods of the day, each with the hour at which it ends. */
const PERIODS = [
  [6, '凌晨'],
  [12, '上午'],
  [13, '中午'],
  [18, '下午'],
  [24, '晚上'],
] as const;

function ordinal(day: number): string {
  const suffix = day >= 11 && day <= 13 ? 'th' : (['th', 'st', 'nd', 'rd'][day % 10] ?? 'th');
  return `${String(day)}${suffix}`;
}

/** The English words of which values are composed. Each is prepared as one clip. */
export const ENGLISH_WORDS: readonly string[] = [
  ...Array.from({ length: 100 }, (_, value) => String(value)),
  ...Array.from({ length: 31 }, (_, index) => ordinal(index + 1)),
  ...MONTHS,
  ...WEEKDAYS,
  ...['hundred', 'thousand', 'oh', 'a.m.', 'p.m.', 'to', 'point'],
];

function dateWords(text: string, language: SpeechLanguage): string | undefined {
  if (!isDay(text)) return undefined;
  const date = new Date(text);
  const [month, day, weekday] = [date.getUTCMonth(), date.getUTCDate(), date.getUTCDay()];
  if (language === 'en') return `${WEEKDAYS[weekday] ?? ''} , ${MONTHS[month] ?? ''} ${ordinal(day)}`;
  return `${chineseNumber(month + 1)}月 ${chineseNumber(day)}号，星期${CHINESE_WEEKDAYS.charAt(weekday)}`;
}

/** @returns The words for `H:MM` without the period of the day, as in 九点半. */
export function chineseClock(hour: number, minute: number): string {
  const minutes = minute === 30 ? '半' : `${minute < 10 ? '零' : ''}${chineseNumber(minute)}分`;
  return `${chineseCount(hour)}点${minute === 0 ? '' : minutes}`;
}

function timeWords(text: string, language: SpeechLanguage): string | undefined {
  const match = /^([01]\d|2[0-3]):([0-5]\d)$/.exec(text);
  if (match === null) return undefined;
  const [hour, minute] = [Number(match[1]), Number(match[2])];
  if (language === 'zh') {
    const period = PERIODS.find(([untilHour]) => hour < untilHour)?.[1] ?? '';
    return `${period} ${chineseClock(hour > 12 ? hour - 12 : hour, minute)}`;
  }
  const minutes = minute === 0 ? [] : [...(minute < 10 ? ['oh'] : []), String(minute)];
  return [String(hour % 12 || 12), ...minutes, hour < 12 ? 'a.m.' : 'p.m.'].join(' ');
}

function periodWords(text: string, language: SpeechLanguage): string | undefined {
  const times = text.split('-').map((time) => timeWords(time, language));
  if (times.length > 2 || times.includes(undefined)) return undefined;
  return times.join(language === 'zh' ? ' 到 ' : ' to ');
}

/** Reads digits in groups of four from the end, as phone numbers are read. 1 is 幺, because 一 sounds like 七. */
export function digitWords(text: string, language: SpeechLanguage): string {
  const groups = text.replace(/\D/g, '').split(/(?=(?:\d{4})+$)/);
  if (language === 'en') return groups.map((group) => Array.from(group).join(' ')).join(' , ');
  return groups
    .join('，')
    .replace(/\d/g, (digit) => (digit === '1' ? '幺' : CHINESE_DIGITS.charAt(Number(digit))));
}

function numberWords(value: number, language: SpeechLanguage): string {
  const [, whole, fraction] = /^(\d{1,4})\.(\d\d?)$/.exec(String(value)) ?? [];
  if (fraction !== undefined)
    return language === 'zh'
      ? `${chineseNumber(Number(whole))}点${fraction.replaceAll(/\d/g, (digit) => CHINESE_DIGITS.charAt(Number(digit)))}`
      : `${numberWords(Number(whole), language)} point ${digitWords(fraction, language)}`;
  if (!Number.isInteger(value) || value < 0 || value > CARDINAL_MAX)
    return digitWords(String(value), language);
  if (language === 'zh') return chineseCount(value);
  const [thousands, hundreds, rest] = [Math.floor(value / 1000), Math.floor(value / 100) % 10, value % 100];
  return [
    ...(thousands > 0 ? [String(thousands), 'thousand'] : []),
    ...(hundreds > 0 ? [String(hundreds), 'hundred'] : []),
    ...(rest > 0 || value === 0 ? [String(rest)] : []),
  ].join(' ');
}

/**
 * Returns the words for a value. A malformed date or time is read as digits.
 * @returns Chinese text; or, for an English date, time or number, `ENGLISH_WORDS` and commas separated by spaces.
 */
export function valueWords(segment: ValueSegment, language: SpeechLanguage): string {
  switch (segment.kind) {
    case 'date':
      return dateWords(segment.date, language) ?? digitWords(segment.date, language);
    case 'time':
      return periodWords(segment.time, language) ?? digitWords(segment.time, language);
    case 'number':
      return numberWords(segment.value, language);
    case 'digits':
      return digitWords(segment.digits, language);
    case 'name':
    case 'text':
      return segment.text;
  }
}
