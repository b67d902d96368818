/** Decides whether an external caller's number is displayed. Pure (ADR 38). */
import type { CallState, Leg, Party } from './call-types.js';

/** Whether the call is an emergency, including the callback of one. */
export function isUrgent({ isEmergency, queuePosition, callback }: CallState): boolean {
  return isEmergency || (queuePosition ?? callback?.queuePosition)?.trigger !== undefined;
}

/**
 * Returns the number to display, or an empty string if it is withheld. An emergency always shows it so that help can
 * find the caller.
 */
export function shownNumber(party: Extract<Party, { kind: 'trunk' }>, call: CallState): string {
  return isUrgent(call) ? (party.withheldNumber ?? party.number) : party.number;
}

/** Returns the party that is at the far end of the leg now. */
export function connectedParty({ party, connectedNumber }: Leg): Party {
  return party.kind === 'trunk' && connectedNumber !== undefined
    ? { ...party, number: connectedNumber }
    : party;
}
