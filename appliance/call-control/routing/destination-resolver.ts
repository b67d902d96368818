/** Resolves a seat or an external number to its contacts, caller ID, ring timeout and media profile. */
import { EMERGENCY_ALERT_INFO } from '#cluster/base/emergency-ring.js';
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import type { Telephony, TelephonyTrunk, TelephonySeat } from '#cluster/schema/telephony.js';
import { planInvite } from '#firmware-config/derive/trunk-requests.js';
import { hasShortNumber } from '#firmware-config/derive/digit-rules.js';
import type { CallState, Leg, Party, Target } from '../calls/model/call-types.js';
import { findEmergencyLeg } from '../calls/model/call-attendance.js';
import { connectedParty, isUrgent, shownNumber } from '../calls/model/shown-number.js';
import { findTieNodeId } from '../calls/model/tie-trunk.js';
import type { Credentials, Identity } from '../ports/signalling-port.js';
import { isPublicEmergencyNumber } from './model/plan-route.js';
import type { RoutingConfig } from './model/routing-types.js';
import type { Route } from '../calls/call-session.js';

/** Service addresses, keyed by home node ID. */
export type ServiceAddresses = ReadonlyMap<string, string>;

/** Ring timeout for a directly dialled seat. The ACD applies its own timeout to queue calls. */
const SEAT_RING_MS = 60_000;
/** The queue must get the caller of a direct number before the carrier gives up, usually after 60 s. */
const DIRECT_RING_MS = 25_000;
/** Long, because emergencies ring until answered. */
const QUEUE_RING_MS = 600_000;
const TRUNK_RING_MS = 60_000;
/** A public emergency number after an area code or a PBX's prefix, such as 010120 or 9120. */
const PREFIXED_PUBLIC_NUMBER = /^\+?\d{1,5}(110|119|120|999)$/;

/** Short labels that a desk phone displays before the department name. */
const DISPLAY_LABELS = {
  zh: {
    emergency: '急',
    withheld: '号码隐藏',
    requested: '回电',
    lost: '断线回电',
    abandoned: '未接回电',
    diverted: '转自',
  },
  en: {
    emergency: 'EMERGENCY',
    withheld: 'number withheld',
    requested: 'call back',
    lost: 'cut off, call back',
    abandoned: 'hung up, call back',
    diverted: 'via',
  },
} as const;

export interface DestinationResolverOptions {
  readonly telephony: Telephony;
  readonly routing: () => Pick<RoutingConfig, 'numberPlan' | 'departments' | 'outbound'>;
  readonly seats: {
    findSeat(seatId: string): TelephonySeat | undefined;
    devicesOf(seatId: string): Route['devices'];
    agentOf(seatId: string): string | undefined;
    isBusy(seatId: string, leftCallId?: string): boolean;
  };
  readonly addresses: ServiceAddresses;
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  readonly findServiceRoute: (trunkId: string, homeNodeId: string) => string | undefined;
  /** Resolves the tie trunk to another node. */
  readonly findTieRoute: (nodeId: string, call: CallState) => Route | undefined;
}

export class DestinationResolver {
  readonly #options: DestinationResolverOptions;

  constructor(options: DestinationResolverOptions) {
    this.#options = options;
  }

  /** Resolves a target; returns undefined if it is currently unreachable. */
  find(target: Target, state: CallState): Route | undefined {
    if (target.kind === 'seat') return this.#findSeat(target.seatId, state);
    const nodeId = findTieNodeId(target);
    if (nodeId !== undefined) return this.#options.findTieRoute(nodeId, state);
    const route = this.#findTrunk(target, state.homeNodeId, state.caller.party, this.#departmentsOf(state));
    // An agent who dials, as in a callback, hears what answers. An emergency caller must not be left with a mailbox.
    const isForCaller = findEmergencyLeg(state) === state.caller;
    if (route === undefined || !isForCaller) return route;
    const { number, trunkIds } = this.#options.telephony.emergencyExternal;
    const isRetried = target.number === number && trunkIds.length > 1 && state.queuePosition !== undefined;
    return {
      ...route,
      ...(isRetried && { isRetried }),
      ...(!this.#isPublicService(target) && { needsAcceptance: true }),
    };
  }

  #isPublicService({ trunkIds, number, redirect }: Extract<Target, { kind: 'trunk' }>): boolean {
    const { trunks, emergencyExternal } = this.#options.telephony;
    if (redirect !== undefined && isPublicEmergencyNumber(redirect.number)) return true;
    const trunk = trunks.find(({ id }) => id === trunkIds[0]);
    const isExternal = number === emergencyExternal.number;
    if (isExternal && emergencyExternal.isPublicService === true) return true;
    const dialled = isExternal ? (trunk?.emergencyExternalNumber ?? number) : number;
    if (!isExternal && isPbxExtension(trunk, dialled)) return false;
    if (trunk !== undefined && hasShortNumber(trunk, dialled)) return false;
    return isPublicEmergencyNumber(dialled) || PREFIXED_PUBLIC_NUMBER.test(dialled);
  }

  /** Resolves the callee of an automated call, who sees the hospital's caller ID. */
  findAutomated(
    { trunkId, number, homeNodeId }: Readonly<Record<'trunkId' | 'number' | 'homeNodeId', string>>,
    departmentId?: string,
  ): Route | undefined {
    return this.#findTrunk({ kind: 'trunk', trunkIds: [trunkId], number }, homeNodeId, undefined, [
      departmentId,
    ]);
  }

  /** Describes a party for the phone that is connected to it. */
  identityOf(leg: Leg, state: CallState): Identity {
    const [language = 'zh'] = this.#options.telephony.prompts.languageOrder;
    const party = connectedParty(leg);
    const isWithheld = party.kind === 'trunk' && party.number === '';
    return {
      number: this.#numberOf(leg, state),
      name: isWithheld ? DISPLAY_LABELS[language].withheld : undefined,
    };
  }

  #findSeat(seatId: string, state: CallState): Route | undefined {
    const { seats, addresses } = this.#options;
    const seat = seats.findSeat(seatId);
    const devices = seats.devicesOf(seatId);
    if (seat === undefined || devices.length === 0) return undefined;
    if (isRecall(state) && (seats.agentOf(seatId) === undefined || seats.isBusy(seatId, state.callId)))
      return undefined;
    // An outside caller who has a queue to go to does not disturb a conversation.
    const hasFallback = state.fallback !== undefined && state.caller.party.kind === 'trunk';
    if (hasFallback && seats.isBusy(seatId)) return undefined;
    const dialledRingMs = hasFallback && !state.caller.isAnswered ? DIRECT_RING_MS : SEAT_RING_MS;
    return {
      devices,
      from: { number: this.#numberOf(state.caller, state), name: this.#displayNameOf(state) },
      headers: isUrgent(state) ? { 'Alert-Info': EMERGENCY_ALERT_INFO } : {},
      localAddress: addresses.get(state.homeNodeId),
      credentials: undefined,
      ringMs: state.queuePosition === undefined ? dialledRingMs : QUEUE_RING_MS,
      media: seat.media,
    };
  }

  #findTrunk(
    { trunkIds, number, written, redirect }: Extract<Target, { kind: 'trunk' }>,
    homeNodeId: string,
    caller: Party | undefined,
    departmentIds: readonly (string | undefined)[],
  ): Route | undefined {
    const { telephony, routing, addresses, credentialsOf, findServiceRoute } = this.#options;
    const trunk = telephony.trunks.find(({ id }) => id === trunkIds[0]);
    if (trunk === undefined) return undefined;
    const isEmergency = number === telephony.emergencyExternal.number;
    const dialled = redirect?.number ?? (isEmergency ? (trunk.emergencyExternalNumber ?? number) : number);
    const { numberPlan } = routing();
    const isToWard = isPbxExtension(trunk, dialled);
    const shown = this.#findPresented(caller, isToWard);
    // A carrier accepts only the hospital's number as the asserted identity, but a PBX shows that identity on its phones.
    const onWard = isToWard ? normaliseNumber(shown ?? trunk.callerId, numberPlan) : undefined;
    const isOrdinary = !isToWard && !isEmergency && !isPublicEmergencyNumber(dialled);
    const call = {
      number: dialled,
      written,
      server: redirect,
      serviceRoute: findServiceRoute(trunk.id, homeNodeId),
      forwardedFrom: onWard === undefined ? shown : undefined,
      departmentId: departmentIds.find(
        (id) => isOrdinary && trunk.departmentCallerIds?.some((one) => one.departmentId === id) === true,
      ),
    };
    return {
      ...planInvite({ ...trunk, callerId: onWard ?? trunk.callerId }, call, routing()),
      localAddress: addresses.get(homeNodeId),
      credentials: credentialsOf(trunk.id),
      ringMs: TRUNK_RING_MS,
      hasBackup: trunkIds.length > 1,
      media: trunk.media,
    };
  }

  /**
   * Returns the departments whose number a call may present, best first. An emergency has none: it presents the trunk's
   * own number, which is the one that the test calls prove.
   */
  #departmentsOf(state: CallState): readonly (string | undefined)[] {
    const { telephony, seats } = this.#options;
    const { departmentId, callback, caller } = state;
    if (isUrgent(state)) return [];
    const ofCall = callback?.queuePosition.departmentId ?? departmentId;
    if (ofCall !== undefined || caller.party.kind !== 'seat') return [ofCall];
    const { seatId } = caller.party;
    const agentId = seats.agentOf(seatId);
    const agent = telephony.agents.find(({ id }) => id === agentId);
    return [...(agent?.departments ?? []), ...(seats.findSeat(seatId)?.departments ?? [])];
  }

  /**
   * Returns the caller's number for a call over a trunk, which is empty if it is withheld. Only a ward sees an extension.
   * @returns Undefined if the hospital's caller ID is presented instead.
   */
  #findPresented(caller: Party | undefined, isToWard: boolean): string | undefined {
    const { telephony, seats } = this.#options;
    if (caller === undefined) return undefined;
    if (caller.kind === 'seat') return isToWard ? seats.findSeat(caller.seatId)?.extension : undefined;
    const origin = telephony.trunks.find(({ id }) => id === caller.trunkId);
    const number = normaliseNumber(caller.number, this.#options.routing().numberPlan) ?? '';
    return !isToWard && isPbxExtension(origin, number) ? undefined : caller.number;
  }

  /** Builds the display name that describes the call on the ringing phone; undefined for a direct internal call. */
  #displayNameOf(state: CallState): string | undefined {
    const { departmentId, callback, caller, divertedFrom = '' } = state;
    const { telephony, routing } = this.#options;
    const [language = 'zh'] = telephony.prompts.languageOrder;
    const words = DISPLAY_LABELS[language];
    const department = routing().departments.find(({ id }) => id === departmentId);
    const labels = [
      ...(isUrgent(state) ? [words.emergency] : []),
      // Show this even when an emergency reveals the number, so that the agent knows not to disclose it.
      ...(caller.party.kind === 'trunk' && caller.party.number === '' ? [words.withheld] : []),
      ...(callback === undefined ? [] : [words[callback.reason]]),
      ...(department === undefined ? [] : [department.names[language]]),
      ...(divertedFrom === '' ? [] : [words.diverted, divertedFrom]),
    ];
    return labels.length === 0 ? undefined : labels.join(' ');
  }

  #numberOf(leg: Leg, state: CallState): string {
    const party = connectedParty(leg);
    if (party.kind === 'trunk') return shownNumber(party, state);
    return this.#options.seats.findSeat(party.seatId)?.extension ?? '';
  }
}

/** @param number A normalised number, which has no plus sign if it is short. */
function isPbxExtension(trunk: TelephonyTrunk | undefined, number: string): boolean {
  return trunk?.isPbx === true && !number.startsWith('+') && !isPublicEmergencyNumber(number);
}

/**
 * Whether this is the recall of a failed transfer. The transferor is rung once more unless logged out or in another
 * call, in which case the patient is re-enqueued. That applies only to calls that came from a queue.
 */
function isRecall({ caller, departmentId, answeredWallMs, queuePosition, transfer }: CallState): boolean {
  const isPatient = caller.party.kind === 'trunk' && departmentId !== undefined;
  return isPatient && answeredWallMs !== undefined && queuePosition === undefined && transfer === undefined;
}
