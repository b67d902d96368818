/** Wires the parts that keep a caller from being left alone. */
import { makeTieKey } from '#firmware-config/secrets/telephony-secrets.js';
import { CallbackHandOver } from '../emergency/callback-hand-over.js';
import { DutyMobileTest } from '../emergency/duty-mobile-test.js';
import { EmergencyClosing } from '../emergency/emergency-closing.js';
import { EmergencyFeed } from '../emergency/emergency-feed.js';
import { EmergencySupervisor } from '../emergency/emergency-supervisor.js';
import { ExternalLines } from '../emergency/external-lines.js';
import { OwnCalls } from '../emergency/own-calls.js';
import { OwnLegList } from '../emergency/own-leg-list.js';
import { PhoneWatch } from '../emergency/phone-watch.js';
import { TieTrunks } from '../emergency/tie-trunks.js';
import type { CallControlOptions, Later, Parts } from './parts.js';

/** Wires the limits on the calls that Wardline makes, and the recognition of those that come back. */
export function wireOwnCalls(
  { telephony, signalling, clock, log }: CallControlOptions,
  parts: Pick<Parts, 'acd' | 'calls' | 'dialPlan' | 'events' | 'legs' | 'trunkSelector'>,
  later: Later,
): Pick<Parts, 'externalLines' | 'ownCalls' | 'ownLegs'> {
  const { acd, calls, dialPlan, events, legs, trunkSelector } = parts;
  const normalise = dialPlan.normalise.bind(dialPlan);
  const ownLegs = new OwnLegList({
    telephony,
    events,
    normalise,
    onPublish: (list) => {
      later().partner.send({ kind: 'ownLegs', legs: list });
    },
    onChange: () => {
      later().ownCalls.onLegsChanged();
      later().externalLines.reviewSoon();
    },
    clock,
  });
  const ownCalls = new OwnCalls({
    telephony,
    events,
    calls,
    legs,
    ownLegs,
    normalise,
    tellPartner: (news) => {
      later().partner.send({ kind: 'ownCallNews', news });
    },
    onReal: (call) => {
      later().emergencyFeed.list(call);
    },
    onUndecided: (call, doubtId) => {
      later().emergencyFeed.listPossibleCopy(call, doubtId);
    },
    signalling,
    clock,
    log,
  });
  const externalLines = new ExternalLines({ telephony, acd, calls, ownLegs, ownCalls, trunkSelector, clock });
  return { externalLines, ownCalls, ownLegs };
}

export function wireEmergencyFeed(
  { telephony, onEmergency, clock }: CallControlOptions,
  {
    acd,
    dialPlan,
    events,
    ownCalls,
    seats,
  }: Pick<Parts, 'acd' | 'dialPlan' | 'events' | 'ownCalls' | 'seats'>,
): Pick<Parts, 'emergencyFeed'> {
  const emergencyFeed = new EmergencyFeed({
    events,
    acd,
    normalise: dialPlan.normalise.bind(dialPlan),
    findExtension: (seatId) => telephony.seats.find(({ id }) => id === seatId)?.extension,
    findAgentId: (seatId) => seats.agentOf(seatId),
    copies: ownCalls.copies,
    report: onEmergency,
    clock,
  });
  return { emergencyFeed };
}

export function wireEmergencies(
  options: CallControlOptions,
  parts: Pick<
    Parts,
    | 'acd'
    | 'callbackCalls'
    | 'callbacks'
    | 'calls'
    | 'dialPlan'
    | 'emergencyClosing'
    | 'events'
    | 'legs'
    | 'partner'
    | 'recovery'
    | 'seats'
  >,
): Pick<Parts, 'ties' | 'callbackHandOver' | 'emergencies' | 'phoneWatch'> {
  const { acd, callbackCalls, callbacks, calls, dialPlan, events, legs, partner, recovery, seats } = parts;
  const { node, serviceAddresses, nodeEndpoints, isFenced, isStandby, media, signalling, clock, log } =
    options;
  const isExpected = recovery.isExpected.bind(recovery);
  const isOutOfService = (): boolean => isFenced() || isStandby();
  const ties = new TieTrunks({
    node,
    serviceAddresses,
    nodeEndpoints,
    get key() {
      return makeTieKey(options.telephony);
    },
    acd,
    seats,
    calls,
    legs,
    callbacks,
    isOutOfService,
    callbackCalls,
    onOutcome: (callId, outcome) => parts.emergencyClosing.onOutcomeFromOtherNode(callId, outcome),
    signalling,
    clock,
    log,
  });
  const emergencies = new EmergencySupervisor({
    events,
    calls,
    acd,
    dialPlan,
    ties,
    legs,
    isFenced,
    isExpected,
    clock,
    log,
  });
  const phoneWatch = new PhoneWatch({
    events,
    calls,
    legs,
    seats,
    isPartnerUp: () => partner.isUp,
    isExpected,
    media,
    signalling,
    clock,
    log,
  });
  const callbackHandOver = new CallbackHandOver({ isOutOfService, acd, callbacks, ties, clock });
  return { ties, callbackHandOver, emergencies, phoneWatch };
}

/** Wires the ways in which an emergency ends, and the test of the external number. */
export function wireEmergencyOutcomes(
  { node, telephony, onAudit, nextCallId, media, signalling, prompts, clock, log }: CallControlOptions,
  parts: Pick<
    Parts,
    | 'acd'
    | 'callbackCalls'
    | 'callbacks'
    | 'calls'
    | 'destinations'
    | 'emergencyFeed'
    | 'events'
    | 'externalLines'
    | 'legs'
    | 'ownCalls'
    | 'ownLegs'
    | 'recovery'
    | 'seats'
    | 'triggers'
    | 'trunkSelector'
  >,
  later: Later,
): Pick<Parts, 'emergencyClosing' | 'dutyMobileTest'> {
  const { acd, callbackCalls, callbacks, calls, destinations, events, legs, recovery, trunkSelector } = parts;
  // This follows the listeners that request callbacks for particular causes, and covers all other causes.
  events.on('ended', ({ call }) => {
    callbackCalls.onEnded(call);
  });
  const isExpected = recovery.isExpected.bind(recovery);
  return {
    emergencyClosing: new EmergencyClosing({
      telephony,
      events,
      calls,
      acd,
      callbacks,
      seats: parts.seats,
      triggers: parts.triggers,
      feed: parts.emergencyFeed,
      tellOrigin: (origin, outcome) => void later().ties.sendOutcome(origin, outcome),
      onAudit,
      isExpected,
      clock,
    }),
    dutyMobileTest: new DutyMobileTest({
      node,
      telephony,
      calls,
      legs,
      destinations,
      externalLines: parts.externalLines,
      ownCalls: parts.ownCalls,
      ownLegs: parts.ownLegs,
      trunkSelector,
      nextCallId,
      media,
      signalling,
      prompts,
      clock,
      log,
    }),
  };
}
