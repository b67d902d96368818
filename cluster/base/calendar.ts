/**
 * Days and times in an IANA time zone, independent of the zone of the machine or browser. A day is named as in
 * `2026-12-24`. Pure.
 *
 * Only luxon's zones are used. Its `DateTime` would put the whole library into the panel's first page, and it resolves a
 * repeated local time differently in summer and winter.
 */
import { IANAZone } from 'luxon';
import { DAY_MS, MINUTE_MS } from './durations.js';

/** An inclusive range of whole days. */
export type Days = readonly [first: string, last: string];

export interface LocalTime {
  /** `2026-11-26` */
  readonly date: string;
  /** 1 is Monday. */
  readonly weekday: number;
  /** Minutes since midnight. */
  readonly minutes: number;
}

/** The offset of every time zone is a multiple of this. */
export const QUARTER_HOUR_MS = 900_000;

const OFFSETS_KEPT_MAX = 4096;
/** Keyed by zone and quarter hour. A lookup in the zone database is too slow to repeat for each row of a report. */
const offsets = new Map<string, number>();

export function isTimeZone(name: string): boolean {
  return IANAZone.isValidZone(name);
}

/** Returns how far local time is ahead of UTC. */
export function zoneOffsetMs(wallMs: number, zone: string): number {
  const quarter = Math.floor(wallMs / QUARTER_HOUR_MS);
  const key = `${zone} ${String(quarter)}`;
  let offsetMs = offsets.get(key);
  if (offsetMs === undefined) {
    if (offsets.size >= OFFSETS_KEPT_MAX) offsets.clear();
    offsetMs = Math.round(IANAZone.create(zone).offset(quarter * QUARTER_HOUR_MS) * MINUTE_MS);
    offsets.set(key, offsetMs);
  }
  return offsetMs;
}

/** Returns the local time as if it were a UTC timestamp. */
export function localMsOf(wallMs: number, zone: string): number {
  return wallMs + zoneOffsetMs(wallMs, zone);
}

/** The inverse of `localMsOf`. */
export function wallMsOf(localMs: number, zone: string): number {
  // The offset depends on the instant, which is known only approximately at first.
  return localMs - zoneOffsetMs(localMs - zoneOffsetMs(localMs, zone), zone);
}

/** Returns the instant of a local time, given as `2026-12-24 08:30:00`. */
export function instantOf(localTime: string, zone: string): number {
  return Math.max(0, wallMsOf(Date.parse(`${localTime.replace(' ', 'T')}Z`), zone));
}

/** Formats an instant as `2026-12-24 08:30:00`. */
export function dateTimeText(wallMs: number, zone: string): string {
  return new Date(localMsOf(wallMs, zone)).toISOString().slice(0, 19).replace('T', ' ');
}

/** Formats an instant in the words of a language, such as `12月24日`. Too slow for long lists. */
export function localeTimeText(
  wallMs: number,
  zone: string,
  locale: string,
  options: Intl.DateTimeFormatOptions,
): string {
  return new Date(wallMs).toLocaleString(locale, { ...options, timeZone: zone });
}

export function localTimeOf(wallMs: number, zone: string): LocalTime {
  const localMs = localMsOf(wallMs, zone);
  const date = utcDayOf(localMs);
  return {
    date,
    weekday: weekdayOf(date) + 1,
    minutes: Math.floor((localMs - Date.parse(date)) / MINUTE_MS),
  };
}

export function utcDayOf(wallMs: number): string {
  return new Date(wallMs).toISOString().slice(0, 10);
}

export function dayOf(wallMs: number, zone: string): string {
  return utcDayOf(localMsOf(wallMs, zone));
}

/** Returns false for other text and for a day that does not exist, such as `2027-02-30`. */
export function isDay(text: string): boolean {
  const wallMs = Date.parse(text);
  return /^\d{4}-/.test(text) && !Number.isNaN(wallMs) && utcDayOf(wallMs) === text;
}

/** Returns the last `count` days, including today. */
export function lastDays(count: number, nowWallMs: number, zone: string): Days {
  const today = dayOf(nowWallMs, zone);
  return [addDays(today, 1 - count), today];
}

/** Returns the local midnight that ends a day. */
export function endOfDay(day: string, zone: string): number {
  return wallMsOf(Date.parse(day) + DAY_MS, zone);
}

/** Returns the first and the last millisecond of the days. */
export function periodOf([first, last]: Days, zone: string): { readonly from: number; readonly to: number } {
  // A machine that has lost its clock starts in 1970, so the start could otherwise be negative.
  return { from: Math.max(0, wallMsOf(Date.parse(first), zone)), to: endOfDay(last, zone) - 1 };
}

/** Returns 0 on the last day before `endWallMs`, and a negative number afterwards. */
export function daysLeftUntil(endWallMs: number, nowWallMs: number): number {
  return Math.ceil((endWallMs - nowWallMs) / DAY_MS) - 1;
}

export function addDays(day: string, count: number): string {
  return utcDayOf(Date.parse(day) + count * DAY_MS);
}

export function listDays([first, last]: Days): readonly string[] {
  const length = (Date.parse(last) - Date.parse(first)) / DAY_MS + 1;
  return Array.from({ length }, (_, at) => addDays(first, at));
}

/** Monday is 0. */
export function weekdayOf(day: string): number {
  return (new Date(day).getUTCDay() + 6) % 7;
}

/**
 * Returns the local half hour, from 0 to 47, of each quarter hour of a day. When the clocks change, some are missing or
 * occur twice.
 */
export function slotsOf(day: string, zone: string): readonly number[] {
  const { from, to } = periodOf([day, day], zone);
  const length = Math.round((to - from) / QUARTER_HOUR_MS);
  const isRegular = length === DAY_MS / QUARTER_HOUR_MS;
  return Array.from({ length }, (_, at) => {
    const sinceMidnightMs = isRegular
      ? at * QUARTER_HOUR_MS
      : localMsOf(from + at * QUARTER_HOUR_MS, zone) % DAY_MS;
    return Math.floor(sinceMidnightMs / (2 * QUARTER_HOUR_MS));
  });
}
