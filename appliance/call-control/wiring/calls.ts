/** Wires the call sessions and the handlers that open them. */
import { CallApplications } from '../calls/call-applications.js';
import { CallEventEmitter } from '../calls/call-events.js';
import { CallRegistry } from '../calls/call-registry.js';
import type { CallServices } from '../calls/call-services.js';
import { CallSession } from '../calls/call-session.js';
import { LegRouter } from '../calls/leg-router.js';
import { Admission } from '../inbound/admission.js';
import { DelayedOffers } from '../inbound/delayed-offers.js';
import { InboundHandler } from '../inbound/inbound-handler.js';
import { OverloadControl, WARM_UP_CALLS } from '../inbound/overload-control.js';
import { RejectedEmergencies } from '../inbound/rejected-emergencies.js';
import { findFeatureCommand } from '../routing/model/feature-codes.js';
import { CallPickup } from '../transfers/call-pickup.js';
import { CarrierRedirects } from '../transfers/carrier-redirects.js';
import { ReferHandler } from '../transfers/refer-handler.js';
import type { CallControlOptions, Parts, Later } from './parts.js';

/** Creates the call registry and the leg router. */
export function wireCalls(
  options: CallControlOptions,
  _parts: object,
  later: Later,
): Pick<Parts, 'events' | 'calls' | 'legs'> {
  const { telephony, credentialsOf, media, signalling, prompts, clock, rng, log } = options;
  let services: CallServices | undefined;
  const events = new CallEventEmitter(log);
  const calls = new CallRegistry({
    createSession: (state) =>
      new CallSession(state, {
        media,
        signalling,
        services: (services ??= collectServices(later())),
        prompts,
        ringFirstMs: telephony.ringFirstMs,
        clock,
        log,
      }),
    events,
    rng,
  });
  const legs = new LegRouter({
    calls,
    events,
    signalling,
    credentialsOf,
    onCallerGone: (call, event) => {
      later().ownCalls.copies.onCallerGone(call, () => {
        later().callbackCalls.onCallerGone(call, event);
      });
    },
    onLegFailed: (call, event) => {
      later().refer.forward(call, event);
      later().redirects.follow(call, event);
    },
    onNoResponse: (leg) => {
      later().queue.reportNoResponse(leg);
    },
    onMediaRestored: (mediaCallIds) => void later().recovery.rekey(mediaCallIds),
    log,
  });
  return { events, calls, legs };
}

/**
 * Creates the runner of call applications. It subscribes after the triggers, so that a key with which a caller leaves
 * an application is not applied to the queue as well.
 */
export function wireApplications(
  { log }: CallControlOptions,
  { events, calls }: Pick<Parts, 'events' | 'calls'>,
): Pick<Parts, 'applications'> {
  return { applications: new CallApplications({ events, calls, log }) };
}

/** Creates admission control and the handlers of INVITE and REFER. */
export function wireInbound(
  options: CallControlOptions,
  parts: Pick<
    Parts,
    | 'calls'
    | 'legs'
    | 'seats'
    | 'eligibility'
    | 'peers'
    | 'dialPlan'
    | 'lines'
    | 'trunkSelector'
    | 'callbacks'
    | 'callbackCalls'
    | 'tests'
    | 'partner'
    | 'hasPartner'
    | 'transfers'
    | 'phones'
    | 'phoneCheck'
    | 'ownCalls'
  >,
  later: Later,
): Pick<Parts, 'load' | 'admission' | 'rejectedEmergencies' | 'inbound' | 'refer' | 'redirects' | 'pickup'> {
  const {
    calls,
    legs,
    seats,
    peers,
    dialPlan,
    lines,
    trunkSelector,
    callbackCalls,
    tests,
    partner,
    hasPartner,
    transfers,
    phones,
  } = parts;
  const {
    node,
    serviceAddresses,
    telephony,
    isDrSite,
    isStandby,
    isFenced,
    media,
    signalling,
    observer,
    liveRecords,
    clock,
    log,
  } = options;
  const load = new OverloadControl(clock, () => media.readSlownessMs(), WARM_UP_CALLS);
  const admission = new Admission({
    node,
    isDrSite,
    isStandby,
    isFenced,
    hasPartner,
    partner,
    telephony,
    dialPlan,
    calls,
    seats,
    callbackCalls,
    lines,
    load,
    media,
    liveRecords,
    log,
  });
  const pickup = new CallPickup({
    telephony,
    calls,
    legs,
    seats,
    eligibility: parts.eligibility,
    partner,
    media,
    signalling,
    clock,
    log,
  });
  const rejectedEmergencies = new RejectedEmergencies({
    callbackCalls,
    onRejected: (call) => {
      later().emergencyFeed.onRejected(call);
    },
    log,
  });
  const inbound = new InboundHandler({
    phoneCheck: parts.phoneCheck,
    rejectedEmergencies,
    pickup,
    ownCalls: parts.ownCalls,
    mainDepartment: () => later().acd.state.settings.strandedTo,
    ties: { claims: (incoming) => later().ties.claims(incoming) },
    screening: { intercept: (call, plan) => later().screening.intercept(call, plan) },
    ivr: { start: (call, plan) => later().ivr.start(call, plan) },
    node,
    serviceAddresses,
    telephony,
    peers,
    dialPlan,
    admission,
    calls,
    legs,
    delayedOffers: new DelayedOffers({ legs, media, signalling, log }),
    trunkSelector,
    phones,
    tests,
    callbackCalls,
    observer,
    signalling,
    clock,
    log,
  });
  const refer = new ReferHandler({
    legs,
    seats,
    dialPlan,
    trunkSelector,
    transfers,
    partner,
    isLinkDown: () => hasPartner && !partner.isUp && !seats.areAllOurs,
    escalateIfCode: (seatId, number) => {
      const command = findFeatureCommand(number, telephony.featureCodes);
      if (command?.kind === 'emergency') void parts.phones.command(seatId, command);
      return command?.kind === 'emergency';
    },
    limits: admission,
    applyPlan: inbound.applyPlan.bind(inbound),
    clock,
  });
  const redirects = new CarrierRedirects({ telephony, dialPlan, log });
  return { load, admission, rejectedEmergencies, inbound, refer, redirects, pickup };
}

function collectServices(parts: Parts): CallServices {
  const { admission, applications, callbacks, calls, destinations, legs, queue, recording, seats } = parts;
  return {
    enqueue: recording.enqueue.bind(recording),
    leaveQueue: queue.leaveQueue.bind(queue),
    moveInQueue: queue.moveInQueue.bind(queue),
    raiseEmergency: queue.raiseEmergency.bind(queue),
    undoEmergency: queue.undoEmergency.bind(queue),
    claimOffer: queue.claimOffer.bind(queue),
    refuseOffer: queue.refuseOffer.bind(queue),
    externalFailed: queue.externalFailed.bind(queue),
    greeting: queue.greeting.bind(queue),
    onState: calls.onState.bind(calls),
    onStep: calls.onStep.bind(calls),
    onClosed: calls.onClosed.bind(calls),
    findRoute: destinations.find.bind(destinations),
    requestCallback: callbacks.keep.bind(callbacks),
    runApplication: applications.run.bind(applications),
    seatBusy: seats.callBegan.bind(seats),
    seatFree: seats.callEnded.bind(seats),
    ownLeg: legs.attach.bind(legs),
    partyLost: legs.endLostLeg.bind(legs),
    mainDepartment: () => parts.acd.state.settings.strandedTo,
    hasPartnerForCalls: admission.hasPartnerForCalls.bind(admission),
    newMediaCallId: calls.newMediaCallId.bind(calls),
  };
}
