/** Rings emergency phones at which no agent is logged in, because someone may be standing beside one. Pure. */
import type { DispatchDraft } from './dispatch-draft.js';
import { isAnswering, type QueueEntry } from './queue-entry.js';
import type { Seat } from './seat.js';

/** By this time the other nodes have said whether they have agents (emergency/tie-trunks.ts). */
export const ASK_OTHERS_MS = 500;

/** Chooses them at once if no agent is logged in anywhere, and otherwise together with the external number. */
export function chooseUnattendedPhones(
  draft: DispatchDraft,
  entry: QueueEntry,
  seats: readonly Seat[],
): readonly Seat[] {
  const { emergency, callback } = entry;
  if (emergency === undefined || callback !== undefined) return [];
  const hasAgents =
    emergency.agentsElsewhere !== undefined ||
    draft.seats.values().some(({ state, isReachable }) => state !== 'loggedOut' && isReachable);
  const delayMs = hasAgents ? draft.settings.emergencyExternalAfterMs : ASK_OTHERS_MS;
  if (draft.nowWallMs < emergency.sinceWallMs + delayMs) return [];
  return seats.filter(
    ({ seatId, state, takesEmergencies, isReachable }) =>
      state === 'loggedOut' && takesEmergencies && isReachable && isAnswering(entry, seatId, draft.nowWallMs),
  );
}
