/** The services that a call session needs from call control. All are synchronous; compose.ts assembles them. */
import type { MediaStatistics } from '../ports/media-port.js';
import type { CallSession, Route } from './call-session.js';
import type {
  CallbackRequest,
  CallState,
  CallStep,
  EndReason,
  QueuePosition,
  Target,
} from './model/call-types.js';

/**
 * `forNow` is a transient failure, and `takeover` one just after the call was adopted. `unrung` means that the phone did
 * not ring, and undefined that the agent declined.
 */
export type RefusalReason = 'forNow' | 'takeover' | 'unrung' | undefined;

/** Requests to the ACD (acd/acd-bridge.ts). */
export interface QueueServices {
  enqueue(callId: string, queuePosition: QueuePosition): void;
  leaveQueue(callId: string, why: 'abandoned' | 'elsewhere'): void;
  moveInQueue(callId: string, queuePosition: QueuePosition): void;
  /** @param sinceWallMs When the ladder starts to count; defaults to now. */
  raiseEmergency(callId: string, trigger: string, sinceWallMs?: number): void;
  undoEmergency(callId: string): void;
  claimOffer(offerId: string, seatId: string): void;
  /** Returns an offer to the ACD. */
  refuseOffer(offerId: string, seatId: string, why: RefusalReason): void;
  externalFailed(callId: string): void;
  /** Returns the greeting files, in order, for a caller who is answered by the system. */
  greeting(state: CallState): readonly string[];
}

/** What a session reports about itself. The registry publishes it as call events (call-registry.ts). */
export interface CallReporter {
  onState(state: CallState): void;
  onStep(state: CallState, step: CallStep): void;
  onClosed(state: CallState, reason: EndReason, statistics: MediaStatistics | undefined): void;
}

export interface CallServices extends QueueServices, CallReporter {
  /** Resolves a target; returns undefined if it is currently unreachable. */
  findRoute(target: Target, state: CallState): Route | undefined;
  /** Creates a callback request for the caller with this queue position. */
  requestCallback(state: CallState, queuePosition: QueuePosition, reason: CallbackRequest['reason']): void;
  runApplication(callId: string): void;
  seatBusy(seatId: string, callId: string): void;
  seatFree(seatId: string, callId: string, needsWrapUp: boolean): void;
  /** Registers a leg as belonging to the call. */
  ownLeg(legId: string, call: CallSession): void;
  /** Reports a party that sends no media and cannot be reached. */
  partyLost(legId: string): void;
  /** The department that gets a caller who has no other. */
  mainDepartment(): string;
  /** Whether the partner accepts calls and has seats to ring. */
  hasPartnerForCalls(): boolean;
  /** Creates an ID for another rtpengine session of this call. */
  newMediaCallId(callId: string): string;
}
