/** Messages that the ACD exchanges with the partner node. */
import type { SeatOutcome } from './dispatch-types.js';
import type { HandlingTimes } from './estimate-wait.js';
import type { QueueEntry } from './queue-entry.js';
import type { Seat } from './seat.js';

/** From one queue to the other. */
export type QueueMessage =
  /** A caller of the sender's. */
  | { readonly kind: 'entry'; readonly entry: QueueEntry }
  | { readonly kind: 'entryGone'; readonly callId: string }
  /** How long calls of the department take, after one of the sender's: callers of both nodes hear the same estimate. */
  | { readonly kind: 'handling'; readonly departmentId: string; readonly times: HandlingTimes }
  /** A seat that the sender dispatches, for its queue and for people. */
  | { readonly kind: 'seat'; readonly seat: Seat }
  /** A seat of the sender's is free for the receiver's caller, and what came of it. */
  | { readonly kind: 'askPartner'; readonly callId: string; readonly seatId: string }
  | { readonly kind: 'turnDown'; readonly callId: string; readonly seatId: string }
  | { readonly kind: 'rang'; readonly seatId: string; readonly outcome: SeatOutcome };
