/** Reads opening hours as a hospital writes them in a sheet, and decides whether an office is open. Pure. */
import { closedUntil, isOpen, type BusinessHours } from '#cluster/base/business-hours.js';
import { localTimeOf } from '#cluster/base/calendar.js';
import { departmentHours, type CalendarEntry } from '#cluster/base/hospital-calendar.js';
import { lowerText } from '#cluster/base/plain-text.js';
import { ALL_DAY, findDailyHours } from '#cluster/base/written-time.js';

const WEEK = [1, 2, 3, 4, 5, 6, 7];
const DAY = '[一二三四五六日天]';
const ENGLISH_DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
const ENGLISH_DAY = /\b(mon|tue|wed|thu|fri|sat|sun)(?:s?day|nesday|rsday|urday)?\b/g;
const DAYS = new RegExp(`周(${DAY})(?:-周?(${DAY}))?`, 'g');
const DAY_LIST = new RegExp(String.raw`((?:周${DAY}(?:-周?${DAY})?[\s,:、]*)+)`);

function inOneSpelling(written: string): string {
  return lowerText(written)
    .replaceAll(/ ?(?:[至到~-]|\bto\b) ?/g, '-')
    .replaceAll('星期', '周')
    .replaceAll(ENGLISH_DAY, (_, day: string) => `周${DAY.charAt(ENGLISH_DAYS.indexOf(day) + 1)}`)
    .replaceAll(/工作日|weekdays/g, '周一-五')
    .replaceAll(/周末|weekends/g, '周六-日')
    .replaceAll(/每[天日]|daily/g, '周一-日')
    .replaceAll(ALL_DAY, '00:00-24:00')
    .replace(/^00:00-24:00$/, '周一-日 $&');
}

/**
 * Reads groups of days, each followed by its intervals: `周一至周五 8:00-12:00 14:00-17:30；周六 8:00-12:00`.
 * @returns Undefined unless every character is understood.
 */
export function findWeeklyHours(written: string): BusinessHours['weekly'] | undefined {
  const [before, ...parts] = inOneSpelling(written).split(DAY_LIST);
  if (before !== '') return undefined;
  const weekly: BusinessHours['weekly'][number][] = [];
  for (let at = 0; at < parts.length; at += 2) {
    const ranges = Array.from(parts[at]?.matchAll(DAYS) ?? [], ([, first = '', last = first]) =>
      WEEK.slice(Math.min(DAY.indexOf(first), WEEK.length) - 1, DAY.indexOf(last)),
    );
    const hours = findDailyHours(parts[at + 1] ?? '') ?? [];
    if (hours.length === 0 || ranges.some((days) => days.length === 0)) return undefined;
    weekly.push(...hours.map((period) => ({ days: ranges.flat(), ...period })));
  }
  return weekly.length > 0 ? weekly : undefined;
}

export type Opening =
  /** `unknown`: the entry has no hours. */
  | { readonly state: 'open' | 'unknown' }
  /** `opensWallMs` is absent if the office stays closed for two weeks. */
  | { readonly state: 'closed'; readonly opensWallMs?: number };

export interface Now {
  readonly wallMs: number;
  readonly timeZone: string;
  readonly calendar: readonly CalendarEntry[];
}

/** The hospital's holidays and make-up working days apply, unless the office is open on all seven days. */
export function decideOpening(written: string | undefined, { wallMs, timeZone, calendar }: Now): Opening {
  const weekly = findWeeklyHours(written ?? '');
  if (weekly === undefined) return { state: 'unknown' };
  const ignoresCalendar = WEEK.every((day) => weekly.some(({ days }) => days.includes(day)));
  const office = { id: '', hours: { weekly, exceptions: [], ignoresCalendar } };
  const hours = departmentHours({ calendar, departments: [office], numbers: [] }, office.id);
  const timeOf = (at: number) => localTimeOf(at, timeZone);
  const opensWallMs = closedUntil(hours, wallMs, timeOf);
  if (opensWallMs === undefined) return { state: 'open' };
  return { state: 'closed', ...(isOpen(hours, timeOf(opensWallMs)) && { opensWallMs }) };
}
