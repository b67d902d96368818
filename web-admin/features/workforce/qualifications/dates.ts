/** Converts between the hospital's calendar dates and timestamps. */
import { localTimeIn } from '#cluster/base/business-hours.js';
import { DAY_MS } from '#cluster/qualifications/eligibility.js';
import { badField } from '../../recording/recordings/access-rules.js';
import { DATE_FIX } from './model/fixes.js';

/**
 * Returns the local midnight that ends a date such as `2030-06-30`.
 * @throws PANEL_BAD_REQUEST for `field` if there is no such date.
 */
export function parseEndOfDay(date: string, zone: string, field = 'date'): number {
  const utcMs = Date.parse(date);
  if (Number.isNaN(utcMs) || !new Date(utcMs).toISOString().startsWith(date))
    throw badField(field, 'there is no such date', DATE_FIX);
  const localTimeOf = localTimeIn(zone);
  const correct = (wallMs: number): number => {
    const local = localTimeOf(wallMs);
    return wallMs - (Date.parse(local.date) + local.minutes * 60_000 - (utcMs + DAY_MS));
  };
  // The second round allows for a change of daylight saving time in between.
  return correct(correct(utcMs + DAY_MS));
}

/** Returns 0 on the last day before `endWallMs`, and a negative number afterwards. */
export function daysLeftUntil(endWallMs: number, nowWallMs: number): number {
  return Math.ceil((endWallMs - nowWallMs) / DAY_MS) - 1;
}
