/** Who sees the number of somebody outside. Pure (ADR 38). */
import type { CallState, Party } from './call-types.js';

/** Also of somebody who is called back. */
export function isUrgent({ isEmergency, place, callback }: CallState): boolean {
  return isEmergency || (place ?? callback?.place)?.trigger !== undefined;
}

/** @returns empty when it is withheld: an emergency has it all the same, so that help finds the caller */
export function shownNumber(party: Extract<Party, { kind: 'trunk' }>, call: CallState): string {
  return isUrgent(call) ? (party.withheldNumber ?? party.number) : party.number;
}
