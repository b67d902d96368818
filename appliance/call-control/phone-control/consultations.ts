/**
 * Runs the consultation of an attended transfer that an agent has commanded (calls/model/call-consultation.ts). The link
 * between the two calls is in their states, and both belong to one service address, so they fail over together.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegRouter } from '../calls/leg-router.js';
import { needsWrapUp } from '../calls/model/call-draft.js';
import type { CallState, Leg } from '../calls/model/call-types.js';
import { findKeyInUse, profileOf } from '../media/sdp/srtp.js';
import type { MediaPort } from '../ports/media-port.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import { openPlannedCall, routeAnswered, type ApplyPlan, type PlannedCall } from './planned-call.js';

export interface ConsultationsOptions {
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'newMediaCallId' | 'open' | 'sessions'>;
  readonly legs: Pick<LegRouter, 'attach'>;
  readonly seats: Pick<SeatRegistry, 'callBegan'>;
  readonly applyPlan: ApplyPlan;
  /** Whether the call is being adopted and cannot be changed yet. */
  readonly isExpected: (callId: string) => boolean;
  readonly nextCallId: () => string;
  readonly media: Pick<MediaPort, 'answerAlone' | 'close' | 'offerAlone'>;
  readonly signalling: Pick<SignallingPort, 'end' | 'lastSentSdp' | 'renegotiate'>;
  readonly clock: Clock;
  readonly log: Log;
}

/** A consultation call that survives a takeover has been adopted by then (failover/adopt-calls.ts). */
const ADOPTION_TIMEOUT_MS = 5000;
/** A phone answers a re-INVITE well within this time. The caller is waiting meanwhile. */
const REINVITE_TIMEOUT_MS = 5000;

export class Consultations {
  readonly #options: ConsultationsOptions;
  /** IDs of the ended consultation calls whose leg has been handed over. */
  readonly #handedOver = new Set<string>();

  constructor(options: ConsultationsOptions) {
    this.#options = options;
    const { events, calls, clock } = options;
    // This event precedes the call's effects, so a seat that moves is never seen as free.
    events.on('stateChanged', ({ call }) => {
      this.#handOver(call);
    });
    events.on('ended', ({ call: { callId, consultation } }) => {
      this.#handedOver.delete(callId);
      if (consultation !== undefined) this.#recall(consultation.ofCallId, callId);
    });
    events.on('adopted', ({ call: { callId, transfer } }) => {
      const awaited = transfer?.consultationCallId;
      if (awaited === undefined) return;
      clock.schedule(ADOPTION_TIMEOUT_MS, () => {
        if (!calls.sessions.has(awaited)) this.#recall(callId, awaited);
      });
    });
  }

  /** Puts the other party of a connected call on hold, and connects the seat's leg to the destination. */
  start(seatId: string, held: CallSession, leg: Leg, planned: PlannedCall): void {
    const { calls, legs, seats, nextCallId, clock } = this.#options;
    const { legId } = leg;
    const callId = nextCallId();
    const ids = { callId, homeNodeId: held.state.homeNodeId, mediaCallId: calls.newMediaCallId(callId) };
    const consultation = {
      ofCallId: held.state.callId,
      seatId,
      legId,
      needsWrapUp: needsWrapUp(held.state, leg),
    };
    seats.callBegan(seatId, callId);
    held.apply({ kind: 'consultationStarted', legId, consultationCallId: callId });
    const call = calls.open({
      ...openPlannedCall(seatId, planned, ids, clock.wallMs()),
      caller: { ...leg, isHolding: false, isHeldByCommand: false, isIdentityDue: true },
      consultation,
    });
    legs.attach(legId, call);
    // The transition replicates the call, which a takeover needs to return the agent.
    call.apply({ kind: 'mediaRenewed', mediaCallId: ids.mediaCallId, legId, sdp: leg.sdp });
    void this.#connect(call, planned);
  }

  /** Ends the consultation and resumes the conversation with the held party. */
  cancel(call: CallSession): void {
    const { consultation, answeredWallMs } = call.state;
    call.apply({ kind: 'closeAsked', reason: answeredWallMs === undefined ? 'noAnswer' : 'completed' });
    if (consultation === undefined) return;
    const held = this.#options.calls.sessions.get(consultation.ofCallId);
    held?.apply({ kind: 'holdRequested', legId: consultation.legId, isHold: false });
  }

  /** Moves the agent's media to the consultation call and dials. After a failure the agent returns. Never rejects. */
  async #connect(call: CallSession, planned: PlannedCall): Promise<void> {
    const { media, signalling, applyPlan, clock, log } = this.#options;
    const { callId, mediaCallId, homeNodeId, caller } = call.state;
    const { legId } = caller;
    const leg = { mediaCallId, legTag: legId, homeNodeId };
    const isOver = (): boolean => call.state.name === 'ended';
    const giveUp = (): void => {
      call.apply({ kind: 'closeAsked', reason: 'mediaFailed' });
    };
    const timer = clock.schedule(REINVITE_TIMEOUT_MS, giveUp);
    try {
      const srtpKey = findKeyInUse(caller.sdp, signalling.lastSentSdp(legId));
      const offer = await media.offerAlone(leg, profileOf(caller.sdp), srtpKey);
      // The leg may be back in the held call, whose media a re-INVITE would break.
      if (isOver()) {
        await media.close(mediaCallId);
        return;
      }
      const sdp = await signalling.renegotiate(legId, offer);
      if (isOver()) return;
      await media.answerAlone(leg, sdp);
      call.apply({ kind: 'mediaRenewed', mediaCallId, legId, sdp });
      routeAnswered(call, planned, applyPlan);
    } catch (error) {
      log.warn({ err: error, call: callId }, "consultation failed: cannot move the agent's media");
      giveUp();
    } finally {
      timer.cancel();
    }
  }

  #handOver({ callId, consultation }: CallState): void {
    const { legs, signalling } = this.#options;
    if (consultation?.handover === undefined || this.#handedOver.has(callId)) return;
    this.#handedOver.add(callId);
    const { ofCallId, handover } = consultation;
    const held = this.#findHeld(ofCallId, callId);
    if (handover.kind !== 'unanswered') {
      if (held !== undefined) legs.attach(handover.leg.legId, held);
      else if (!this.#hasLeg(ofCallId, handover.leg)) signalling.end(handover.leg.legId);
    }
    held?.apply({ kind: 'consultationEnded', handover });
  }

  /** Whether the previous process had handed the leg over before it failed. */
  #hasLeg(callId: string, { legId }: Leg): boolean {
    const { other, joining } = this.#options.calls.sessions.get(callId)?.state ?? {};
    return other?.legId === legId || joining?.leg.legId === legId;
  }

  /** If the consultation is gone and has left no leg, the held call rings the agent again or returns to its queue. */
  #recall(heldCallId: string, consultationCallId: string): void {
    this.#findHeld(heldCallId, consultationCallId)?.apply({ kind: 'consultationEnded', handover: undefined });
  }

  #findHeld(callId: string, consultationCallId: string): CallSession | undefined {
    const { calls, isExpected } = this.#options;
    const call = calls.sessions.get(callId);
    const isWaiting = call?.state.transfer?.consultationCallId === consultationCallId;
    return isWaiting && !isExpected(callId) ? call : undefined;
  }
}
