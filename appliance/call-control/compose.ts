/**
 * Creates the parts of call control and connects them. This is the only file that knows every feature, and it contains
 * no call logic. docs/developer/call-flow.md follows a call through the parts.
 */
import type { Clock } from '../../cluster/base/clock.js';
import type { Log } from '../../cluster/base/log.js';
import type { Rng } from '../../cluster/base/rng.js';
import type { LiveRecordsPort } from '../../cluster/live-state/live-records-port.js';
import type { Telephony } from '../../firmware-config/schema/telephony.js';
import { AcdBridge } from './acd/acd-bridge.js';
import { Acd } from './acd/acd.js';
import { AfterHours } from './acd/after-hours.js';
import type { DispatchSettings } from './acd/model/dispatch-settings.js';
import { BlfNotifier } from './agents/blf-notifier.js';
import { PhoneRequests } from './agents/phone-requests.js';
import { SeatRegistry } from './agents/seat-registry.js';
import { CallbackCalls } from './callbacks/callback-calls.js';
import { CallbackService } from './callbacks/callback-service.js';
import { CallEventEmitter, type CallEvents } from './calls/call-events.js';
import { CallRegistry } from './calls/call-registry.js';
import type { CallServices } from './calls/call-services.js';
import { CallSession } from './calls/call-session.js';
import { LegRouter } from './calls/leg-router.js';
import type { CallObserver } from './cdr/call-observer.js';
import { TestCalls, type TonePartyPort } from './diagnostics/test-calls.js';
import { CallRecovery } from './failover/call-recovery.js';
import { Admission } from './inbound/admission.js';
import { Peers } from './inbound/caller-identification.js';
import { DelayedOffers } from './inbound/delayed-offers.js';
import { InboundHandler } from './inbound/inbound-handler.js';
import { OverloadControl } from './inbound/overload-control.js';
import { sendRecvOffer } from './media/sdp.js';
import type { MediaPort } from './ports/media-port.js';
import type { Credentials, SignallingListener, SignallingPort } from './ports/signalling-port.js';
import type { PromptResolver } from './prompts/prompt-resolver.js';
import { NO_LINK, Partner, type PartnerLink, type PartnerOptions } from './replication/partner-sync.js';
import { buildSyncMessages } from './replication/sync-messages.js';
import { DestinationResolver, type ServiceAddresses } from './routing/destination-resolver.js';
import { DialPlan } from './routing/dial-plan.js';
import { localTimeOf } from './routing/local-time.js';
import type { RoutingConfig } from './routing/model/routing-types.js';
import { Triggers } from './routing/triggers.js';
import { EngineStatus } from './signalling/engine-status.js';
import { AttendedTransfers } from './transfers/attended-transfer.js';
import { ReferHandler } from './transfers/refer-handler.js';
import { TrunkCapacity } from './trunks/trunk-capacity.js';
import { TrunkMonitor } from './trunks/trunk-monitor.js';
import { TrunkRegistrar, type TrunkRegistrarOptions } from './trunks/trunk-registration.js';
import { TrunkSelector } from './trunks/trunk-selector.js';

export interface CallControlOptions {
  readonly node: string;
  /** True on a DR site that has not been promoted and therefore serves only emergencies (continuity rule 19e). */
  readonly isStandby: boolean;
  /** Undefined if this node has no partner. */
  readonly partner?: { readonly id: string; readonly link: PartnerLink };
  /** Service addresses of both nodes, keyed by home node ID. */
  readonly serviceAddresses: ServiceAddresses;
  readonly telephony: Telephony;
  readonly routing: RoutingConfig;
  readonly dispatch: DispatchSettings;
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly prompts: PromptResolver;
  readonly observer: CallObserver;
  readonly liveRecords: Pick<LiveRecordsPort, 'put' | 'remove'>;
  readonly nextCallId: () => string;
  readonly ports: TrunkRegistrarOptions['ports'];
  /** Returns the credentials of a trunk that requires authentication. */
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  /** Whether this node is isolated: it has started but is not yet cleared for full service (cluster/site-role). */
  readonly isIsolated: () => Promise<boolean>;
  /**
   * Whether the DR site is serving the hospital, so that carriers should send their calls there (continuity rule 7).
   */
  readonly isFenced: () => boolean;
  /** Handles messages about the media sessions that the two nodes' rtpengine instances replicate for each other. */
  readonly onReplicas: PartnerOptions['onReplicas'];
  /** Opens the RTP endpoint of a test call. */
  readonly openToneParty: (hz: number) => Promise<TonePartyPort>;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

type Parts = Readonly<ReturnType<typeof createParts>>;

/** The parts of call control. A feature folder declares the few that it needs instead of importing this type. */
export interface CallControlParts extends Parts {
  /** Receives the events of the SIP adapter. */
  readonly sip: SignallingListener;
  start(): void;
  stop(): void;
  /** Shifts stored wall-clock times after a clock step, so that durations do not change. */
  onClockSet(byMs: number): void;
  /**
   * Replaces the routing configuration. Queued callers keep their position and waiting time, even if their department
   * was removed.
   */
  setRouting(routing: RoutingConfig, dispatch: DispatchSettings): void;
}

export function composeCallControl(options: CallControlOptions): CallControlParts {
  const parts = createParts(options);
  subscribeToCallEvents(parts, options);
  const {
    acd,
    afterHours,
    blf,
    callbacks,
    calls,
    dialPlan,
    lines,
    load,
    recovery,
    registrar,
    seats,
    tests,
    trunks,
  } = parts;
  return {
    ...parts,
    sip: createSignallingListener(parts),
    start: () => {
      for (const part of [seats, load, lines, afterHours]) part.start();
    },
    stop: () => {
      for (const part of [seats, trunks, lines, afterHours, registrar, load, blf, acd]) part.stop();
    },
    onClockSet: (byMs) => {
      options.log.warn({ byMs }, 'the system clock was stepped');
      for (const part of [recovery, acd, seats, callbacks, tests, calls]) part.onClockSet(byMs);
    },
    setRouting: (routing, dispatch) => {
      dialPlan.setRouting(routing);
      acd.apply({ kind: 'settingsChanged', settings: dispatch });
    },
  };
}

/** Listeners run in the order in which they are added here, and that order is behaviour. Add new ones at the end. */
function subscribeToCallEvents(parts: Parts, { liveRecords, observer }: CallControlOptions): void {
  const { events, blf, callbacks, legs, queue, recovery, seats, triggers } = parts;

  // Publish ended calls too; otherwise the partner would treat the call as active until it is closed.
  events.on('stateChanged', ({ call }) => {
    liveRecords.put('call', call.callId, call);
  });
  events.on('stateChanged', ({ call }) => {
    recovery.publishAnswerState(call);
  });
  events.on('stateChanged', () => {
    blf.scheduleUpdate();
  });
  events.on('stateChanged', ({ call }) => {
    observer.onState(call);
  });

  events.on('answered', ({ call }) => {
    callbacks.onAnswered(call);
  });
  events.on('step', ({ call, step }) => {
    observer.onStep(call, step);
  });
  events.on('dtmf', ({ legId, digit }) => {
    const session = legs.findCall(legId);
    if (session !== undefined) triggers.onDtmf(session, legId, digit);
  });

  events.on('released', ({ call }) => {
    queue.leaveQueue(call.callId, 'elsewhere');
  });
  events.on('released', ({ call }) => {
    seats.callLeft(call.callId);
  });
  events.on('released', ({ call }) => {
    observer.onHandedOff(call.callId);
  });

  events.on('ended', () => {
    blf.scheduleUpdate();
  });
  events.on('ended', ({ call }) => {
    recovery.onCallEnded(call);
  });
  events.on('ended', ({ call }) => {
    liveRecords.remove('call', call.callId);
  });
  events.on('ended', ({ call }) => {
    legs.detachAll(call.callId);
  });
  events.on('ended', ({ call }) => {
    seats.callClosed(call.callId);
  });
  events.on('ended', ({ call }) => {
    queue.reportHandled(call);
  });
  events.on('ended', ({ call, reason, statistics }) => {
    observer.onClosed(call, reason, statistics);
  });
  events.on('ended', ({ call }) => {
    callbacks.callClosed(call);
  });
}

function createSignallingListener({
  blf,
  engine,
  inbound,
  legs,
  phones,
  recovery,
  refer,
}: Parts): SignallingListener {
  return {
    callIdFor: recovery.callIdFor.bind(recovery),
    onIncoming: (incoming) => {
      if (!recovery.interceptInvite(incoming)) inbound.route(incoming);
    },
    onLeg: legs.onLeg.bind(legs),
    onRenegotiation: legs.onRenegotiation.bind(legs),
    credentialsFor: legs.credentialsFor.bind(legs),
    onOfferAsked: sendRecvOffer,
    onReferral: refer.onReferral.bind(refer),
    onRegister: phones.onRegister.bind(phones),
    onSubscribe: phones.onSubscribe.bind(phones),
    onSubscribed: blf.add.bind(blf),
    onRefreshed: blf.refresh.bind(blf),
    onUnsubscribed: blf.remove.bind(blf),
    onEngine: engine.update.bind(engine),
  };
}

/** A part reaches one that is created later through a callback. No constructor may invoke such a callback. */
function createParts(options: CallControlOptions) {
  const { node, serviceAddresses, telephony, isStandby, isFenced, credentialsOf, nextCallId } = options;
  const { media, signalling, prompts, observer, liveRecords, clock, rng, log } = options;
  const hasPartner = options.partner !== undefined;
  const routing = (): RoutingConfig => dialPlan.routing;
  const now = () => localTimeOf(clock.wallMs());
  const sendToPartner: Partner['send'] = (message) => {
    partner.send(message);
  };
  const publishCallbackOver = (number: string): void => {
    partner.send({ kind: 'callbackOver', number });
  };

  // Calls

  const events = new CallEventEmitter(log);
  const calls: CallRegistry = new CallRegistry({
    createSession: (state) =>
      new CallSession(state, {
        media,
        signalling,
        services,
        prompts,
        ringFirstMs: telephony.ringFirstMs,
        clock,
        log,
      }),
    events,
    rng,
  });
  const newMediaCallId = calls.newMediaCallId.bind(calls);
  const legs: LegRouter = new LegRouter({
    calls,
    events,
    signalling,
    credentialsOf,
    onCallerGone: (call, event) => {
      callbackCalls.onCallerGone(call, event);
    },
    onLegFailed: (call, event) => {
      refer.forward(call, event);
    },
    onNoResponse: (leg) => {
      queue.reportNoResponse(leg);
    },
    onMediaRestored: (mediaCallIds) => void recovery.rekey(mediaCallIds),
    log,
  });

  // Queues, seats and routing

  const acd: Acd = new Acd({
    node,
    settings: options.dispatch,
    liveRecords: {
      put: (...record) => {
        liveRecords.put(...record);
      },
      remove: (kind, id) => {
        if (!recovery.isHandedOff(id)) liveRecords.remove(kind, id);
      },
    },
    onPublish: sendToPartner,
    onEffect: (effect) => {
      queue.onDispatch(effect);
    },
    clock,
    log,
  });
  const seats: SeatRegistry = new SeatRegistry({
    telephony,
    node,
    partner: options.partner?.id,
    isStandby,
    isPartnerUp: () => partner.isUp,
    isOurCall: (callId) => calls.sessions.has(callId),
    listener: {
      onPublish: sendToPartner,
      onSeats: (changed) => {
        acd.apply({ kind: 'seatsChanged', seats: changed });
        blf.scheduleUpdate();
      },
      onPersist: (seatId, kept) => {
        liveRecords.put('seat', seatId, kept);
      },
      onPinAttempts: (id, attempts) => {
        if (attempts === undefined) liveRecords.remove('pinAttempts', id);
        else liveRecords.put('pinAttempts', id, attempts);
      },
      onMirrored: () => {
        blf.scheduleUpdate();
      },
      onPhoneStateUncertain: legs.probeSeat.bind(legs),
      onDisposition: (callId, code) => {
        observer.onDisposition(callId, code);
      },
    },
    clock,
    log,
  });
  const peers = new Peers(telephony);
  const dialPlan: DialPlan = new DialPlan({
    telephony,
    routing: options.routing,
    findByExtension: seats.findByExtension.bind(seats),
    clock,
  });
  const destinations = new DestinationResolver({
    telephony,
    seats,
    credentialsOf,
    routing,
    addresses: serviceAddresses,
  });
  const afterHours = new AfterHours({
    routing,
    queue: () => acd.state,
    running: () => calls.sessions,
    now,
    clock,
  });

  // Trunks

  const registrar = new TrunkRegistrar({
    trunks: telephony.trunks,
    addresses: serviceAddresses,
    ports: options.ports,
    credentialsOf,
    signalling,
    clock,
    log,
    isIsolated: options.isIsolated,
    newCallId: () => `${Buffer.from(rng.bytes(12)).toString('hex')}@${node}`,
  });
  const trunks = new TrunkMonitor({ trunks: telephony.trunks, signalling, clock, log });
  const lines: TrunkCapacity = new TrunkCapacity({
    trunks: telephony.trunks,
    watch: trunks,
    clock,
    // A getter, because the setting can change at run time.
    get reserve() {
      return telephony.dispatch.reserve;
    },
    calls: () => calls.states,
    isPartnerUp: () => partner.isUp,
    onPublish: (lines) => {
      partner.send({ kind: 'lines', lines });
    },
  });
  const trunkSelector = new TrunkSelector({ telephony, lines, log });

  // Features

  const callbacks: CallbackService = new CallbackService({
    node,
    queue: acd,
    legs,
    media,
    signalling,
    findRoute: destinations.find.bind(destinations),
    nextCallId,
    newMediaCallId,
    mayCall: dialPlan.mayCallBack.bind(dialPlan),
    normalise: dialPlan.normalise.bind(dialPlan),
    closedUntil: dialPlan.closedUntil.bind(dialPlan),
    publishCallbackOver,
    open: (state) => {
      callbackCalls.dial(state);
    },
    onRingChanged: () => {
      blf.scheduleUpdate();
    },
    onRecord: (record) => {
      observer.onCallback(record);
    },
    clock,
    log,
  });
  const callbackCalls = new CallbackCalls({
    callbacks,
    calls,
    legs,
    acd,
    dialPlan,
    trunkSelector,
    publishCallbackOver,
    log,
  });
  const triggers: Triggers = new Triggers({
    callbacks,
    routing,
    mainDepartment: () => acd.state.settings.strandedTo,
    now,
    running: () => calls.sessions,
    isExpected: (callId) => recovery.isExpected(callId),
    takesEmergencies: (seatId) => seats.findSeat(seatId)?.takesEmergencies === true,
    observer,
    log,
  });
  const blf: BlfNotifier = new BlfNotifier({
    signalling,
    clock,
    // The target is an extension, or the phone's account name when it subscribes to its own MWI.
    findSeat: (user) => (seats.findByExtension(user) ?? peers.findSeat(user))?.id,
    calls: () => calls.states,
    ringingForCallbacks: () => callbacks.ringing,
    isBusyElsewhere: (seatId) => seats.isBusy(seatId),
    onRinging: (seatIds) => {
      partner.send({ kind: 'ringing', seatIds });
    },
    callbacksFor: (seatId) => callbackCalls.countWaiting(seats.findSeat(seatId)?.departments ?? []),
  });
  const tests: TestCalls = new TestCalls({
    telephony,
    routing,
    legs,
    media,
    signalling,
    openParty: options.openToneParty,
    localAddress: () => serviceAddresses.get(node),
    credentialsOf,
    nextCallId,
    newMediaCallId,
    sendToPartner,
    onUnknownCaller: (incoming, peer, isAnswered) => {
      inbound.routeAfterTestCall(incoming, peer, isAnswered);
    },
    clock,
    log,
  });

  // The partner, and the parts that send to it directly

  const partner: Partner = new Partner({
    link: options.partner?.link ?? NO_LINK,
    queue: acd,
    seats,
    tests,
    transfers: {
      give: (replaced) => transfers.give(replaced),
      onTaken: (legId) => {
        transfers.onTaken(legId);
      },
      onDetachedLeg: (leg) => {
        transfers.onDetachedLeg(leg);
      },
    },
    ownCalls: () => buildSyncMessages({ calls, admission, lines, blf, phones, tests }),
    onReplicas: options.onReplicas,
    onCommand: (seatId, command) => phones.executeLocally(seatId, command),
    onLines: lines.onPartner.bind(lines),
    onRinging: blf.onPartnerRinging.bind(blf),
    onPartnerQueueEntry: callbackCalls.onPartnerQueueEntry.bind(callbackCalls),
    onCallbackOver: callbackCalls.onPartnerCallbackOver.bind(callbackCalls),
    onCallersUnknown: () => {
      blf.onPartnerRinging([]);
      seats.setDialling('atPartner', []);
      recovery.onPartnerCallersUnknown();
    },
    onSynced: (callIds) => {
      recovery.onPartnerSynced(callIds);
    },
    clock,
    log,
  });
  const transfers: AttendedTransfers = new AttendedTransfers({
    signalling,
    partner,
    seats,
    findCall: legs.findCall.bind(legs),
    ownLeg: legs.attach.bind(legs),
    clock,
    log,
  });
  const queue: AcdBridge = new AcdBridge({
    node,
    telephony,
    acd,
    calls,
    dialPlan,
    triggers,
    prompts,
    seats,
    blf,
    trunkSelector,
    callbacks,
    partner,
    takeAdoptedEntry: (callId) => recovery.takeAdoptedEntry(callId),
    clock,
  });
  const phones: PhoneRequests = new PhoneRequests({
    peers,
    seats,
    blf,
    triggers,
    legs,
    partner,
    media,
    signalling,
    prompts,
    clock,
    rng,
    log,
  });

  // New, transferred and adopted calls

  const load = new OverloadControl(clock, () => media.readSlownessMs());
  const admission: Admission = new Admission({
    node,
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
  const inbound: InboundHandler = new InboundHandler({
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
  const refer: ReferHandler = new ReferHandler({
    calls,
    legs,
    seats,
    dialPlan,
    trunkSelector,
    transfers,
    limits: admission,
    applyPlan: inbound.applyPlan.bind(inbound),
  });
  const recovery: CallRecovery = new CallRecovery({
    node,
    serviceAddresses,
    calls,
    legs,
    acd,
    seats,
    callbacks,
    callbackCalls,
    transfers,
    inbound,
    partner,
    observer,
    liveRecords,
    media,
    signalling,
    nextCallId,
    clock,
    log,
  });
  const engine = new EngineStatus({
    onConnected: (isFirstTime) => {
      if (isFirstTime) trunks.start();
      blf.publishAll();
    },
    log,
  });

  const services: CallServices = {
    enqueue: queue.enqueue.bind(queue),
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
    seatBusy: seats.callBegan.bind(seats),
    seatFree: seats.callEnded.bind(seats),
    ownLeg: legs.attach.bind(legs),
    partyLost: legs.endLostLeg.bind(legs),
    hasPartnerForCalls: admission.hasPartnerForCalls.bind(admission),
    newMediaCallId,
  };

  return {
    events: events as CallEvents,
    acd,
    admission,
    afterHours,
    blf,
    callbackCalls,
    callbacks,
    calls,
    dialPlan,
    engine,
    hasPartner,
    inbound,
    legs,
    lines,
    load,
    partner,
    phones,
    queue,
    recovery,
    refer,
    registrar,
    seats,
    tests,
    transfers,
    triggers,
    trunks,
  };
}
