import type { TelephonySeat } from '#cluster/schema/telephony.js';
import { openSeat, type AgentState } from './model/agent-state.js';
import type { Binding } from './model/bindings.js';

/** The seat registry's record of one seat. */
export interface SeatEntry {
  seat: TelephonySeat;
  /** The node that dispatches the seat while both nodes are up. */
  homeNodeId: string;
  /** Registrations on this node. */
  bindings: readonly Binding[];
  /** Registrations on the partner. */
  partnerBindings: readonly Binding[];
  state: AgentState;
  /**
   * The calls that the seat is in, inbound or outbound. For a seat that the partner dispatches, only this node's calls.
   */
  readonly calls: Set<string>;
  /** The subset of `calls` that is on the partner. */
  readonly partnerCalls: Set<string>;
  /** An ended queue call whose wrap-up starts once the seat's other calls have ended. */
  wrapUpCallId: string | undefined;
}

/** Returns the record of a seat with no registration, agent or call. */
export function newSeatEntry(seat: TelephonySeat, homeNodeId: string, nowWallMs: number): SeatEntry {
  return {
    seat,
    homeNodeId,
    bindings: [],
    partnerBindings: [],
    state: openSeat(seat.id, nowWallMs),
    calls: new Set(),
    partnerCalls: new Set(),
    wrapUpCallId: undefined,
  };
}
