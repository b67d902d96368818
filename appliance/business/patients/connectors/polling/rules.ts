/** Which days are polled, and which changes wait for a person. Pure. */
import { addDays, dayOf, periodOf } from '#cluster/base/calendar.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { Appointment, Encounter, Patient } from '#cluster/contracts/patient.js';
import { lastArrivalOf } from '#cluster/rules/appointments/model/visit-time.js';
import { DAYS_AHEAD, type HoldKind, type PollName } from '#cluster/schema/his-catalogue.js';
import type { HisEvent, Period } from '../his-adapter.js';
import { isOpen } from '../records.js';

/** What the index has of an appointment or an encounter. */
export type StoredItem = Partial<Omit<Appointment, 'status'>> & {
  readonly id: string;
  readonly status?: Appointment['status'] | Encounter['status'];
};

export const NEAR_DAYS = 14;
/** A discharge is often entered or coded days later, and a report may be withdrawn. */
const DAYS_BACK = { pollPatients: 1, pollEncounters: 14, pollReports: 7 };
const CATCH_UP_DAYS_MAX = 30;
/** More than a doctor's whole day, so that the cancellation of one clinic passes. */
export const CHANGES_MAX = 100;
const FEW = 20;
const MISSING_SHARE_MAX = 0.2;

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

export function isUpcoming({ status, startWallMs = 0, ...item }: StoredItem, nowWallMs: number): boolean {
  return (
    (status === 'booked' || status === 'confirmed') && lastArrivalOf({ ...item, startWallMs }) > nowWallMs
  );
}

const replaces = (stated: unknown, stored: unknown): boolean =>
  stated !== undefined && (stored ?? '') !== '' && stated !== stored;

function findAppointmentRisk(
  stated: Partial<Appointment>,
  stored: StoredItem,
  nowWallMs: number,
): HoldKind | undefined {
  const { status = 'booked', startWallMs = 0, endWallMs = 0 } = stated;
  const storedWallMs = stored.startWallMs ?? 0;
  if (!isUpcoming(stored, nowWallMs)) return undefined;
  // Hundreds of patients check in within minutes each morning.
  if (status === 'fulfilled' && storedWallMs < nowWallMs + 12 * HOUR_MS) return undefined;
  if (!isOpen({ status })) return 'cancelled';
  const isMoved =
    (startWallMs !== storedWallMs && !(startWallMs < storedWallMs && storedWallMs < endWallMs)) ||
    replaces(stated.department?.code, stored.department?.code) ||
    replaces(stated.doctor, stored.doctor) ||
    replaces(stated.location, stored.location);
  return isMoved ? 'changed' : undefined;
}

/** Returns how an event takes back what a patient may rely on. A new record never does. */
export function findRisk(
  event: HisEvent,
  stored: StoredItem | undefined,
  nowWallMs: number,
): HoldKind | undefined {
  if (stored === undefined) return undefined;
  if (event.kind === 'appointment') return findAppointmentRisk(event.appointment, stored, nowWallMs);
  if (event.kind !== 'encounter' || stored.status !== 'ended') return undefined;
  if (event.encounter.status !== 'ended') return 'cancelled';
  return replaces(event.encounter.endWallMs, stored.endWallMs) ? 'changed' : undefined;
}

/** @param isAmong Whether a number is one of the written ones. */
export function changesCard(
  stated: Patient,
  card: Patient,
  isAmong: (number: string, phones: readonly string[]) => boolean,
): boolean {
  const { phones, isDeceased } = stated;
  return (
    (isDeceased !== undefined && isDeceased !== (card.isDeceased ?? false)) ||
    (['name', 'birthDate', 'idNumber'] as const).some((name) => replaces(stated[name], card[name])) ||
    (phones !== undefined && (card.phones ?? []).some((one) => isAmong(one, [one]) && !isAmong(one, phones)))
  );
}

/** The lists of patients have only those who have changed, so a share of them says nothing. */
export function isMassChange(feed: PollName, count: number, knownCount: number): boolean {
  return count > CHANGES_MAX || (feed !== 'pollPatients' && count >= FEW && count > knownCount / 2);
}

/** Whether the list of a day may lack records that the HIS still has. */
export function isListInDoubt(
  day: Readonly<Record<'listed' | 'known' | 'missing', number>>,
  missingOnAllDays: number,
): boolean {
  return (
    day.listed === 0 || missingOnAllDays > FEW || day.missing > Math.max(1, day.known * MISSING_SHARE_MAX)
  );
}

/** A service that returns only its first page drops one record for each new one. */
export const isPageSize = (count: number): boolean => count % (count < 50 ? 10 : 50) === 0;
