/** Wires the parts that keep a caller from being left alone. */
import { makeTieKey } from '#firmware-config/secrets/telephony-secrets.js';
import { CallbackHandOver } from '../emergency/callback-hand-over.js';
import { DutyMobileTest } from '../emergency/duty-mobile-test.js';
import { EmergencyClosing } from '../emergency/emergency-closing.js';
import { EmergencyFeed } from '../emergency/emergency-feed.js';
import { EmergencySupervisor } from '../emergency/emergency-supervisor.js';
import { PhoneWatch } from '../emergency/phone-watch.js';
import { TieTrunks } from '../emergency/tie-trunks.js';
import type { CallControlOptions, Parts } from './parts.js';

export function wireEmergencyFeed(
  { telephony, onEmergency, clock }: CallControlOptions,
  { acd, dialPlan, events, seats }: Pick<Parts, 'acd' | 'dialPlan' | 'events' | 'seats'>,
): Pick<Parts, 'emergencyFeed'> {
  const emergencyFeed = new EmergencyFeed({
    events,
    acd,
    normalise: dialPlan.normalise.bind(dialPlan),
    findExtension: (seatId) => telephony.seats.find(({ id }) => id === seatId)?.extension,
    findAgentId: (seatId) => seats.agentOf(seatId),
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
    key: makeTieKey(options.telephony),
    acd,
    seats,
    calls,
    legs,
    callbacks,
    isOutOfService,
    callbackCalls,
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
  { node, telephony, nextCallId, media, signalling, prompts, clock, log }: CallControlOptions,
  parts: Pick<
    Parts,
    | 'acd'
    | 'callbackCalls'
    | 'callbacks'
    | 'calls'
    | 'destinations'
    | 'emergencyFeed'
    | 'events'
    | 'legs'
    | 'recovery'
    | 'seats'
    | 'triggers'
    | 'trunkSelector'
  >,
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
      isExpected,
      clock,
    }),
    dutyMobileTest: new DutyMobileTest({
      node,
      telephony,
      calls,
      legs,
      destinations,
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
