/** Messages that the ACD exchanges with the partner node. */
import type { RingReport } from './dispatch-types.js';
import type { HandlingTimes } from './estimate-wait.js';
import type { QueueEntry } from './queue-entry.js';
import type { Seat } from './seat.js';

/** Messages between the two ACDs. */
export type QueueMessage =
  /** A queue entry of the sender. */
  | { readonly kind: 'entry'; readonly entry: QueueEntry }
  | { readonly kind: 'entryGone'; readonly callId: string }
  /**
   * The department's handling times after one of the sender's calls, so that callers on both nodes hear the same
   * estimate.
   */
  | { readonly kind: 'handling'; readonly departmentId: string; readonly times: HandlingTimes }
  /** A seat that the sender dispatches. `seat` is for the ACD; `seatState` is the agent state shown to users. */
  | { readonly kind: 'seat'; readonly seat: Seat }
  /** Offers one of the sender's free seats to a caller on the receiver. The next two messages report the outcome. */
  | { readonly kind: 'offerSeatToPartner'; readonly callId: string; readonly seatId: string }
  | { readonly kind: 'declinePartnerSeat'; readonly callId: string; readonly seatId: string }
  | ({ readonly kind: 'rang' } & RingReport);
