/**
 * A call arrives from a trunk while one of Wardline's own legs is ringing. It may be that leg, forwarded back to the hospital, or a
 * real caller. The carrier gives a copy a new Call-ID and may drop every header that would identify it, and a ward or a family shares
 * one caller number. These functions weigh the evidence twice: when the call arrives, and when it ends (ADR 159). Pure.
 */
import { CARRIER_MS, isToExternal, type OwnLeg } from './own-legs.js';

export interface ArrivedCall {
  readonly caller: string;
  /** Whether the caller number is one that the hospital's trunks present. */
  readonly isOwnCallerId: boolean;
  /** The numbers other than the dialled one that Diversion, History-Info or To name. */
  readonly via: readonly string[];
}

/**
 * Some carriers replace the caller number of a forwarded call with an unrelated one. A number becomes suspect when a call from it has
 * begun and ended with one of our legs. That first call counts as real, and the next one from the number counts as a likely copy.
 */
export interface SuspectCaller {
  /** The number that our leg had dialled. */
  readonly number: string;
  readonly caller: string;
  /** If set, the suspicion holds only for the legs of this original call. */
  readonly rootId?: string | undefined;
  /** Whether the call ended later than a carrier usually needs to pass on our CANCEL. */
  readonly isLate: boolean;
}

/**
 * How strongly an arriving call looks like the copy of a leg:
 * - certain: the headers name the leg's number, and the caller number is the patient's, the dialled one or the hospital's.
 * - divertedLikely: the headers name the leg's number, but a ward or another patient could have this caller number too.
 * - likely: only the caller number matches.
 * - diverted: the headers name the leg's number, but the caller number does not match. Another patient may have dialled that number.
 * - possible: only the time matches.
 */
export type Evidence = 'certain' | 'divertedLikely' | 'likely' | 'diverted' | 'possible';

/** A mobile network delivers an unconditionally forwarded call within this time. */
const RETURN_MS = 8000;
/** The longest time for which a CANCEL is retransmitted (RFC 3261 17.1.2.2). */
const LATE_MS = 32_000;
/** A carrier that ends both a leg and its copy may do so in either order, this far apart. */
export const SETTLE_MS = 500;

function listSuspicions(
  caller: string,
  { number, rootId }: OwnLeg,
  suspects: readonly SuspectCaller[],
): readonly SuspectCaller[] {
  return suspects.filter(
    (suspect) =>
      suspect.caller === caller && suspect.number === number && (suspect.rootId ?? rootId) === rootId,
  );
}

/** @returns Undefined if the call cannot be a copy of the leg. */
export function weighEvidence(
  call: ArrivedCall,
  leg: OwnLeg,
  suspects: readonly SuspectCaller[],
): Evidence | undefined {
  if (leg.phase === 'connected') return undefined;
  const isCallee = call.caller === leg.number;
  const isSuspect = listSuspicions(call.caller, leg, suspects).length > 0;
  const isPassedOn = call.caller === leg.caller;
  if (call.via.includes(leg.number)) {
    // Wards ring the duty doctor too. The mobile is then busy with our leg, and may forward their call to the hospital.
    if (call.caller === '' || (call.isOwnCallerId && isToExternal(leg))) return 'divertedLikely';
    if (isPassedOn || isCallee || call.isOwnCallerId) return 'certain';
    return isSuspect ? 'divertedLikely' : 'diverted';
  }
  // Patients often dial in while they are being called back, and a PBX may present the hospital's number on every call.
  const isCallback = leg.purpose === 'callback' || leg.purpose === 'urgentCallback';
  const isNumberMatch =
    (isSuspect && !(isCallee && leg.phase === 'over')) ||
    (isPassedOn && (call.caller !== '' || leg.rootId !== leg.callId)) ||
    (isCallee && !isCallback) ||
    (call.isOwnCallerId && leg.purpose !== 'callback');
  if (isNumberMatch) return 'likely';
  return leg.phase === 'ringing' && (isCallee || isToExternal(leg)) ? 'possible' : undefined;
}

/** Returns for how long a call from this number may outlive the leg and still be its copy. */
export function decideGraceMs(caller: string, leg: OwnLeg, suspects: readonly SuspectCaller[]): number {
  return listSuspicions(caller, leg, suspects).some(({ isLate }) => isLate) ? LATE_MS : CARRIER_MS;
}

/**
 * What the end of a call says about it. The nodes exchange these values.
 * - copied: its caller number matched, and it ended with the leg. It may have been a copy, so a person is asked.
 * - echoed: it ended with the leg, but had an unrelated number. It counts as real, and its number becomes suspect.
 * - late: an emergency ended some time after the leg. It counts as real, and the next call from its number gets a longer grace time.
 */
export type Ending = 'copied' | 'echoed' | 'late';

export interface EndedCall {
  /** Whether a copy of the leg would have this caller number. */
  readonly isNumberMatch: boolean;
  readonly isUrgent: boolean;
  /** Whether a person has answered the call. */
  readonly isAnswered: boolean;
  /** Counted from the start of the leg. */
  readonly arrivedAfterMs: number;
  /** Counted from the end of the leg. */
  readonly endedAfterMs: number;
  /** See `decideGraceMs`. */
  readonly graceMs: number;
}

/** @returns Undefined if the call has nothing to do with the leg. */
export function decideEnd(call: EndedCall): Ending | undefined {
  const { isNumberMatch, isUrgent, isAnswered, arrivedAfterMs, endedAfterMs, graceMs } = call;
  if (isNumberMatch && endedAfterMs <= graceMs) return 'copied';
  if (isAnswered) return undefined;
  if (endedAfterMs <= CARRIER_MS && (isUrgent || arrivedAfterMs <= RETURN_MS)) return 'echoed';
  return isUrgent && endedAfterMs <= LATE_MS ? 'late' : undefined;
}
