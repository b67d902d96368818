/** The legs of this process, keyed by leg ID, and the delivery of their events to call control. */
import type { Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { withOrigin } from '../media/sdp/dialog.js';
import type { LegEvent, SignallingListener } from '../ports/signalling-port.js';
import type { OutgoingLeg } from './outgoing-leg.js';
import type { Headers, SrfDialog, SrfRequest, SrfResponse } from './srf-types.js';

/** An INVITE that has no final response. */
export interface Incoming {
  readonly request: SrfRequest;
  readonly response: SrfResponse;
}

export interface Leg {
  /** When the party was last known to send audio in an emergency. Monotonic. */
  heardMs?: number;
  readonly legId: string;
  incoming?: Incoming;
  /** Whether a ringing response has been sent. */
  isRungBack?: boolean;
  /** Timer for the next `serving` keepalive to the engine. */
  serving?: Timer;
  /** Called when the INVITE has been redelivered or the leg is removed. */
  onBack?: () => void;
  outgoing?: OutgoingLeg;
  dialog?: SrfDialog;
  /**
   * The last SDP that this process sent. Unlike the dialog's local SDP, it may be a rejected offer or an early answer.
   */
  sentSdp?: string | undefined;
  /** The phone has listed the `talk` event in Allow-Events. */
  allowsTalk?: boolean;
  /** The Event header for NOTIFYs about the leg's last REFER. */
  referral?: string;
  /** The P-Asserted-Identity header for our re-INVITEs, once the party at the other end has changed. */
  identity?: Headers;
  /** Serialises re-INVITEs (RFC 3261 14.1), because another call may still be offering media to the same party. */
  negotiation?: Promise<unknown>;
}

/**
 * Returns the SDP to send next on a leg, with the dialog's origin. The engine replicates the dialog's local SDP, so the
 * origin also continues after a takeover.
 */
export function stampSdp(leg: Leg, sdp: string): string {
  leg.sentSdp = withOrigin(sdp, leg.sentSdp ?? leg.dialog?.local.sdp);
  return leg.sentSdp;
}

export class LegTable {
  readonly #legs = new Map<string, Leg>();
  readonly #log: Log;
  /** The early answers that a previous process sent, keyed by the Call-ID of the INVITE that will be redelivered. */
  readonly earlyAnswers = new Map<string, string>();
  /** The receiver of leg events; undefined until signalling has started. */
  listener: SignallingListener | undefined;

  /** Is told each Call-ID that a leg uses, possibly more than once. */
  onSipCallId: ((legId: string, sipCallId: string) => void) | undefined;

  constructor(log: Log) {
    this.#log = log;
  }

  get size(): number {
    return this.#legs.size;
  }

  get(legId: string): Leg | undefined {
    return this.#legs.get(legId);
  }

  has(legId: string): boolean {
    return this.#legs.has(legId);
  }

  values(): Iterable<Leg> {
    return this.#legs.values();
  }

  /** Creates a leg that has no INVITE or dialog yet. */
  add(legId: string): Leg {
    const leg: Leg = { legId };
    this.#legs.set(legId, leg);
    return leg;
  }

  /** Removes a leg and releases anything that is waiting for it. */
  remove(legId: string): Leg | undefined {
    const leg = this.#legs.get(legId);
    this.#legs.delete(legId);
    leg?.onBack?.();
    return leg;
  }

  /** Delivers a leg event. An exception must not propagate into a drachtio-srf timer or promise. */
  emit(event: LegEvent): void {
    try {
      this.listener?.onLeg(event);
    } catch (error) {
      this.#log.error({ err: error, leg: event.legId }, 'leg event handler failed');
    }
  }

  /** Removes a leg and reports that it has ended, unless it was already removed. */
  ended(legId: string, end: Omit<Extract<LegEvent, { kind: 'ended' }>, 'kind' | 'legId'>): void {
    if (this.remove(legId) !== undefined) this.emit({ kind: 'ended', legId, ...end });
  }
}
