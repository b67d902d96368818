/** Connects calls to the ACD: turns their queue requests into ACD events, and ACD decisions into call events. */
import type { Clock } from '#cluster/base/clock.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { findTalkEndWallMs } from '../calls/model/call-survey.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { QueueServices, RefusalReason } from '../calls/call-services.js';
import type { CallEvent, CallState, QueuePosition, RingingLeg } from '../calls/model/call-types.js';
import { isOfferedByOtherNode } from '../calls/model/tie-trunk.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { DialPlan } from '../routing/dial-plan.js';
import { localTimeOf } from '../routing/local-time.js';
import { planOverflow, planUnserved } from '../routing/model/plan-route.js';
import type { Triggers } from '../routing/triggers.js';
import type { Acd } from './acd.js';
import type { DispatchEffect } from './model/dispatch-types.js';
import type { QueueEntry } from './model/queue-entry.js';
import { inOrder } from './model/queue-order.js';

export interface AcdBridgeOptions {
  readonly node: string;
  readonly telephony: Telephony;
  readonly acd: Pick<Acd, 'apply' | 'state'>;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly dialPlan: Pick<DialPlan, 'routing'>;
  readonly triggers: Pick<Triggers, 'hasKey'>;
  readonly prompts: PromptResolver;
  readonly seats: { setNotReadyAfterMisses(seatId: string): void };
  readonly blf: { scheduleUpdate(): void };
  readonly externalLines: { reviewSoon(): void };
  readonly copies: { waitsForExternal(call: CallState): boolean };
  readonly callbacks: {
    /** Returns whether the effect concerned a callback request. */
    onDispatch(effect: Extract<DispatchEffect, { readonly callId: string }>): boolean;
    canCallBack(state: CallState): boolean;
  };
  readonly partner: {
    send(
      effect: Extract<DispatchEffect, { kind: 'offerSeatToPartner' | 'declinePartnerSeat' | 'rang' }>,
    ): void;
  };
  /** Removes and returns the queue entry that an adopted call had in its previous process. */
  readonly takeAdoptedEntry: (callId: string) => QueueEntry | undefined;
  readonly clock: Clock;
}

/** The DTMF digits that the `emergencyKey` and `callbackOffer` prompts ask callers to press. */
const PROMPTED_DIGITS = { emergency: '1', callback: '2' } as const;

export class AcdBridge implements QueueServices {
  readonly #options: AcdBridgeOptions;

  constructor(options: AcdBridgeOptions) {
    this.#options = options;
  }

  /** Queue entries of both nodes, in the order in which they will be served. */
  get waiting(): readonly QueueEntry[] {
    const { entries, settings } = this.#options.acd.state;
    return inOrder(Object.values(entries), settings.ageingMs, this.#options.clock.wallMs());
  }

  greeting({ departmentId = '' }: CallState): readonly string[] {
    const { triggers, prompts } = this.#options;
    const hasKey = triggers.hasKey(PROMPTED_DIGITS.emergency, 'emergency', departmentId);
    return hasKey ? prompts.spoken('greeting', 'emergencyKey') : prompts.spoken('greeting');
  }

  enqueue(callId: string, queuePosition: QueuePosition): void {
    const { departmentId, priority, skills, arrivedWallMs, trigger, urgentSinceWallMs } = queuePosition;
    const mediaNode = this.#options.node;
    const known = this.#options.takeAdoptedEntry(callId);
    if (known !== undefined) {
      this.#options.acd.apply({ kind: 'entryRestored', entry: { ...known, mediaNode } });
      // The call may have been waiting for a line.
      this.#options.externalLines.reviewSoon();
      // The call may have been raised to an emergency while it had no queue entry here.
      if (trigger !== undefined) this.raiseEmergency(callId, trigger);
      return;
    }
    const entry = { callId, departmentId, priority, skills, arrivedWallMs, mediaNode };
    const urgent = trigger === undefined ? {} : { trigger, urgentSinceWallMs };
    this.#options.acd.apply({ kind: 'entryArrived', entry, ...urgent });
  }

  leaveQueue(callId: string, why: 'abandoned' | 'elsewhere'): void {
    this.#options.acd.apply({ kind: 'entryLeft', callId, why });
  }

  moveInQueue(callId: string, { departmentId, priority, skills }: QueuePosition): void {
    this.#options.acd.apply({ kind: 'entryMoved', callId, departmentId, priority, skills });
  }

  raiseEmergency(callId: string, trigger: string, sinceWallMs?: number): void {
    this.#options.acd.apply({ kind: 'emergencyRaised', callId, trigger, sinceWallMs });
  }

  undoEmergency(callId: string): void {
    this.#options.acd.apply({ kind: 'emergencyUndone', callId });
  }

  claimOffer(offerId: string, seatId: string): void {
    this.#options.acd.apply({ kind: 'offerAccepted', offerId, seatId });
  }

  refuseOffer(offerId: string, seatId: string, why: RefusalReason): void {
    this.#options.acd.apply({ kind: 'offerRefused', offerId, seatId, why });
  }

  externalFailed(callId: string): void {
    const { acd, calls, telephony } = this.#options;
    // The leg that failed may have been the destination of a transfer, which rings beside the external number.
    const isRinging = Object.values(calls.sessions.get(callId)?.state.ringing ?? {}).some(
      ({ target }) => target.kind === 'trunk' && target.number === telephony.emergencyExternal.number,
    );
    if (!isRinging) acd.apply({ kind: 'emergencyExternalFailed', callId });
  }

  /**
   * Reports an offer that got no SIP response to the ACD. An unplugged phone stays registered for up to two minutes.
   */
  reportNoResponse(leg: RingingLeg): void {
    if (leg.offerId === undefined || leg.target.kind !== 'seat') return;
    const { offerId, target } = leg;
    this.#options.acd.apply({ kind: 'offerNoResponse', offerId, seatId: target.seatId });
  }

  /** Reports the handling time of an ended queue call, from which waiting times are estimated. */
  reportHandled(call: CallState): void {
    const { answeredWallMs, departmentId } = call;
    if (answeredWallMs === undefined || departmentId === undefined) return;
    const { clock, telephony } = this.#options;
    // Handling time includes the wrap-up time that the agent gets before the next call.
    const durationMs = (findTalkEndWallMs(call) ?? clock.wallMs()) - answeredWallMs + telephony.wrapUpMs;
    this.#options.acd.apply({ kind: 'callHandled', departmentId, durationMs });
  }

  /** Executes a decision of the ACD. */
  onDispatch(effect: DispatchEffect): void {
    const { calls, seats, partner, blf, callbacks, dialPlan, prompts, clock } = this.#options;
    if (effect.kind === 'seatMissedCalls') {
      seats.setNotReadyAfterMisses(effect.seatId);
      return;
    }
    if (
      effect.kind === 'offerSeatToPartner' ||
      effect.kind === 'declinePartnerSeat' ||
      effect.kind === 'rang'
    ) {
      partner.send(effect);
      return;
    }
    blf.scheduleUpdate();
    if (effect.kind === 'ignored' || callbacks.onDispatch(effect)) return;
    const call = calls.sessions.get(effect.callId);
    if (call === undefined) {
      // The call ended while the ACD was deciding.
      if (effect.kind !== 'withdraw') this.leaveQueue(effect.callId, 'abandoned');
      return;
    }
    if (effect.kind === 'overflowed') {
      const at = localTimeOf(clock.wallMs());
      for (const event of planOverflow(dialPlan.routing, effect.to, call.state.queuePosition, at))
        call.apply(event);
      return;
    }
    if (effect.kind === 'ringExternal') {
      this.#ringExternal(call.state);
      return;
    }
    const event = this.#eventOfDispatch(call.state, effect);
    if (event !== undefined) call.apply(event);
    else if (effect.kind === 'announce')
      call.announce(prompts.positionAnnouncement(effect.position, effect.estimateMs), 'skip');
    else if (effect.kind === 'offerCallback' && this.#mayOfferCallback(call.state))
      call.announce(prompts.spoken('callbackOffer'), 'wait');
  }

  /** Without a number, for another node's caller or for a possible copy, the ACD asks again later in case that has changed. */
  #ringExternal(call: CallState): void {
    const { telephony, externalLines, copies } = this.#options;
    if (
      telephony.emergencyExternal.trunkIds.length === 0 ||
      isOfferedByOtherNode(call) ||
      copies.waitsForExternal(call)
    )
      this.externalFailed(call.callId);
    else externalLines.reviewSoon();
  }

  #mayOfferCallback(state: CallState): boolean {
    const { triggers, callbacks } = this.#options;
    const hasKey = triggers.hasKey(PROMPTED_DIGITS.callback, 'callback', state.departmentId ?? '');
    return hasKey && callbacks.canCallBack(state);
  }

  #eventOfDispatch(
    { departmentId }: CallState,
    effect: Exclude<
      DispatchEffect,
      {
        kind:
          | 'seatMissedCalls'
          | 'ignored'
          | 'offerSeatToPartner'
          | 'declinePartnerSeat'
          | 'rang'
          | 'ringExternal'
          | 'overflowed';
      }
    >,
  ): CallEvent | undefined {
    switch (effect.kind) {
      case 'offer':
        return { kind: 'seatOffered', offerId: effect.offerId, seatId: effect.seatId };
      case 'withdraw': {
        const { offerId, seatId, why } = effect;
        return { kind: 'offerWithdrawn', offerId, seatId, isTaken: why === 'answeredElsewhere' };
      }
      case 'connect':
        return { kind: 'offerGranted', offerId: effect.offerId, seatId: effect.seatId };
      case 'expired':
        return planUnserved(this.#options.dialPlan.routing, 'waitedTooLong', departmentId);
      case 'announce':
      case 'offerCallback':
        return undefined;
    }
  }
}
