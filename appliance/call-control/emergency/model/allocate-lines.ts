/**
 * The external emergency number can take only a few calls at once, often one. This decides which waiting emergencies may dial it.
 * The limit also bounds a forwarding loop that Wardline has not recognised (ADR 159). Pure.
 */
import type { OwnLeg } from './own-legs.js';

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
