/** What the time of a slot or an appointment means, and how a patient is told it. Pure. */
import { dateTimeText } from '../../../base/calendar.js';
import { MINUTE_MS } from '../../../base/durations.js';

export interface VisitTime {
  readonly startWallMs: number;
  readonly endWallMs?: number;
  /**
   * The patient may come at any time before the end, as in a session (号源). Otherwise the patient is due at the start,
   * and the end says only how long the visit takes, as in HL7 v2 and FHIR.
   */
  readonly isPeriod?: boolean;
  /** The patient's number within the session, such as `18` or `A018`. A slot has none. */
  readonly queueNumber?: string;
}

/** What the HIS has answered to the booking of a session. Its lists often repeat only the session. */
export interface Assignment {
  readonly session: VisitTime;
  readonly time: VisitTime;
}

/** A patient who books by phone or chat has yet to travel to the hospital. */
const TRAVEL_MS = 30 * MINUTE_MS;
/** A number goes into messages that no person approves, so it must hold no link, phone number or clinic. */
const QUEUE_NUMBER = /^第?((?:[A-Za-z]{1,3}|加号?|[上下]午|\+)?-?\d{1,5})号?$/;

/** Returns the last moment at which the patient may come. Until then, an appointment is upcoming. */
export function lastArrivalOf({ startWallMs, endWallMs = startWallMs, isPeriod }: VisitTime): number {
  return isPeriod === true ? Math.max(startWallMs, endWallMs) : startWallMs;
}

/** Returns the moment from which a slot is no longer offered. A session can be booked while it is under way. */
export function bookableUntil(slot: VisitTime): number {
  return Math.max(slot.startWallMs, lastArrivalOf(slot) - TRAVEL_MS);
}

/** Whether the patient may come at some moment from `fromWallMs` up to, but excluding, `toWallMs`. */
export function isDueBetween(visit: VisitTime, fromWallMs: number, toWallMs: number): boolean {
  const { startWallMs } = visit;
  return startWallMs < toWallMs && (startWallMs >= fromWallMs || lastArrivalOf(visit) > fromWallMs);
}

/** Whether two visits need the patient at the same time. One may begin when the other ends. */
export function isClash(a: VisitTime, b: VisitTime): boolean {
  const [first, second] = a.startWallMs <= b.startWallMs ? [a, b] : [b, a];
  return first.startWallMs === second.startWallMs || second.startWallMs < (first.endWallMs ?? 0);
}

/** Returns the time without anything that names the clinic. */
export function visitTimeOf(visit: VisitTime): VisitTime {
  const { startWallMs } = visit;
  const endWallMs = lastArrivalOf(visit);
  const [, queueNumber] = QUEUE_NUMBER.exec(visit.queueNumber?.normalize('NFKC') ?? '') ?? [];
  return {
    startWallMs,
    ...(endWallMs > startWallMs && { endWallMs, isPeriod: true }),
    // A database writes 0 or -1 for "not assigned yet".
    ...(queueNumber !== undefined && !(Number(queueNumber) <= 0) && { queueNumber }),
  };
}

interface WordedTime {
  /** `2027-01-02` */
  readonly day: string;
  /** `1月2日` */
  readonly date: string;
  /** `10:30`, or `10:30-11:00` for a period. */
  readonly time: string;
  /** `1月2日 10:30-11:00（就诊序号18）` */
  readonly text: string;
}

export function wordVisitTime(visit: VisitTime, zone: string): WordedTime {
  const { startWallMs, endWallMs, queueNumber } = visitTimeOf(visit);
  const start = dateTimeText(startWallMs, zone);
  const date = `${String(Number(start.slice(5, 7)))}月${String(Number(start.slice(8, 10)))}日`;
  const end = endWallMs === undefined ? '' : `-${dateTimeText(endWallMs, zone).slice(11, 16)}`;
  const time = start.slice(11, 16) + end;
  return { day: start.slice(0, 10), date, time, text: `${date} ${time}${wordQueueNumber(queueNumber)}` };
}

export function wordQueueNumber(queueNumber: string | undefined): string {
  return queueNumber === undefined ? '' : `（就诊序号${queueNumber}）`;
}
