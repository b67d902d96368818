/** The calendar of the hospital's time zone. A day is named as in `2026-12-24`. Pure. */
import { periodOf, type Days } from './whole-days.js';

export const DAY_MS = 86_400_000;
/** The offset of every time zone is a multiple of this. */
export const QUARTER_HOUR_MS = 900_000;

const formats = new Map<string, Intl.DateTimeFormat>();
const offsets = { key: '', ms: 0 };

/** Returns the local time as if it were a UTC timestamp. Fast for a series of times that are close together. */
export function localMsOf(wallMs: number, zone: string): number {
  const quarterMs = wallMs - (wallMs % QUARTER_HOUR_MS);
  const key = `${zone} ${String(quarterMs)}`;
  if (offsets.key !== key) {
    const format =
      formats.get(zone) ??
      new Intl.DateTimeFormat('sv-SE', { timeZone: zone, dateStyle: 'short', timeStyle: 'medium' });
    formats.set(zone, format);
    offsets.ms = Date.parse(`${format.format(quarterMs).replace(' ', 'T')}Z`) - quarterMs;
    offsets.key = key;
  }
  return wallMs + offsets.ms;
}

const nameOf = (localMs: number): string => new Date(localMs).toISOString().slice(0, 10);

export function dayOf(wallMs: number, zone: string): string {
  return nameOf(localMsOf(wallMs, zone));
}

export function addDays(day: string, count: number): string {
  return nameOf(Date.parse(day) + count * DAY_MS);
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
