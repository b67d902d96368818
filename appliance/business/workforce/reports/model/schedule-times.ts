/** When a scheduled report is due, and which days it covers. Pure. */
import { addDays, dayOf, instantOf, weekdayOf, type Days } from '#cluster/base/calendar.js';

export const FREQUENCIES = ['daily', 'weekly', 'monthly'] as const;

interface Timing {
  readonly frequency: (typeof FREQUENCIES)[number];
  /** In the hospital's time zone. */
  readonly hour: number;
}

/** Returns the first day of the day, week or month that contains `day`. A week begins on Monday. */
function startOf(day: string, { frequency }: Timing): string {
  if (frequency === 'monthly') return `${day.slice(0, 8)}01`;
  return frequency === 'weekly' ? addDays(day, -weekdayOf(day)) : day;
}

function dueOn(day: string, { hour }: Timing, zone: string): number {
  return instantOf(`${day} ${String(hour).padStart(2, '0')}:00:00`, zone);
}

/** Returns the day on which the report was last due. */
function lastDueDay(timing: Timing, nowWallMs: number, zone: string): string {
  const start = startOf(dayOf(nowWallMs, zone), timing);
  return dueOn(start, timing, zone) <= nowWallMs ? start : startOf(addDays(start, -1), timing);
}

export function nextDueWallMs(timing: Timing, nowWallMs: number, zone: string): number {
  const daysAhead = { daily: 1, weekly: 7, monthly: 31 }[timing.frequency];
  return dueOn(startOf(addDays(lastDueDay(timing, nowWallMs, zone), daysAhead), timing), timing, zone);
}

/** Returns the whole day, week or month before the report was last due. */
export function coveredDays(timing: Timing, nowWallMs: number, zone: string): Days {
  const last = addDays(lastDueDay(timing, nowWallMs, zone), -1);
  return [startOf(last, timing), last];
}
