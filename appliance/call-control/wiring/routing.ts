/** Wires the seats, the queues, the dial plan and the trunks. */
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { AcdBridge } from '../acd/acd-bridge.js';
import { Acd } from '../acd/acd.js';
import { AfterHours } from '../acd/after-hours.js';
import { AgentEligibility } from '../agents/agent-eligibility.js';
import { SeatRegistry } from '../agents/seat-registry.js';
import { Peers } from '../inbound/caller-identification.js';
import { DestinationResolver } from '../routing/destination-resolver.js';
import { DialPlan } from '../routing/dial-plan.js';
import { localTimeOf } from '../routing/local-time.js';
import { TrunkCapacity } from '../trunks/trunk-capacity.js';
import { TrunkMonitor } from '../trunks/trunk-monitor.js';
import { TrunkRegistrar } from '../trunks/trunk-registration.js';
import { TrunkSelector } from '../trunks/trunk-selector.js';
import type { CallControlOptions, Parts, Later } from './parts.js';

/** Creates the ACD and the seats that it dispatches. */
export function wireSeats(
  options: CallControlOptions,
  parts: Pick<Parts, 'calls' | 'legs'>,
  later: Later,
): Pick<Parts, 'acd' | 'eligibility' | 'seats'> {
  const { calls, legs } = parts;
  const { node, telephony, observer, liveRecords, clock, log } = options;
  const acd = new Acd({
    node,
    settings: options.dispatch,
    liveRecords: {
      put: (...record) => {
        liveRecords.put(...record);
      },
      remove: (kind, id) => {
        if (!later().recovery.isHandedOff(id)) liveRecords.remove(kind, id);
      },
    },
    onPublish: (message) => {
      later().partner.send(message);
      if (message.kind === 'entry') later().emergencyClosing.onQueueEntry(message.entry);
    },
    onEffect: (effect) => {
      later().queue.onDispatch(effect);
    },
    clock,
    log,
  });
  const eligibility = new AgentEligibility({
    routing: () => later().dialPlan.routing,
    onChange: () => {
      later().seats.reportAll();
    },
    clock,
    log,
  });
  const seats = new SeatRegistry({
    telephony,
    node,
    partner: options.partner?.id,
    isPartnerUp: () => later().partner.isUp,
    isOurCall: (callId) => calls.sessions.has(callId),
    listener: {
      onPublish: (message) => {
        later().partner.send(message);
      },
      onSeats: (changed) => {
        acd.apply({ kind: 'seatsChanged', seats: changed.map((seat) => eligibility.restrict(seat)) });
        later().blf.scheduleUpdate();
      },
      onRemoved: (seatId) => {
        acd.apply({ kind: 'seatRemoved', seatId });
        liveRecords.remove('seat', seatId);
      },
      onPersist: (seatId, kept) => {
        liveRecords.put('seat', seatId, kept);
      },
      onPinAttempts: (id, attempts) => {
        if (attempts === undefined) liveRecords.remove('pinAttempts', id);
        else liveRecords.put('pinAttempts', id, attempts);
      },
      onLogin: (login) => {
        // A login on standby is separate from the agent's login at the primary site.
        if (!options.isStandby()) options.onLogin(login);
      },
      onStateEnded: (record) => {
        if (!options.isStandby()) options.onAgentState(record);
      },
      onMirrored: () => {
        later().blf.scheduleUpdate();
      },
      onPhoneStateUncertain: legs.probeSeat.bind(legs),
      onDisposition: (callId, code) => {
        observer.onDisposition(callId, code);
      },
    },
    clock,
    log,
  });
  return { acd, eligibility, seats };
}

/** Creates the parts that decide where a call goes. */
export function wireRouting(
  options: CallControlOptions,
  parts: Pick<Parts, 'calls' | 'acd' | 'seats'>,
  later: Later,
): Pick<Parts, 'peers' | 'dialPlan' | 'destinations' | 'afterHours'> {
  const { calls, acd, seats } = parts;
  const { serviceAddresses, telephony, credentialsOf, clock } = options;
  const peers = new Peers(telephony);
  const dialPlan = new DialPlan({
    telephony,
    routing: options.routing,
    findByExtension: seats.findByExtension.bind(seats),
    clock,
  });
  const destinations = new DestinationResolver({
    telephony,
    seats,
    credentialsOf,
    routing: () => dialPlan.routing,
    addresses: serviceAddresses,
    findServiceRoute: (...from) => later().registrar.findServiceRoute(...from),
    findTieRoute: (...tie) => later().ties.findRoute(...tie),
  });
  const afterHours = new AfterHours({
    routing: () => dialPlan.routing,
    queue: () => acd.state,
    running: () => calls.sessions,
    now: () => localTimeOf(clock.wallMs()),
    clock,
  });
  return { peers, dialPlan, destinations, afterHours };
}

/** Connects the calls to the ACD. */
export function wireQueue(
  options: CallControlOptions,
  parts: Pick<
    Parts,
    | 'calls'
    | 'acd'
    | 'seats'
    | 'dialPlan'
    | 'externalLines'
    | 'ownCalls'
    | 'callbacks'
    | 'triggers'
    | 'blf'
    | 'partner'
  >,
  later: Later,
): Pick<Parts, 'queue'> {
  const { calls, acd, seats, dialPlan, externalLines, callbacks, triggers, blf, partner } = parts;
  const { node, telephony, prompts, clock } = options;
  const queue = new AcdBridge({
    node,
    telephony,
    acd,
    calls,
    dialPlan,
    triggers,
    prompts,
    seats,
    blf,
    externalLines,
    copies: parts.ownCalls.copies,
    callbacks,
    partner,
    takeAdoptedEntry: (callId) => later().recovery.takeAdoptedEntry(callId),
    clock,
  });
  return { queue };
}

/** Returns the trunks with which this node may register. */
export function registeredTrunksOf({ telephony, isDrSite }: CallControlOptions): readonly TelephonyTrunk[] {
  return telephony.trunks.filter(({ drWay }) => !isDrSite || drWay === 'registers');
}

/** Creates the parts that register, monitor and select trunks. */
export function wireTrunks(
  options: CallControlOptions,
  parts: Pick<Parts, 'calls'>,
  later: Later,
): Pick<Parts, 'registrar' | 'trunks' | 'lines' | 'trunkSelector'> {
  const { calls } = parts;
  const { node, serviceAddresses, telephony, credentialsOf, signalling, clock, rng, log } = options;
  const registrar = new TrunkRegistrar({
    trunks: registeredTrunksOf(options),
    addresses: serviceAddresses,
    isDrSite: options.isDrSite,
    ports: options.ports,
    credentialsOf,
    signalling,
    clock,
    log,
    isIsolated: options.isIsolated,
    isStandby: options.isStandby,
    newCallId: () => `${Buffer.from(rng.bytes(12)).toString('hex')}@${node}`,
    onServiceRoute: (route) => {
      later().partner.send({ kind: 'serviceRoute', ...route });
    },
    onRouteChanged: options.onServiceRouteChanged,
  });
  const trunks = new TrunkMonitor({
    trunks: telephony.trunks,
    signalling,
    findServiceRoute: (trunkId) => registrar.findServiceRoute(trunkId),
    isStandby: options.isStandby,
    hasAddress: () => later().seats.nodes.some((id) => later().seats.isHolder(id)),
    clock,
    log,
  });
  const lines = new TrunkCapacity({
    watch: trunks,
    clock,
    // Getters, because both can change at run time.
    get trunks() {
      return telephony.trunks;
    },
    get reserve() {
      return telephony.dispatch.reserve;
    },
    calls: () => calls.states,
    ringing: () => later().outboundRings.trunkIds,
    isPartnerUp: () => later().partner.isUp,
    onPublish: (lines) => {
      later().partner.send({ kind: 'lines', lines });
    },
  });
  const trunkSelector = new TrunkSelector({ telephony, lines, log });
  return { registrar, trunks, lines, trunkSelector };
}
