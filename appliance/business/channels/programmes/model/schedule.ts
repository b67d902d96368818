/** When a plan contacts a patient. Pure. */
import { addDays, dayOf, listDays, wallMsOf, type Days } from '#cluster/base/calendar.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { findSpecialHours, type Hospital } from '#cluster/base/hospital-calendar.js';
import type { ProgrammeSettings, Plan } from '../schemas.js';

export interface ContactWindow {
  readonly day: number;
  readonly opensWallMs: number;
  readonly expiresWallMs: number;
}

/**
 * Returns the period of each questionnaire, in order. It ends when the next one opens, so only one is open at a time.
 * @param date The local date of the discharge, visit or enrolment.
 * @param nowWallMs A recurring plan has only the last period that has opened by then, and the next.
 */
export function windowsOf(
  { days, everyDays, validDays }: Pick<Plan, 'days' | 'everyDays' | 'validDays'>,
  date: string,
  nowWallMs: number,
  zone: string,
): readonly ContactWindow[] {
  const startOf = (day: number): number => wallMsOf(Date.parse(addDays(date, day)), zone);
  const windowOf = (day: number, nextDay = Infinity): ContactWindow => ({
    day,
    opensWallMs: startOf(day),
    expiresWallMs: startOf(Math.min(day + validDays, nextDay)),
  });
  const sorted = days.toSorted((a, b) => a - b);
  if (everyDays === undefined) return sorted.map((day, at) => windowOf(day, sorted[at + 1]));
  const [first = 0] = sorted;
  const today = (Date.parse(dayOf(nowWallMs, zone)) - Date.parse(date)) / DAY_MS;
  const last = first + everyDays * Math.floor((today - first) / everyDays);
  return (today < first ? [first] : [last, last + everyDays]).map((day) => windowOf(day, day + everyDays));
}

/** Returns the contact hours that contain a time, or else the next ones. */
export function contactHoursAt(
  { fromHour, toHour }: ProgrammeSettings,
  wallMs: number,
  zone: string,
): { readonly fromWallMs: number; readonly toWallMs: number } {
  const today = dayOf(wallMs, zone);
  const at = (date: string, hour: number): number => wallMsOf(Date.parse(date) + hour * HOUR_MS, zone);
  const date = wallMs < at(today, toHour) ? today : addDays(today, 1);
  return { fromWallMs: at(date, fromHour), toWallMs: at(date, toHour) };
}

/**
 * Whether an invitation waits because a holiday has closed the department that would read the answers. It does so only if the
 * questionnaire is still open after the holiday, so that no patient is left out.
 */
export function waitsForHoliday(hospital: Hospital, departmentId: string, openDays: Days): boolean {
  const isClosed = (day: string): boolean => findSpecialHours(hospital, departmentId, day)?.length === 0;
  return isClosed(openDays[0]) && !listDays(openDays).every(isClosed);
}
