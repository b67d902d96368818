/** When a plan contacts a patient. Pure. */
import { addDays, dayOf, listDays, wallMsOf, type Days } from '#cluster/base/calendar.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { findSpecialHours, type Hospital } from '#cluster/base/hospital-calendar.js';
import type { FollowUpSettings, Plan } from '../schemas.js';

export interface ContactWindow {
  readonly day: number;
  readonly opensWallMs: number;
  readonly expiresWallMs: number;
}

/**
 * Returns the period of each questionnaire, in order. It ends when the next one opens, so only one is open at a time.
 * @param date The local date of the discharge or visit.
 */
export function windowsOf({ days, validDays }: Plan, date: string, zone: string): readonly ContactWindow[] {
  const startOf = (day: number): number => wallMsOf(Date.parse(addDays(date, day)), zone);
  const sorted = days.toSorted((a, b) => a - b);
  return sorted.map((day, at) => ({
    day,
    opensWallMs: startOf(day),
    expiresWallMs: startOf(Math.min(day + validDays, sorted[at + 1] ?? Infinity)),
  }));
}

/** Returns the contact hours that contain a time, or else the next ones. */
export function contactHoursAt(
  { fromHour, toHour }: FollowUpSettings,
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
