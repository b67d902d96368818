/**
 * Finds the sessions that the HIS has probably stopped. Few systems say so: they only cancel the bookings, as they do when a
 * patient cancels. The result is therefore a question to the staff, and never a message. Pure.
 */
import { dayOf, instantOf, periodOf } from '#cluster/base/calendar.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { StoppedSession } from '#cluster/contracts/campaigns.js';
import { isOpen } from '../../../patients/connectors/records.js';
import type { ScannedAppointment } from '../../../patients/access/outreach-index.js';
import { isInPart } from './clinic-rules.js';

/** Cancellations belong together while no more than this lies between them. A clerk may cancel one booking at a time. */
export const TOGETHER_MS = 5 * MINUTE_MS;
/** So many are a question even if most of the session is still booked. */
const MANY = 10;

export interface Stop {
  readonly session: StoppedSession;
  readonly departmentName: string;
  /** When the first of the bookings was cancelled. */
  readonly sinceWallMs: number;
  readonly endsWallMs: number;
}

/** Returns when the latest run of cancellations began that has emptied most of a session. */
function findRun(booked: readonly ScannedAppointment[]): number | undefined {
  const times = booked
    .flatMap(({ status, changedWallMs }) => (status === 'cancelled' ? changedWallMs : []))
    .toSorted((a, b) => a - b);
  const openCount = booked.filter(isOpen).length;
  const starts = times.flatMap((time, at) => (time - (times[at - 1] ?? -Infinity) > TOGETHER_MS ? at : []));
  const start = starts.findLast((from, index) => {
    const count = (starts[index + 1] ?? times.length) - from;
    return count >= MANY || count > Math.max(1, openCount);
  });
  return start === undefined ? undefined : times[start];
}

export function findStops(
  appointments: readonly ScannedAppointment[],
  zone: string,
  nowWallMs: number,
): readonly Stop[] {
  const days = new Map<string, ScannedAppointment[]>();
  for (const one of appointments) {
    const { startWallMs, department, doctor = '', doctorId = '' } = one;
    const key = JSON.stringify([
      dayOf(startWallMs, zone),
      department?.code,
      doctorId,
      doctorId === '' && doctor,
    ]);
    days.set(key, [...(days.get(key) ?? []), one]);
  }
  return [...days.values()].flatMap((booked): Stop | [] => {
    const first = booked.find(({ status }) => status === 'cancelled');
    if (first === undefined) return [];
    const { startWallMs, department, doctor = '', doctorId = '' } = first;
    const day = dayOf(startWallMs, zone);
    const [{ from, to }, noonWallMs] = [periodOf([day, day], zone), instantOf(`${day} 12:00:00`, zone)];
    const runIn = (fromWallMs: number, toWallMs: number): number | undefined =>
      toWallMs > nowWallMs ? findRun(booked.filter((one) => isInPart(one, fromWallMs, toWallMs))) : undefined;
    const [morning, afternoon] = [runIn(from, noonWallMs), runIn(noonWallMs, to + 1)];
    const sinceWallMs = afternoon ?? morning;
    if (sinceWallMs === undefined) return [];
    const part = afternoon === undefined ? 'morning' : morning === undefined ? 'afternoon' : 'wholeDay';
    const { code: departmentCode = '', name: departmentName = departmentCode } = department ?? {};
    return {
      session: { day, part, departmentCode, doctor, doctorId },
      departmentName,
      sinceWallMs,
      endsWallMs: part === 'morning' ? noonWallMs : to + 1,
    };
  });
}
