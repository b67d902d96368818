/**
 * Finds the calls and callback requests that were handed off with an address, but that the partner has never had. During a
 * partition both nodes hold the address, and the one that keeps it does not read the other's live state again (ADR 6). Pure.
 */
import type { Callers } from '../../acd/model/callers.js';
import type { CallState } from '../../calls/model/call-types.js';

/** The partner's last takeover of the address. Empty if it has held the address since the site was switched on. */
export interface LastTakeover {
  /** What it has adopted, by `listIds`. */
  readonly adoptedIds?: readonly string[] | undefined;
}

/** A request keeps its ID while it is being dialled. */
const idOf = ({ callId, callback }: CallState): string => callback?.entryId ?? callId;

export function listIds({ calls, entries }: Callers): readonly string[] {
  return [...calls.map(idOf), ...entries.map(({ callId }) => callId)];
}

/** @param knownIds What either node is handling now, and what has come from the partner in the first place. */
export function findCutOff(left: Callers, taken: LastTakeover, knownIds: readonly string[]): Callers {
  const known = new Set([...knownIds, ...(taken.adoptedIds ?? [])]);
  return {
    // A handoff ends every call here, but gives no reason.
    calls: left.calls.filter((call) => call.endReason === undefined && !known.has(idOf(call))),
    entries: left.entries.filter(({ callId }) => !known.has(callId)),
  };
}
