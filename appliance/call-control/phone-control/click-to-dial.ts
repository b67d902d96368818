/**
 * Click-to-dial: calls the agent's phone with a request to answer automatically, and then the destination. Until the
 * phone answers there is no call, so a node failure in that moment only stops the ringing.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { Route } from '../calls/call-session.js';
import type { LegOwner, LegRouter } from '../calls/leg-router.js';
import type { CallState } from '../calls/model/call-types.js';
import type { MediaLeg, MediaPort } from '../ports/media-port.js';
import type { LegEvent, SignallingPort } from '../ports/signalling-port.js';
import type { DestinationResolver } from '../routing/destination-resolver.js';
import { openPlannedCall, routeAnswered, type ApplyPlan, type PlannedCall } from './planned-call.js';

export interface ClickToDialOptions {
  readonly calls: Pick<CallRegistry, 'newMediaCallId' | 'open'>;
  readonly legs: Pick<LegRouter, 'attach' | 'claim' | 'release'>;
  readonly seats: Pick<SeatRegistry, 'callBegan' | 'callEnded' | 'isHolder' | 'nodes'>;
  readonly destinations: Pick<DestinationResolver, 'find'>;
  readonly applyPlan: ApplyPlan;
  readonly node: string;
  readonly nextCallId: () => string;
  readonly media: Pick<MediaPort, 'answerAlone' | 'close' | 'offerAlone'>;
  readonly signalling: Pick<SignallingPort, 'call' | 'end'>;
  readonly clock: Clock;
  readonly log: Log;
}

interface Ring {
  readonly seatId: string;
  /** The call that starts when the phone answers. */
  readonly state: CallState;
  readonly planned: PlannedCall;
}

/** Enough for an agent whose phone does not answer by itself. The seat is offered no calls meanwhile. */
const RING_MS = 20_000;

function mediaLegOf({ mediaCallId, caller, homeNodeId }: CallState): MediaLeg {
  return { mediaCallId, legTag: caller.legId, homeNodeId };
}

export class ClickToDial implements LegOwner {
  readonly #options: ClickToDialOptions;
  /** Phones that have not answered yet, keyed by leg ID. */
  readonly #rings = new Map<string, Ring>();

  constructor(options: ClickToDialOptions) {
    this.#options = options;
  }

  /** @returns false if the seat's phone is not registered. */
  start(seatId: string, planned: PlannedCall, isAutoAnswer: boolean): boolean {
    const { calls, legs, seats, destinations, node, nextCallId, clock } = this.#options;
    const callId = nextCallId();
    const homeNodeId = [node, ...seats.nodes].find((one) => seats.isHolder(one)) ?? node;
    const ids = { callId, homeNodeId, mediaCallId: calls.newMediaCallId(callId) };
    const ring = { seatId, planned, state: openPlannedCall(seatId, planned, ids, clock.wallMs()) };
    const route = destinations.find({ kind: 'seat', seatId }, ring.state);
    if (route === undefined) return false;
    const { legId } = ring.state.caller;
    this.#rings.set(legId, ring);
    legs.claim(legId, this);
    seats.callBegan(seatId, callId);
    void this.#guard(ring, () => this.#ring(ring, { ...route, isAutoAnswer }));
    return true;
  }

  /** @returns false if the seat's phone is not ringing for this call. */
  cancel(seatId: string, callId: string): boolean {
    const ring = [...this.#rings.values()].find(
      (one) => one.seatId === seatId && one.state.callId === callId,
    );
    if (ring !== undefined) this.#drop(ring);
    return ring !== undefined;
  }

  onLeg(event: LegEvent): void {
    const ring = this.#rings.get(event.legId);
    if (ring === undefined) return;
    if (event.kind === 'answered') void this.#guard(ring, () => this.#connect(ring, event.sdp));
    else if (event.kind === 'failed' || event.kind === 'ended') {
      this.#options.log.info({ seat: ring.seatId }, 'click-to-dial: the phone did not answer');
      this.#drop(ring);
    }
  }

  async #ring({ state, planned }: Ring, { media: profile, ...route }: Route): Promise<void> {
    const { media, signalling } = this.#options;
    const { legId } = state.caller;
    const sdp = await media.offerAlone(mediaLegOf(state), profile);
    const from = planned.dialled === '' ? route.from : { number: planned.dialled, name: undefined };
    if (this.#rings.has(legId)) signalling.call({ ...route, legId, sdp, from, ringMs: RING_MS });
  }

  async #connect({ state, planned }: Ring, sdp: string): Promise<void> {
    const { calls, legs, seats, media, applyPlan } = this.#options;
    const { legId } = state.caller;
    await media.answerAlone(mediaLegOf(state), sdp);
    if (!this.#rings.has(legId)) return;
    if (!seats.isHolder(state.homeNodeId)) throw new Error('the service address has moved to the partner');
    this.#rings.delete(legId);
    legs.release(legId, this);
    const call = calls.open({ ...state, caller: { ...state.caller, sdp, isAnswered: true } });
    legs.attach(legId, call);
    routeAnswered(call, planned, applyPlan);
  }

  async #guard(ring: Ring, act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.#options.log.error({ err: error, seat: ring.seatId }, 'click-to-dial failed');
      this.#drop(ring);
    }
  }

  #drop({ seatId, state }: Ring): void {
    const { legs, seats, signalling, media, log } = this.#options;
    const { legId } = state.caller;
    if (!this.#rings.delete(legId)) return;
    legs.release(legId, this);
    signalling.end(legId);
    seats.callEnded(seatId, state.callId, false);
    media.close(state.mediaCallId).catch((error: unknown) => {
      log.debug({ err: error }, 'failed to close the rtpengine session of a click-to-dial');
    });
  }
}
