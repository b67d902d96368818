/** What a `CallSession` shares with its bridge, prompt player, media recovery and taps. */
import type { Log } from '#cluster/base/log.js';
import type { MediaLeg } from '../ports/media-port.js';
import type { CallEvent, CallState, Leg } from './model/call-types.js';

export interface CallContext {
  /** Returns the current state, which may change during any `await`. */
  readonly state: () => CallState;
  readonly apply: (event: CallEvent) => void;
  /**
   * Runs `act` in the call's only rtpengine command queue, after all earlier commands have settled. `act` must not wait
   * for another queued command, which would deadlock.
   */
  readonly inOrder: <T>(act: () => Promise<T>) => Promise<T>;
  /** Like `inOrder`, for an offer on behalf of a caller who may be waiting. It first detaches that caller's taps. */
  readonly offerInOrder: <T>(act: () => Promise<T>) => Promise<T>;
  /** Identifies a leg in the call's current rtpengine session. */
  readonly mediaLeg: (legId: string) => MediaLeg;
  /** Returns the party's SDP reduced to the codec in use. */
  readonly agreed: (leg: Pick<Leg, 'legId' | 'sdp'>) => string;
  /** Whether the call is active and the leg is its caller, its other party or a party that is joining. */
  readonly isHere: (legId: string) => boolean;
  /** Reports that rtpengine now receives another codec from the leg. */
  readonly onCodecChanged: (legId: string) => void;
  /** Reports that rtpengine has negotiated the bridge between the two parties again. */
  readonly onBridged: () => void;
  /** Runs `act` and logs a failure. Never rejects. */
  readonly logOnError: (act: () => Promise<void>) => Promise<void>;
  readonly log: Log;
}
