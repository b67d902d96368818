/** The state, events and effects of one node's ACD. All are plain JSON data. */
import type { HandlingTimes } from './estimate-wait.js';
import type { DispatchSettings } from './dispatch-settings.js';
import type { EmergencyMark, NewEntry, QueueEntry } from './queue-entry.js';
import type { Seat, SeatMarks, SeatUpdate } from './seat.js';

export interface DispatchState {
  /** The node that owns this state. */
  readonly node: string;
  readonly settings: DispatchSettings;
  /** Queue entries, keyed by call ID. */
  readonly entries: Readonly<Record<string, QueueEntry>>;
  /** Seats, keyed by seat ID, including those that the partner dispatches. */
  readonly seats: Readonly<Record<string, Seat>>;
  /** Handling times, keyed by department ID. */
  readonly handling: Readonly<Record<string, HandlingTimes>>;
  /** True while earlier callers are moving to this node; ordinary calls get no seat until they arrive. */
  readonly isTakingOver: boolean;
  /** Emergencies that are moving to this node. A later emergency does not take a seat that they need. */
  readonly awaited?: readonly AwaitedEmergency[];
  /** Whether the partner has sent its full state and is sending updates. */
  readonly isPartnerKnown: boolean;
  /**
   * Whether both nodes choose among the seats of both (ADR 181). False while the partner is unknown or runs release 1.4,
   * when each node prefers its own seats.
   */
  readonly isPooled: boolean;
  /** The calls whose best seat is one that the partner dispatches, keyed by call ID. */
  readonly deferred: Readonly<Record<string, Deferral>>;
  /**
   * Local seats that have been offered to the partner's callers, keyed by seat ID. They ring for no other call
   * meanwhile.
   */
  readonly asked: Readonly<Record<string, PartnerSeatOffer>>;
}

export interface AwaitedEmergency {
  readonly callId: string;
  readonly sinceWallMs: number;
}

export interface Deferral {
  /** The call gets a local seat if the partner has not provided one by this time. */
  readonly untilWallMs: number;
}

export interface PartnerSeatOffer {
  readonly callId: string;
  /** The seat is released if the partner has not responded by this time. */
  readonly untilWallMs: number;
}

/** The outcome of ringing a seat, reported to the node that dispatches it. */
export type SeatOutcome = 'answered' | 'refused' | 'unrung' | 'noAnswer';

export interface RingReport extends SeatMarks {
  readonly seatId: string;
  readonly outcome: SeatOutcome;
}

export type LeaveReason =
  /** The caller hung up. */
  | 'abandoned'
  /** The call continues elsewhere: a transfer, the external number or a callback. */
  | 'elsewhere';

export type DispatchEvent =
  | {
      readonly kind: 'entryArrived';
      readonly entry: NewEntry;
      /** Set for an emergency. */
      readonly trigger?: string;
      /** When the call became an emergency; defaults to now. */
      readonly urgentSinceWallMs?: number | undefined;
    }
  /** Restores an entry from live state, after a takeover or when a partition has healed. */
  | { readonly kind: 'entryRestored'; readonly entry: QueueEntry }
  | { readonly kind: 'entryLeft'; readonly callId: string; readonly why: LeaveReason }
  | {
      readonly kind: 'entryMoved';
      readonly callId: string;
      readonly departmentId: string;
      readonly priority: number;
      readonly skills: readonly string[];
    }
  | {
      readonly kind: 'emergencyRaised';
      readonly callId: string;
      readonly trigger: string;
      readonly sinceWallMs?: number | undefined;
    }
  | {
      readonly kind: 'emergencyOfferedElsewhere';
      readonly callId: string;
      readonly agents: EmergencyMark['agentsElsewhere'];
    }
  | { readonly kind: 'emergencyUndone'; readonly callId: string }
  /** The external number was busy, did not answer or rejected the call. */
  | { readonly kind: 'emergencyExternalFailed'; readonly callId: string }
  /** Updates a seat, adding it if it is new. */
  | { readonly kind: 'seatChanged'; readonly seat: SeatUpdate }
  /** Updates many seats and matches callers only once, e.g. when an address moves here with all its seats. */
  | { readonly kind: 'seatsChanged'; readonly seats: readonly SeatUpdate[] }
  /** Restores a seat from live state. */
  | { readonly kind: 'seatRestored'; readonly seat: Seat }
  | { readonly kind: 'seatRemoved'; readonly seatId: string }
  | { readonly kind: 'offerAccepted'; readonly offerId: string; readonly seatId: string }
  /** The seat was busy, declined or was unreachable: any failure other than a ring timeout. */
  | {
      readonly kind: 'offerRefused';
      readonly offerId: string;
      readonly seatId: string;
      /**
       * `forNow`: a transient failure on the path to the phone. `unrung`: the phone did not ring, so the agent did not
       * decline. `takeover`: a transient failure just after a takeover, which any caller would have met.
       */
      readonly why?: 'forNow' | 'takeover' | 'unrung' | undefined;
    }
  /** The phone has sent no response to the INVITE. */
  | { readonly kind: 'offerNoResponse'; readonly offerId: string; readonly seatId: string }
  /** A call of the department has ended; the duration includes wrap-up. */
  | { readonly kind: 'callHandled'; readonly departmentId: string; readonly durationMs: number }
  /** The partner's current version of one of its queue entries. */
  | { readonly kind: 'partnerEntry'; readonly entry: QueueEntry }
  | { readonly kind: 'partnerEntryGone'; readonly callId: string }
  /** The partner's current version of a seat that it dispatches. */
  | { readonly kind: 'partnerSeat'; readonly seat: Seat }
  /** The partner offers a free seat to a local caller. */
  | { readonly kind: 'partnerAsks'; readonly callId: string; readonly seatId: string }
  /** The partner declines a seat because its caller already has one or has gone. */
  | { readonly kind: 'partnerDeclined'; readonly callId: string; readonly seatId: string }
  /** A local seat rang for one of the partner's callers. */
  | ({ readonly kind: 'partnerRang' } & RingReport)
  /** The department's handling times as measured by the partner. */
  | { readonly kind: 'partnerHandled'; readonly departmentId: string; readonly times: HandlingTimes }
  /** The partner has sent all its entries and seats. */
  | { readonly kind: 'partnerSynced'; readonly isPooled?: boolean }
  /** The partner's entries are no longer known; its seats keep their last known state. */
  | { readonly kind: 'partnerLost' }
  /** The takeover of an address's callers has started or finished. */
  | { readonly kind: 'takingOver'; readonly isTakingOver: boolean }
  | { readonly kind: 'awaiting'; readonly awaited: readonly AwaitedEmergency[] }
  | { readonly kind: 'settingsChanged'; readonly settings: DispatchSettings }
  /**
   * Applies many events and matches callers only once. A step visits the whole queue, so moving a long queue one entry at a
   * time would stall the process.
   */
  | { readonly kind: 'batch'; readonly events: readonly DispatchEvent[] }
  /** Time has passed; see `nextDispatchDeadline`. */
  | { readonly kind: 'tick' };

export type WithdrawReason = 'answeredElsewhere' | 'callerGone' | 'noAnswer' | 'escalated' | 'seatGone';

export type DispatchEffect =
  | { readonly kind: 'offer'; readonly offerId: string; readonly callId: string; readonly seatId: string }
  | {
      readonly kind: 'withdraw';
      readonly offerId: string;
      readonly callId: string;
      readonly seatId: string;
      readonly why: WithdrawReason;
    }
  /** The seat gets the call and the entry is removed. */
  | { readonly kind: 'connect'; readonly callId: string; readonly seatId: string; readonly offerId: string }
  /** Rings the external number while seats keep ringing. The first to answer gets the call. */
  | { readonly kind: 'ringExternal'; readonly callId: string }
  | {
      readonly kind: 'announce';
      readonly callId: string;
      readonly position: number;
      /** Estimated wait in milliseconds; undefined if there is no estimate. */
      readonly estimateMs: number | undefined;
    }
  | { readonly kind: 'offerCallback'; readonly callId: string }
  /** The entry has moved to another department. */
  | { readonly kind: 'overflowed'; readonly callId: string; readonly from: string; readonly to: string }
  /** The entry exceeded the maximum wait with no overflow department, and is removed. */
  | { readonly kind: 'expired'; readonly callId: string }
  | { readonly kind: 'seatMissedCalls'; readonly seatId: string }
  /** To the partner: a local seat is free for its caller. */
  | { readonly kind: 'offerSeatToPartner'; readonly callId: string; readonly seatId: string }
  /** To the partner: the local caller does not need its seat. */
  | { readonly kind: 'declinePartnerSeat'; readonly callId: string; readonly seatId: string }
  /** To the partner: its seat rang for a local caller. */
  | ({ readonly kind: 'rang' } & RingReport)
  /** The event had no effect; the reason is logged. */
  | { readonly kind: 'ignored'; readonly event: DispatchEvent['kind']; readonly why: string };

export interface DispatchStep {
  readonly state: DispatchState;
  readonly effects: readonly DispatchEffect[];
}
