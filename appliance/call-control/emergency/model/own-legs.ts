/** Decides about the outside calls that Wardline makes by itself: who gets a line, and whether a new call is one of them (ADR 159). Pure. */

/** A leg to an outside number, on either node. Its numbers are normalised. */
export interface OwnLeg {
  readonly legId: string;
  readonly callId: string;
  readonly number: string;
  /** The outside caller whose call is passed on; empty if withheld. Undefined for a callback, and once that caller has gone. */
  readonly caller?: string | undefined;
  readonly purpose: 'external' | 'test' | 'passedOn' | 'urgentCallback' | 'callback';
  /** A leg stays known for a moment when it is `over`, because its copy may still be on the way. */
  readonly phase: 'ringing' | 'connected' | 'over';
  readonly sinceWallMs: number;
  /** The leg replaces one that was cancelled for a check, or is a later attempt for that emergency. It is not cancelled. */
  readonly isRedialled?: boolean;
  /** The leg rings the external number for a caller who is waiting. */
  readonly isAwaited?: boolean;
  /** The leg's own call may be a copy. */
  readonly isOfSuspect?: boolean;
}

export interface ArrivedCall {
  readonly caller: string;
  readonly isOwnCallerId: boolean;
  /** The numbers other than the dialled one that Diversion, History-Info or To name. */
  readonly via: readonly string[];
  readonly wallMs: number;
}

/**
 * - certain: the carrier says that the call was made to the leg's number, and it has a caller number that fits.
 * - likely: only the caller number fits. A ward or a family can share it.
 * - diverted: the leg's number is forwarded to the hospital, but this may be another patient who has dialled it.
 * - possible: only the time fits.
 */
export type Evidence = 'certain' | 'likely' | 'diverted' | 'possible';

/** A mobile network has returned a call that is always forwarded by then. */
const RETURN_MS = 8000;

/** @param lastCaller The caller number under which a call to the leg's number has last come back. */
export function weighEvidence(call: ArrivedCall, leg: OwnLeg, lastCaller?: string): Evidence | undefined {
  if (leg.phase === 'connected') return undefined;
  const isCallee = call.caller === leg.number;
  const isKnown = call.caller === lastCaller;
  const isPassedOn = call.caller === leg.caller;
  if (call.via.includes(leg.number))
    return isPassedOn || isCallee || isKnown || call.isOwnCallerId ? 'certain' : 'diverted';
  // Patients often dial in while they are being called back, and a PBX may present the hospital's number all day.
  const isCallback = leg.purpose === 'callback' || leg.purpose === 'urgentCallback';
  const fits =
    isKnown ||
    (isPassedOn && (call.caller !== '' || leg.isOfSuspect === true)) ||
    (isCallee && !isCallback) ||
    (call.isOwnCallerId && leg.purpose !== 'callback');
  if (fits) return leg.isRedialled === true ? 'possible' : 'likely';
  const isInTime = isToExternal(leg) && call.wallMs - leg.sinceWallMs <= RETURN_MS;
  return leg.phase === 'ringing' && (isCallee || isInTime) ? 'possible' : undefined;
}

export function isToExternal({ purpose }: OwnLeg): boolean {
  return purpose === 'external' || purpose === 'test';
}

/** Returns the legs that occupy a line of the external emergency number, oldest first. No emergency waits for a test call. */
export function listLinesInUse(legs: readonly OwnLeg[]): readonly OwnLeg[] {
  return legs
    .filter(({ purpose, phase }) => purpose === 'external' && phase !== 'over')
    .sort((a, b) => a.sinceWallMs - b.sinceWallMs || a.legId.localeCompare(b.legId));
}

export interface LineRequest {
  readonly callId: string;
  readonly sinceWallMs: number;
}

/**
 * Gives the free lines to the oldest emergencies. Both nodes decide this from the same lists.
 * @param requests The emergencies that are due at the external number, including those for which it is ringing.
 */
export function decideLines(
  callsMax: number,
  inUse: readonly OwnLeg[],
  requests: readonly LineRequest[],
): { readonly dial: readonly string[]; readonly wait: readonly string[] } {
  const callIds = requests
    .filter(({ callId }) => inUse.every((leg) => leg.callId !== callId))
    .sort((a, b) => a.sinceWallMs - b.sinceWallMs || a.callId.localeCompare(b.callId))
    .map(({ callId }) => callId);
  const free = Math.max(0, callsMax - inUse.length);
  return { dial: callIds.slice(0, free), wait: callIds.slice(free) };
}
