/** Decides to which other nodes an emergency call is offered (continuity rule 19f). Pure. */
import type { DispatchState } from '../../acd/model/dispatch-types.js';
import { isAnswering, type QueueEntry } from '../../acd/model/queue-entry.js';
import { isFree, type Seat } from '../../acd/model/seat.js';

/**
 * Who can take an emergency at a node. `free`: an agent who is not in a call. `busy`: every agent is in a call.
 * `phones`: no agent is logged in, but an emergency phone is registered.
 */
export const STAFFINGS = ['free', 'busy', 'phones'] as const;
export type Staffing = (typeof STAFFINGS)[number];

/** Returns undefined if no phone could ring. The seats of a partner that is not linked do not count. */
export function findStaffing({ seats, node, isPartnerKnown }: DispatchState): Staffing | undefined {
  const phones = Object.values(seats).filter(
    ({ isReachable, dispatchNode }) => isReachable && (isPartnerKnown || dispatchNode === node),
  );
  const agents = phones.filter(({ state }) => state !== 'loggedOut');
  if (agents.length > 0) return agents.some(({ state }) => state !== 'talking') ? 'free' : 'busy';
  return phones.some(({ takesEmergencies }) => takesEmergencies) ? 'phones' : undefined;
}

export interface NodeChoice {
  readonly entry: QueueEntry;
  readonly acd: DispatchState;
  /** The other nodes that have reported a staffing, by node ID. */
  readonly others: ReadonlyMap<string, Staffing>;
  /** The nodes to which the call is being offered. */
  readonly offeredNodeIds: readonly string[];
  /** The logins that a fenced node knows date from before the promotion. */
  readonly isFenced: boolean;
  readonly nowWallMs: number;
}

/** @returns The IDs of the nodes at which the call should be ringing now. */
export function chooseNodes(choice: NodeChoice): readonly string[] {
  const { acd, others, offeredNodeIds, isFenced } = choice;
  const staffed = [...others].flatMap(([nodeId, staffing]) => (staffing === 'phones' ? [] : nodeId));
  // Phones often register at both sites, so unattended ones are rung there only if this node knows no phone at all.
  if (staffed.length === 0) return findStaffing(acd) === undefined ? [...others.keys()] : [];
  const isServedHere = !isFenced && isFirstSeatRinging(choice);
  return staffed.filter((nodeId) => !isServedHere || offeredNodeIds.includes(nodeId));
}

/** Whether the ladder is at its first step, with a ready emergency seat that responds. */
function isFirstSeatRinging({ entry, acd, nowWallMs }: NodeChoice): boolean {
  const isReady = (seat: Seat | undefined): boolean =>
    seat !== undefined && isFree(seat) && seat.takesEmergencies && isAnswering(entry, seat.seatId, nowWallMs);
  const { deadlineWallMs, seatIds = [] } = entry.offer ?? {};
  return deadlineWallMs !== undefined && seatIds.some((seatId) => isReady(acd.seats[seatId]));
}
