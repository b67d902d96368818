/** Local dates, and the half hours ("slots") of a week that starts on Monday. Pure. */
import { minutesOf } from '#cluster/base/business-hours.js';
import { addDays, isDay, weekdayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';

export const SLOT_MINUTES = 30;
export const DAY_SLOTS = 48;
export const WEEK_SLOTS = 7 * DAY_SLOTS;

export const range = (length: number): number[] => Array.from({ length }, (_, at) => at);

export function daysBetween(from: string, to: string): number {
  return Math.round((Date.parse(to) - Date.parse(from)) / DAY_MS);
}

/** Returns true for a date of this century that is in the calendar, unlike 30 February. */
export function isDate(text: string): boolean {
  return text.startsWith('20') && isDay(text);
}

export function mondayOf(date: string): string {
  return addDays(date, -weekdayOf(date));
}

export function datesOf(week: string): string[] {
  return range(7).map((day) => addDays(week, day));
}

/** Converts a time such as `08:30` to the slot of the day. */
export function slotOf(time: string): number {
  return minutesOf(time) / SLOT_MINUTES;
}

/** Returns the time of day at which a slot starts. */
export function timeOf(slot: number): string {
  const inDay = slot % DAY_SLOTS;
  return `${String(Math.floor(inDay / 2)).padStart(2, '0')}:${inDay % 2 === 0 ? '00' : '30'}`;
}
