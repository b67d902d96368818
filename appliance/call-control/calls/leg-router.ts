/**
 * Delivers SIP and rtpengine events to the owner of each leg. Most legs belong to a call; a feature that handles a leg
 * itself claims it (docs/developer/call-flow.md).
 */
import type { Log } from '#cluster/base/log.js';
import type { MediaEvent } from '../ports/media-port.js';
import type { Credentials, LegEvent, SignallingPort } from '../ports/signalling-port.js';
import type { CallEventEmitter } from './call-events.js';
import type { CallRegistry } from './call-registry.js';
import type { CallSession } from './call-session.js';
import type { Digit } from './dtmf-relay.js';
import { findEmergencyLeg } from './model/call-attendance.js';
import { guestLegsOf } from './model/call-guests.js';
import type { CallEvent, CallState, RingingLeg } from './model/call-types.js';

export interface LegOwner {
  onLeg(event: LegEvent): void;
  /** Receives the keys that arrive in the audio. Those that arrive by INFO are leg events. */
  onMediaKey?(key: string): void;
  /**
   * Handles an SDP offer in a re-INVITE or UPDATE. Without this method the offer is rejected.
   * @param ours The SDP last sent on this leg.
   * @returns The SDP answer, or undefined if the party must try again.
   */
  renew?(legId: string, sdp: string, ours: string): Promise<string | undefined>;
}

/** The extension point for features that own a leg outside an ordinary call. */
export interface LegClaims {
  /** Sends the leg's events to `owner`, and not to a call or an earlier owner, until the leg is released. */
  claim(legId: string, owner: LegOwner): void;
  /** Ends a claim; the end of the leg does not. Does nothing if `owner` does not own the leg. */
  release(legId: string, owner: LegOwner): void;
}

export type LegEnded = Extract<LegEvent, { kind: 'ended' }>;
export type LegFailed = Extract<LegEvent, { kind: 'failed' }>;

export interface LegRouterOptions {
  readonly calls: Pick<CallRegistry, 'find' | 'sessions' | 'states'>;
  readonly events: Pick<CallEventEmitter, 'emit'>;
  readonly signalling: Pick<SignallingPort, 'end' | 'probeDialog'>;
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  /** Called when the caller's leg has ended, before the call handles that. */
  readonly onCallerGone: (call: CallState, event: LegEnded) => void;
  /** Called when a ringing leg has failed, before the call handles that. */
  readonly onLegFailed: (call: CallSession, event: LegFailed) => void;
  /** Called while an INVITE has had no SIP response. */
  readonly onNoResponse: (leg: RingingLeg) => void;
  /** Called with the sessions that rtpengine has restored after a restart. */
  readonly onMediaRestored: (mediaCallIds: ReadonlySet<string>) => void;
  readonly log: Log;
}

export class LegRouter implements LegClaims {
  readonly #options: LegRouterOptions;
  /** The call that owns each leg, keyed by leg ID. */
  readonly #legs = new Map<string, CallSession>();
  /** The feature that has claimed each leg, keyed by leg ID. */
  readonly #owners = new Map<string, LegOwner>();

  constructor(options: LegRouterOptions) {
    this.#options = options;
  }

  claim(legId: string, owner: LegOwner): void {
    this.#owners.set(legId, owner);
  }

  release(legId: string, owner: LegOwner): void {
    if (this.#owners.get(legId) === owner) this.#owners.delete(legId);
  }

  /** Registers a leg as belonging to the call. */
  attach(legId: string, call: CallSession): void {
    this.#legs.set(legId, call);
  }

  detach(legId: string): void {
    this.#legs.delete(legId);
  }

  detachAll(callId: string): void {
    for (const [legId, call] of this.#legs) if (call.state.callId === callId) this.#legs.delete(legId);
  }

  findCall(legId: string): CallSession | undefined {
    return this.#legs.get(legId);
  }

  onLeg(event: LegEvent): void {
    const { events, onCallerGone, onLegFailed, onNoResponse, log } = this.#options;
    const { legId } = event;
    const owner = this.#owners.get(legId);
    if (owner !== undefined) {
      owner.onLeg(event);
      return;
    }
    const call = this.#legs.get(legId);
    if (call === undefined) {
      log.debug({ leg: legId, event: event.kind }, 'ignoring an event for an unknown leg');
      return;
    }
    if (event.kind === 'key') this.#onDigit({ ...event, transport: 'info' });
    else if (event.kind === 'noResponse') {
      const leg = call.state.ringing[legId];
      if (leg === undefined) return;
      events.emit('noResponse', { call: call.state, leg });
      onNoResponse(leg);
    } else {
      if (event.kind === 'ended' && call.state.caller.legId === legId) onCallerGone(call.state, event);
      // Allow forwarding first, because a call with no ringing leg left is ended.
      if (event.kind === 'failed') onLegFailed(call, event);
      if (event.kind === 'ended' || event.kind === 'failed')
        events.emit('legOver', { call: call.state, event });
      call.apply(eventOfLeg(event));
    }
  }

  async onRenegotiation(
    legId: string,
    sdp: string,
    ours: string,
  ): Promise<{ sdp: string } | { status: number }> {
    const owner = this.#owners.get(legId);
    const handler = owner?.renew === undefined ? this.#legs.get(legId) : owner;
    if (handler?.renew === undefined) return { status: 481 };
    try {
      const answer = await handler.renew(legId, sdp, ours);
      // 491 Request Pending: the phone retries shortly (RFC 3261 14.1).
      return answer === undefined ? { status: 491 } : { sdp: answer };
    } catch (error) {
      this.#options.log.warn({ err: error, leg: legId }, 'SDP offer rejected');
      return { status: 488 };
    }
  }

  credentialsFor(legId: string): Credentials | undefined {
    const call = this.#legs.get(legId)?.state;
    const legs = call === undefined ? [] : [call.caller, call.other, call.joining?.leg, ...guestLegsOf(call)];
    const party = legs.find((leg) => leg?.legId === legId)?.party;
    return party?.kind === 'trunk' ? this.#options.credentialsOf(party.trunkId) : undefined;
  }

  onMedia(event: MediaEvent): void {
    const { calls, onMediaRestored, log } = this.#options;
    if (event.kind === 'reachable') log.info({ isReachable: event.isReachable }, 'rtpengine');
    else if (event.kind === 'dtmf')
      this.#onDigit({
        legId: event.leg.legTag,
        key: event.key,
        transport: event.transport,
        durationMs: event.durationMs,
      });
    else if (event.kind === 'returned') {
      const mediaCallIds = new Set(event.mediaCallIds);
      for (const call of calls.sessions.values())
        if (mediaCallIds.has(call.state.mediaCallId)) call.restorePlayback();
      onMediaRestored(mediaCallIds);
    } else calls.find(({ mediaCallId }) => mediaCallId === event.mediaCallId)?.apply({ kind: 'mediaLost' });
  }

  /** Ends the leg of a party that sends no media and cannot be reached. */
  endLostLeg(legId: string): void {
    this.#options.signalling.end(legId);
    this.onLeg({ kind: 'ended', legId, cause: 'out of reach', by: 'wardline', isLost: true });
  }

  /**
   * Checks that the seat's phone still has its dialogs; those that it has lost are reported as ended. An emergency
   * caller's dialog is exempt, because that caller may be unable to call again.
   */
  probeSeat(seatId: string): void {
    const { calls, signalling } = this.#options;
    for (const call of calls.states)
      for (const leg of [call.caller, call.other])
        if (leg?.party.kind === 'seat' && leg.party.seatId === seatId && leg !== findEmergencyLeg(call))
          signalling.probeDialog(leg.legId);
  }

  #onDigit(digit: Digit): void {
    const { legId, key } = digit;
    this.#owners.get(legId)?.onMediaKey?.(key);
    // The keys of a conference guest must not act on the call.
    const call = this.#owners.has(legId) ? undefined : this.#legs.get(legId);
    if (call?.onDigit(digit) === true)
      this.#options.events.emit('dtmf', { call: call.state, legId, digit: key });
  }
}

function eventOfLeg(event: Exclude<LegEvent, { kind: 'key' | 'noResponse' }>): CallEvent {
  const { legId } = event;
  switch (event.kind) {
    case 'ringing':
      return { kind: 'legRinging', legId, ...(event.early === undefined ? {} : { early: event.early }) };
    case 'answered':
      return { kind: 'legAnswered', legId, sdp: event.sdp };
    case 'failed':
      return { kind: 'legFailed', legId, status: event.status };
    case 'identity':
      return { kind: 'identityReceived', legId, number: event.number };
    case 'ended':
      return {
        kind: 'legEnded',
        legId,
        by: event.by,
        isLost: event.isLost === true,
      };
  }
}
