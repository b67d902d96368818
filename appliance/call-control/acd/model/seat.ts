/** A desk phone and its agent, as the ACD sees them. Plain JSON. */

/** Ringing is not a seat state; it is recorded in the call's offer (queue-entry.ts). */
export type SeatState =
  /** No agent is logged in. */
  | 'loggedOut'
  | 'ready'
  /** The agent chose this state or missed calls; `reason` says which. */
  | 'notReady'
  | 'talking'
  | 'wrapUp';

/** What a seat has answered. It keeps the mark until the end of its wrap-up. */
export interface SeatMarks {
  /** A capped callback (capped-callbacks.ts). */
  readonly isCallingBack?: true | undefined;
  /** An emergency caller who was on the line. */
  readonly isInEmergency?: true | undefined;
}

export interface Seat extends SeatMarks {
  readonly seatId: string;
  readonly agentId: string | undefined;
  readonly state: SeatState;
  /** The reason for `notReady`. */
  readonly reason: string | undefined;
  readonly departmentIds: readonly string[];
  /** Skill levels, keyed by skill; higher is better. */
  readonly skills: Readonly<Record<string, number>>;
  /** Whether the seat is preferred for emergencies and counts towards the reserve. */
  readonly takesEmergencies: boolean;
  /** The agent lacks a licence or course of an emergency queue, so another emergency seat is rung first. */
  readonly isUnqualifiedForEmergencies?: true;
  /** The phone is registered. */
  readonly isReachable: boolean;
  /** The only node that offers calls to this seat (continuity rule 16). */
  readonly dispatchNode: string;
  /** When the seat became ready; used by the longest-idle strategy. */
  readonly idleSinceWallMs: number;
  readonly callsTaken: number;
  /** Number of consecutive unanswered offers. */
  readonly unanswered: number;
}

/** The seat fields that are reported to the ACD; it maintains the others itself. */
export type SeatUpdate = Omit<Seat, 'idleSinceWallMs' | 'callsTaken' | 'unanswered' | keyof SeatMarks>;

/** Copies only the marks that are set. */
export function marksOf({ isCallingBack, isInEmergency }: SeatMarks): SeatMarks {
  return { ...(isCallingBack && { isCallingBack }), ...(isInEmergency && { isInEmergency }) };
}

/** Whether the seat takes its share of calls, which excludes an agent on a break. */
export function isAtWork(state: SeatState): boolean {
  return state !== 'loggedOut' && state !== 'notReady';
}

/** Whether the seat can be offered a call, provided it is not already ringing. */
export function isFree(seat: Seat): boolean {
  return seat.state === 'ready' && seat.isReachable;
}

/**
 * Whether the seat may keep ringing. Going not ready stops an ordinary call but not an emergency, and an emergency phone
 * rings for an emergency even without an agent.
 */
export function canRing(
  { isReachable, state, takesEmergencies }: Pick<Seat, 'isReachable' | 'state' | 'takesEmergencies'>,
  isEmergency: boolean,
): boolean {
  const isThere = isReachable && (state !== 'loggedOut' || takesEmergencies) && state !== 'talking';
  return isThere && (state === 'ready' || isEmergency);
}
