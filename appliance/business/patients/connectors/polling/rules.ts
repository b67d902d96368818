/** Which days are polled, and what it means that a list lacks a record or has it under another patient. Pure. */
import { addDays, dayOf, periodOf } from '#cluster/base/calendar.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { Appointment, Encounter } from '#cluster/contracts/patient.js';
import type { Assignment, VisitTime } from '#cluster/rules/appointments/model/visit-time.js';
import { DAYS_AHEAD, type PollName } from '#cluster/schema/his-catalogue.js';
import { isPending, type StoredStatus } from '../../patient-index/stored-status.js';
import type { Period } from '../his-adapter.js';

/** What the index has of an appointment or an encounter. */
export type StoredItem = Partial<Omit<Appointment, 'status'>> &
  Omit<StoredStatus, 'status'> & {
    readonly id: string;
    readonly status?: StoredStatus['status'] | Encounter['status'];
    readonly bookedTime?: VisitTime;
    readonly assignment?: Assignment;
  };

export const NEAR_DAYS = 14;
/** A discharge is often entered or coded days later, and a report may be withdrawn. */
const DAYS_BACK = { pollPatients: 1, pollEncounters: 14, pollReports: 7 };
const CATCH_UP_DAYS_MAX = 30;
/** Older discharges may simply have left a view of recent ones. */
const REVOCABLE_MS = DAY_MS;

export function periodOfDay(day: string, zone: string): Period {
  const { from, to } = periodOf([day, day], zone);
  return { fromWallMs: from, toWallMs: to + 1 };
}

/**
 * A full round also reads the days that seldom change.
 * @param doneWallMs When the last full round began, so that an outage is made up for.
 */
export function listDays(
  feed: PollName,
  round: { readonly isFull: boolean; readonly nowWallMs: number; readonly doneWallMs: number },
  zone: string,
  daysAhead = DAYS_AHEAD,
): readonly string[] {
  const { isFull, nowWallMs, doneWallMs } = round;
  const today = dayOf(nowWallMs, zone);
  const range = (first: number, last: number): string[] =>
    Array.from({ length: last - first + 1 }, (_, index) => addDays(today, first + index));
  if (feed === 'pollAppointments') return range(0, isFull ? daysAhead : Math.min(daysAhead, NEAR_DAYS));
  // A transaction may commit well after the time that it carries.
  const daysSince = (wallMs: number): number =>
    (Date.parse(today) - Date.parse(dayOf(wallMs - HOUR_MS, zone))) / DAY_MS;
  if (!isFull) return range(feed === 'pollEncounters' ? -1 : -daysSince(nowWallMs), 0);
  return range(-Math.min(Math.max(DAYS_BACK[feed], daysSince(doneWallMs)), CATCH_UP_DAYS_MAX), 0);
}

/**
 * Lists the days of older patients that are still to be read, the latest first.
 * @param pastWallMs The start of the earliest day that has been read.
 */
export function listPastDays(
  feed: PollName,
  { nowWallMs, pastWallMs }: { readonly nowWallMs: number; readonly pastWallMs: number | null },
  zone: string,
  daysBack = 0,
): readonly string[] {
  if (feed !== 'pollPatients') return [];
  const today = dayOf(nowWallMs, zone);
  const doneDay = pastWallMs === null ? addDays(today, -DAYS_BACK[feed]) : dayOf(pastWallMs, zone);
  const length = Math.max(0, daysBack - (Date.parse(today) - Date.parse(doneDay)) / DAY_MS);
  return Array.from({ length }, (_, index) => addDays(doneDay, -1 - index));
}

/** Whether a patient or an agent still relies on a record that its list no longer has. */
export function isMissed(item: StoredItem, cancelsByDeleting: boolean, nowWallMs: number): boolean {
  // A discharge has no state for doubt.
  if (item.status === 'ended') return cancelsByDeleting && (item.endWallMs ?? 0) > nowWallMs - REVOCABLE_MS;
  // A list of waiting patients loses each one who arrives.
  return isPending(item) && (item.startWallMs ?? 0) > nowWallMs;
}

/** Whether a record that a second round lacks counts as cancelled. Otherwise it stays unconfirmed. */
export function isDeleted(facts: {
  readonly cancelsByDeleting: boolean;
  /** Every day was read, none was cut off, and each row had an ID. */
  readonly isRoundWhole: boolean;
  /** The patient's own list has an appointment that has moved beyond the polled days. */
  readonly ownList: 'unmapped' | 'lacks' | 'unknown';
}): boolean {
  return facts.cancelsByDeleting && facts.isRoundWhole && facts.ownList !== 'unknown';
}

/**
 * Whether a row continues the appointment that another patient has under its ID. Some systems give the ID of a closed or
 * past appointment to a new one.
 * @param isSameName Whether both patients have one name, as after a merge. The patient may have been told of the cancellation.
 */
export function isSameAppointment(
  stated: Pick<StoredItem, 'status' | 'startWallMs'>,
  stored: StoredItem,
  todayWallMs: number,
  isSameName = false,
): boolean {
  if (stored.status === 'moved' || (stored.startWallMs ?? 0) < todayWallMs) return false;
  return isSameName || isPending(stored) || stored.status === 'deleted' || stored.status === stated.status;
}

/** @param waitedMs Since the last round that read the list to its end. */
export function isLate(feed: PollName, waitedMs: number, intervalMs: number): boolean {
  // Any other list may rest for five minutes, and gives way to the appointments.
  return waitedMs > intervalMs + (feed === 'pollAppointments' ? 2 : 10) * MINUTE_MS;
}
