/** Handles a new INVITE: identifies the caller, plans the route, applies admission control and opens the call. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { RateLimit } from '#cluster/base/rate-limit.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { PhoneRequests } from '../agents/phone-requests.js';
import type { CallbackCalls } from '../callbacks/callback-calls.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegRouter } from '../calls/leg-router.js';
import { callerLegId } from '../calls/model/call-draft.js';
import type { CallEvent, CallState, CallStep, EndReason } from '../calls/model/call-types.js';
import { openCall } from '../calls/model/next-call-state.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { CallObserver } from '../cdr/call-observer.js';
import type { PhoneCheck } from '../diagnostics/phone-check.js';
import type { TestCalls } from '../diagnostics/test-calls.js';
import { LOOP_DETECTED, type OwnCalls } from '../emergency/own-calls.js';
import type { TieTrunks } from '../emergency/tie-trunks.js';
import type { IvrApplication } from '../ivr/ivr-application.js';
import type { Diversion, IncomingCall, SignallingPort } from '../ports/signalling-port.js';
import type { CallScreening } from '../risk/call-screening.js';
import type { ServiceAddresses } from '../routing/destination-resolver.js';
import type { CallPlan, DialPlan } from '../routing/dial-plan.js';
import { withoutPin, type FeatureCommand } from '../routing/model/feature-codes.js';
import type { Peer } from '../routing/model/peer.js';
import { planUnserved, type RoutePlan } from '../routing/model/plan-route.js';
import type { CallPickup } from '../transfers/call-pickup.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import type { Admission } from './admission.js';
import { partyOf, trustedDiversions, withDigitRules, type Peers } from './caller-identification.js';
import type { DelayedOffers } from './delayed-offers.js';
import { findEncryptionFault } from './encryption-policy.js';
import type { RejectedEmergencies } from './rejected-emergencies.js';

export interface InboundHandlerOptions {
  readonly node: string;
  readonly serviceAddresses: ServiceAddresses;
  readonly telephony: Telephony;
  readonly peers: Pick<Peers, 'find'>;
  readonly dialPlan: Pick<DialPlan, 'normalise' | 'planCall' | 'routing'>;
  readonly admission: Pick<Admission, 'check'>;
  readonly calls: Pick<CallRegistry, 'countRejected' | 'newMediaCallId' | 'open'>;
  readonly legs: Pick<LegRouter, 'attach'>;
  readonly delayedOffers: DelayedOffers;
  readonly trunkSelector: TrunkSelector;
  readonly phones: Pick<PhoneRequests, 'onFeatureCode'>;
  readonly ivr: Pick<IvrApplication, 'start'>;
  readonly screening: Pick<CallScreening, 'intercept'>;
  readonly phoneCheck: Pick<PhoneCheck, 'claims'>;
  readonly pickup: Pick<CallPickup, 'claims'>;
  readonly ownCalls: Pick<OwnCalls, 'rejects' | 'copies'>;
  readonly mainDepartment: () => string;
  readonly ties: Pick<TieTrunks, 'claims'>;
  readonly rejectedEmergencies: Pick<RejectedEmergencies, 'onEnded'>;
  readonly tests: Pick<TestCalls, 'acceptsMark' | 'claims'>;
  readonly callbackCalls: Pick<CallbackCalls, 'awaitsEmergency' | 'inheritPosition'>;
  /** Writes the CDRs that call events do not cover, such as those of rejected calls. */
  readonly observer: Pick<CallObserver, 'onClosed' | 'onRefused' | 'onState' | 'onStep' | 'onTrigger'>;
  readonly signalling: Pick<SignallingPort, 'end' | 'findReplaced' | 'refuse'>;
  readonly clock: Clock;
  readonly log: Log;
}

const REJECTED_CDR_INTERVAL_MS = 200;
/** Reports count this many further refusals on each trunk. A longer flood must not fill the store. */
const COUNTED_REFUSALS = { perSecond: 2, burst: 2000 } as const;

/** Request Terminated: the caller has sent a CANCEL (RFC 3261 21.4.25). */
const CANCELLED = 487;

function findDepartmentId(plan: RoutePlan | undefined): string | undefined {
  if (plan?.kind === 'queue') return plan.queuePosition.departmentId;
  if (plan?.kind === 'dial') return plan.fallback?.departmentId;
  return plan?.kind === 'closed' ? plan.departmentId : undefined;
}

export class InboundHandler {
  readonly #options: InboundHandlerOptions;
  readonly #countedRefusals: RateLimit;
  #lastRejectedCdrMs = -Infinity;

  constructor(options: InboundHandlerOptions) {
    this.#options = options;
    this.#countedRefusals = new RateLimit(options.clock, COUNTED_REFUSALS.perSecond, COUNTED_REFUSALS.burst);
  }

  route(received: IncomingCall): void {
    const { peers, tests, phoneCheck, pickup, ties, ownCalls, signalling } = this.#options;
    if (ties.claims(received)) return;
    const { legId, localAddress } = received;
    const peer = peers.find(received);
    const incoming = withDigitRules(received, peer, this.#options.dialPlan.routing);
    if (peer === undefined) {
      signalling.refuse(
        legId,
        403,
        undefined,
        'unknown source: neither a seat nor an allowed source of a trunk',
      );
      return;
    }
    const homeNodeId = this.#homeNodeIdOf(localAddress);
    if (
      peer.kind === 'seat' &&
      [phoneCheck, pickup].some((one) => one.claims(incoming, peer.seat, homeNodeId))
    )
      return;
    if (tests.claims(incoming, peer)) return;
    // A copy of our own call gets a CDR without a department, which keeps it out of the missed calls.
    if (peer.kind === 'trunk' && ownCalls.rejects(incoming))
      this.#recordRejected(incoming, peer, LOOP_DETECTED);
    else this.#routeFrom(incoming, peer);
  }

  /** Like `route`, for use in a timer. Never throws. */
  routeSafely(incoming: IncomingCall): void {
    this.#safely(incoming.legId, () => {
      this.route(incoming);
    });
  }

  /** Routes a real caller who was first mistaken for a returning test call. Never throws. */
  routeAfterTestCall(incoming: IncomingCall, peer: Peer, isAnswered: boolean): void {
    this.#safely(incoming.legId, () => {
      if (isAnswered) this.#openAnswered(incoming, peer);
      else this.#routeFrom(incoming, peer);
    });
  }

  /** Gives a caller who hung up while a test call kept them waiting a CDR, an alarm and a callback. Never throws. */
  onMissedDuringTestCall(incoming: IncomingCall, peer: Peer): void {
    this.#safely(incoming.legId, () => {
      this.#recordUnserved(incoming, peer, CANCELLED);
    });
  }

  /** Gives an emergency call that the SIP engine has rejected a CDR, an alarm and a callback. Other calls are only counted. */
  onEngineRejected(received: IncomingCall, status: number): void {
    const peer = this.#options.peers.find(received);
    if (peer === undefined) return;
    const incoming = withDigitRules(received, peer, this.#options.dialPlan.routing);
    // A test call reports its own failure, and its callback would ring an emergency seat.
    if (!this.#options.tests.acceptsMark(incoming)) this.#recordUnserved(incoming, peer, status);
  }

  #recordUnserved(incoming: IncomingCall, peer: Peer, status: number): void {
    const plan = this.#plan(incoming, peer);
    if (plan.kind !== 'queue' || plan.queuePosition.trigger === undefined) {
      this.#countRefusal(incoming, peer, plan);
      return;
    }
    this.#recordEnded(incoming, peer, 'refused', { status: String(status) }, plan);
    this.#reportIfEmergency(incoming, peer, plan, status === CANCELLED);
  }

  /** Sends a new call to its IVR flow or, without one, to its destination. */
  proceed(call: CallSession, plan: CallPlan): void {
    if (!this.#startFlow(call, plan)) this.applyPlan(call, plan);
  }

  /** Sends a call to its destination: a queue, a seat, an external number or the closed announcement. */
  applyPlan(call: CallSession, plan: CallPlan): void {
    const { callbackCalls, ownCalls, mainDepartment, trunkSelector, observer } = this.#options;
    const { party } = call.state.caller;
    // A caller who is owed an emergency callback may be dialling a direct number or a department that is closed.
    const unqueued = plan.kind === 'closed' ? plan : plan.kind === 'dial' ? plan.fallback : undefined;
    const isOwed = unqueued !== undefined && party.kind === 'trunk' && callbackCalls.awaitsEmergency(party);
    // A copy of our own call would go round again.
    const mayLoop =
      plan.kind === 'dial' && plan.target.kind === 'trunk' && ownCalls.copies.isAttached(call.state);
    if (plan.kind !== 'queue' && (isOwed || mayLoop)) {
      const departmentId = unqueued?.departmentId ?? mainDepartment();
      const reason =
        plan.kind === 'dial' ? { key: 'route.department', ruleId: undefined, values: {} } : plan.reason;
      const { openedWallMs: arrivedWallMs } = call.state;
      const queuePosition = { departmentId, priority: 0, skills: [], arrivedWallMs, trigger: undefined };
      this.#applyQueuePlan(call, { kind: 'queue', queuePosition, reason });
      return;
    }
    // The first event ends this call, and an ended call opens no CDR, so open it now.
    if (plan.kind === 'closed') observer.onState(call.state);
    if (plan.kind === 'dial')
      call.apply({
        kind: 'dialled',
        target: trunkSelector.select(plan.target, isUrgent(call.state)),
        fallback: plan.fallback,
      });
    else this.#applyQueuePlan(call, plan);
  }

  #routeFrom(incoming: IncomingCall, peer: Peer): void {
    const { log, signalling } = this.#options;
    const { legId, dialled } = incoming;
    const plan = this.#planReplacing(incoming, peer) ?? this.#plan(incoming, peer);
    if (plan.kind === 'command') this.#handleFeatureCode(incoming, peer, plan.command);
    else if (plan.kind === 'refuse') {
      const written = { ...incoming, dialled: this.#redactPin(dialled) };
      log.info(
        { leg: legId, dialled: written.dialled, reason: plan.reason.key },
        'call rejected by the dial plan',
      );
      signalling.refuse(legId, plan.status, undefined, 'the seat may not call external numbers');
      this.#recordRejected(written, peer, plan.status);
    } else if (incoming.sdp !== '') this.#open(incoming, peer, plan);
    else
      this.#answerFirst(incoming, peer, plan).catch((error: unknown) => {
        log.error({ err: error, leg: legId }, 'failed to set up a call without an SDP offer; hanging up');
        signalling.end(legId);
      });
  }

  /**
   * Rejects an INVITE with Replaces from a phone; the named dialog continues (RFC 3891 3). Phones transfer with REFER
   * instead. From a trunk, such an INVITE is served as an ordinary call, because rejecting it could leave the caller
   * disconnected.
   */
  #planReplacing({ replaced }: IncomingCall, peer: Peer): RoutePlan | undefined {
    if (replaced === undefined || peer.kind === 'trunk') return undefined;
    const status = this.#options.signalling.findReplaced(replaced) === undefined ? 481 : 488;
    return { kind: 'refuse', status, reason: { key: 'route.replaces', ruleId: undefined, values: {} } };
  }

  #plan(incoming: IncomingCall, peer: Peer): RoutePlan {
    const divertedFrom = this.#diversionsOf(incoming, peer).map(({ number }) => number);
    return this.#options.dialPlan.planCall(peer, incoming.dialled, incoming.claimedNumber, divertedFrom);
  }

  #diversionsOf(incoming: IncomingCall, peer: Peer): readonly Diversion[] {
    return trustedDiversions(incoming, peer, (number) => this.#options.dialPlan.normalise(number));
  }

  #noteDiversion(call: CallSession, incoming: IncomingCall, peer: Peer): void {
    const [first] = this.#diversionsOf(incoming, peer);
    if (first !== undefined) call.apply({ kind: 'diverted', from: first.isPrivate ? '' : first.number });
  }

  #redactPin(dialled: string): string {
    return withoutPin(dialled, this.#options.telephony.featureCodes);
  }

  #handleFeatureCode(incoming: IncomingCall, peer: Peer, command: FeatureCommand): void {
    const { phones, signalling } = this.#options;
    const fault = findEncryptionFault(this.#options.telephony, incoming, peer);
    if (fault !== undefined && command.kind !== 'emergency') signalling.refuse(incoming.legId, fault);
    else if (peer.kind === 'seat')
      phones.onFeatureCode(incoming, peer.seat, command, this.#homeNodeIdOf(incoming.localAddress));
    else signalling.refuse(incoming.legId, 404);
  }

  /**
   * Applies admission control and rejects the INVITE if it fails.
   * @returns false if the call was rejected.
   */
  #admit(incoming: IncomingCall, peer: Peer, plan: RoutePlan): boolean {
    const { admission, signalling } = this.#options;
    const rejection = admission.check(incoming, peer, plan);
    if (rejection === undefined) return true;
    signalling.refuse(incoming.legId, rejection.status, rejection.retryAfterSeconds);
    if (rejection.needsCdr && this.#mayRecordRejected())
      this.#recordEnded(incoming, peer, 'refused', { status: String(rejection.status) }, plan);
    else this.#countRefusal(incoming, peer, plan);
    return false;
  }

  #open(incoming: IncomingCall, peer: Peer, plan: CallPlan): void {
    const { calls, legs } = this.#options;
    const { callId } = incoming;
    if (!this.#admit(incoming, peer, plan)) return;
    const call = calls.open(this.#prepare(incoming, peer, plan));
    legs.attach(callerLegId(callId), call);
    this.#noteDiversion(call, incoming, peer);
    if (!this.#options.screening.intercept(call, plan)) this.proceed(call, plan);
  }

  /** @returns false if no IVR flow answers the call. A caller who is owed an emergency callback skips the IVR. */
  #startFlow(call: CallSession, plan: CallPlan): boolean {
    const { ivr, callbackCalls } = this.#options;
    const { party } = call.state.caller;
    if (plan.kind === 'dial' || plan.flow === undefined) return false;
    return !(party.kind === 'trunk' && callbackCalls.awaitsEmergency(party)) && ivr.start(call, plan.flow);
  }

  /** Handles an INVITE without SDP: answers with our own offer, then routes the caller as already answered. */
  async #answerFirst(incoming: IncomingCall, peer: Peer, plan: CallPlan): Promise<void> {
    if (!this.#admit(incoming, peer, plan)) return;
    const { calls, delayedOffers } = this.#options;
    const { callId, legId, localAddress } = incoming;
    const mediaCallId = calls.newMediaCallId(callId);
    const isEmergency = plan.kind === 'queue' && plan.queuePosition.trigger !== undefined;
    const leg = { mediaCallId, legTag: legId, homeNodeId: this.#homeNodeIdOf(localAddress), isEmergency };
    const profile = peer.kind === 'trunk' ? peer.trunk.media : peer.seat.media;
    const outcome = await delayedOffers.answer(leg, profile, localAddress);
    if (outcome.kind === 'answered') {
      const { sdp, hasRelay } = outcome;
      this.#openAnswered({ ...incoming, sdp }, peer, { mediaCallId, hasRelay });
    } else if (outcome.kind === 'refused')
      this.#recordEnded(incoming, peer, 'refused', { status: String(outcome.status) }, plan);
    else this.#recordEnded(incoming, peer, 'abandoned', {}, plan);
    // Wardline hangs up on a caller whose ACK has no SDP answer.
    if (outcome.kind !== 'answered') this.#reportIfEmergency(incoming, peer, plan, false);
  }

  /** Reports an emergency that ended before it had a call session. */
  #reportIfEmergency(incoming: IncomingCall, peer: Peer, plan: RoutePlan, hasHungUp: boolean): void {
    if (plan.kind !== 'queue') return;
    const { queuePosition } = plan;
    const call = {
      ...this.#prepare(incoming, peer, plan),
      queuePosition,
      departmentId: queuePosition.departmentId,
    };
    this.#options.rejectedEmergencies.onEnded(call, 'refused', hasHungUp);
  }

  /**
   * Opens and routes a call whose caller has already been answered.
   * @param media The existing rtpengine session; undefined if the call was first treated as a test call, which had its
   *   own session.
   */
  #openAnswered(
    incoming: IncomingCall,
    peer: Peer,
    media?: { readonly mediaCallId: string; readonly hasRelay: boolean },
  ): void {
    const { calls, legs, signalling } = this.#options;
    const { callId, legId } = incoming;
    const plan = this.#plan(incoming, peer);
    if (plan.kind === 'refuse' || plan.kind === 'command') {
      signalling.end(legId);
      this.#recordRejected(incoming, peer, 480);
      return;
    }
    const state = this.#prepare(incoming, peer, plan);
    const answered = { ...state, caller: { ...state.caller, isAnswered: true } };
    const call = calls.open(media === undefined ? answered : { ...answered, mediaCallId: media.mediaCallId });
    if (media?.hasRelay === false) call.answeredWithoutRelay();
    legs.attach(callerLegId(callId), call);
    this.#noteDiversion(call, incoming, peer);
    if (media === undefined) call.apply({ kind: 'mediaLost' });
    if (this.#options.screening.intercept(call, plan) || this.#startFlow(call, plan)) return;
    this.applyPlan(call, plan);
    if (plan.kind === 'queue' || call.state.queuePosition !== undefined)
      call.apply({ kind: 'callerAnswered' });
  }

  #prepare(incoming: IncomingCall, peer: Peer, plan: RoutePlan | undefined): CallState {
    const { callId, sipCallId, sdp, dialled, localAddress } = incoming;
    const party = partyOf(incoming, peer);
    const direction =
      peer.kind === 'trunk' ? 'inbound' : plan?.kind === 'dial' && plan.isOutbound ? 'outbound' : 'internal';
    const homeNodeId = this.#homeNodeIdOf(localAddress);
    const mediaCallId = this.#options.calls.newMediaCallId(callId);
    const call = { callId, sipCallId, homeNodeId, direction, mediaCallId, party, sdp, dialled } as const;
    return openCall(call, this.#options.clock.wallMs());
  }

  #homeNodeIdOf(address: string): string {
    const { serviceAddresses, node } = this.#options;
    for (const [homeNodeId, one] of serviceAddresses) if (one === address) return homeNodeId;
    return node;
  }

  #applyQueuePlan(call: CallSession, plan: Extract<RoutePlan, { kind: 'queue' | 'closed' }>): void {
    const { dialPlan, callbackCalls } = this.#options;
    if (plan.kind === 'closed') {
      const { departmentId } = plan;
      call.apply({ ...planUnserved(dialPlan.routing, 'departmentClosed', departmentId), departmentId });
      return;
    }
    const { ruleId: rule } = plan.reason;
    const queuePosition = callbackCalls.inheritPosition(call.state, plan.queuePosition);
    const event: CallEvent = { kind: 'queued', queuePosition, ...(rule === undefined ? {} : { rule }) };
    if (plan.queuePosition.trigger === undefined) {
      call.apply(event);
      return;
    }
    const decision = { action: { kind: 'emergency' }, reason: plan.reason } as const;
    const { callId } = call.state;
    const triggerId = this.#options.observer.onTrigger(callId, { kind: 'number' }, decision, 'done');
    call.apply(event);
    call.apply({ kind: 'triggerNoted', triggerId });
  }

  /** Limits the CDRs of rejected calls, so that a flood cannot overload the disk. */
  #mayRecordRejected(): boolean {
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#lastRejectedCdrMs < REJECTED_CDR_INTERVAL_MS) return false;
    this.#lastRejectedCdrMs = nowMs;
    return true;
  }

  /** The carrier may not try another node, or that node may refuse the call too, as both do on a full trunk. */
  #countRefusal({ callId, sipCallId }: IncomingCall, peer: Peer, plan: RoutePlan): void {
    if (peer.kind !== 'trunk' || !this.#countedRefusals.take(peer.trunk.id)) return;
    const department = findDepartmentId(plan) ?? '';
    this.#options.observer.onRefused(sipCallId, { callId, trunkId: peer.trunk.id, department });
  }

  /** Writes a CDR for a rejected call so that the failure can be investigated later. */
  #recordRejected(incoming: IncomingCall, peer: Peer, status: number): void {
    this.#recordEnded(incoming, peer, 'refused', { status: String(status) });
  }

  /**
   * Writes a CDR for a call that ended before it was set up.
   * @param plan If it is that of an emergency, the CDR says so and names the department, for the list of missed calls.
   */
  #recordEnded(
    incoming: IncomingCall,
    peer: Peer,
    reason: EndReason,
    detail: CallStep['detail'],
    plan?: RoutePlan,
  ): void {
    const { calls, observer } = this.#options;
    calls.countRejected();
    const queuePosition = plan?.kind === 'queue' ? plan.queuePosition : undefined;
    const emergency = queuePosition?.trigger !== undefined && {
      queuePosition,
      departmentId: queuePosition.departmentId,
    };
    const state = { ...this.#prepare(incoming, peer, undefined), ...emergency };
    const ended: CallState = { ...state, name: 'ended', endReason: reason };
    const dialledDepartment = findDepartmentId(plan);
    observer.onState(state);
    observer.onStep(ended, {
      kind: 'ended',
      detail: { reason, ...detail, ...(dialledDepartment !== undefined && { dialledDepartment }) },
    });
    observer.onClosed(ended, reason, undefined);
  }

  /**
   * Catches errors in timers and promises. They would crash the process, and the next process would receive the same
   * INVITE.
   */
  #safely(legId: string, act: () => void): void {
    const { log, signalling } = this.#options;
    try {
      act();
    } catch (error) {
      log.error({ err: error, leg: legId }, 'failed to route a call; rejecting it');
      signalling.refuse(legId, 500);
      signalling.end(legId);
    }
  }
}
