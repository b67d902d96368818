/** How a seat or a number outside is reached: contacts, who is shown as calling, how long it rings, which media. */
import { normaliseNumber, type NumberPlan } from '../../../cluster/base/telephone-number.js';
import { writeNumber } from '../../../firmware-config/derive/dialled-forms.js';
import type { Telephony, TelephonyTrunk, TelephonySeat } from '../../../firmware-config/schema/telephony.js';
import { trunkUri } from '../../../firmware-config/derive/trunk-uri.js';
import type { CallState, Target } from '../calls/model/call-types.js';
import { isUrgent, shownNumber } from '../calls/model/shown-number.js';
import type { Credentials } from '../ports/signalling-port.js';
import type { RoutingDocument } from './model/routing-types.js';
import type { Route } from '../calls/call-session.js';

/** Service addresses by their homes. */
export type ServiceAddresses = ReadonlyMap<string, string>;

/** Of a seat that somebody dials; the queue has its own time, and ends it itself. */
const SEAT_RING_MS = 60_000;
/** Emergencies ring until somebody answers. */
const QUEUE_RING_MS = 600_000;
const TRUNK_RING_MS = 60_000;

/** What a desk phone shows before the department, in a few characters. */
const WORDS = {
  zh: { emergency: '急', withheld: '号码隐藏', asked: '回电', lost: '断线回电' },
  en: { emergency: 'EMERGENCY', withheld: 'number withheld', asked: 'call back', lost: 'cut off, call back' },
} as const;

export interface RouteFinderOptions {
  readonly telephony: Telephony;
  readonly routing: () => Pick<RoutingDocument, 'numberPlan' | 'departments'>;
  readonly seats: {
    findSeat(seatId: string): TelephonySeat | undefined;
    devicesOf(seatId: string): Route['devices'];
    callTakerOf(seatId: string): string | undefined;
    isBusy(seatId: string): boolean;
  };
  readonly addresses: ServiceAddresses;
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
}

export class RouteFinder {
  readonly #options: RouteFinderOptions;

  constructor(options: RouteFinderOptions) {
    this.#options = options;
  }

  /** @returns undefined when nobody can be reached there now */
  find(target: Target, state: CallState): Route | undefined {
    return target.kind === 'seat' ? this.#findSeat(target.seatId, state) : this.#findTrunk(target, state);
  }

  #findSeat(seatId: string, state: CallState): Route | undefined {
    const { seats, addresses } = this.#options;
    const seat = seats.findSeat(seatId);
    const devices = seats.devicesOf(seatId);
    if (seat === undefined || devices.length === 0) return undefined;
    if (isRecall(state) && (seats.callTakerOf(seatId) === undefined || seats.isBusy(seatId)))
      return undefined;
    return {
      devices,
      from: { number: this.#numberOf(state), name: this.#whyOf(state) },
      headers: {},
      localAddress: addresses.get(state.home),
      credentials: undefined,
      ringMs: state.place === undefined ? SEAT_RING_MS : QUEUE_RING_MS,
      media: seat.media,
    };
  }

  #findTrunk(
    { trunkIds, number }: Extract<Target, { kind: 'trunk' }>,
    { caller, home }: CallState,
  ): Route | undefined {
    const { telephony, routing, addresses, credentialsOf } = this.#options;
    const trunk = telephony.trunks.find(({ id }) => id === trunkIds[0]);
    if (trunk === undefined) return undefined;
    const isEmergency = number === telephony.emergencyOutside.number;
    const dialled = isEmergency ? (trunk.emergencyOutsideNumber ?? number) : number;
    // A caller who is sent on is shown as himself, or not at all; a seat as the house.
    const shown = caller.party.kind === 'trunk' ? caller.party.number : trunk.callerId;
    return {
      ...wayOver(trunk, dialled, shown, routing().numberPlan),
      localAddress: addresses.get(home),
      credentials: credentialsOf(trunk.id),
      ringMs: TRUNK_RING_MS,
      hasBackup: trunkIds.length > 1,
      media: trunk.media,
    };
  }

  /** What the call is about, on the display of the phone that rings; undefined for a colleague's. */
  #whyOf(state: CallState): string | undefined {
    const { departmentId, callback, caller } = state;
    const { telephony, routing } = this.#options;
    const [language = 'zh'] = telephony.prompts.languageOrder;
    const words = WORDS[language];
    const department = routing().departments.find(({ id }) => id === departmentId);
    const said = [
      ...(isUrgent(state) ? [words.emergency] : []),
      // Also where the number is shown: whoever sees it has to know that it is not to be told.
      ...(caller.party.kind === 'trunk' && caller.party.number === '' ? [words.withheld] : []),
      ...(callback === undefined ? [] : [words[callback.reason]]),
      ...(department === undefined ? [] : [department.names[language]]),
    ];
    return said.length === 0 ? undefined : said.join(' ');
  }

  #numberOf(state: CallState): string {
    const { party } = state.caller;
    if (party.kind === 'trunk') return shownNumber(party, state);
    return this.#options.seats.findSeat(party.seatId)?.extension ?? '';
  }
}

/**
 * Nobody has taken a patient who was sent on: whoever sent him is rung once more, unless he has left or talks to somebody else
 * by now. Then the patient waits for a colleague; somebody who came from no queue could not.
 */
function isRecall({ caller, departmentId, answeredWallMs, place, transfer }: CallState): boolean {
  const isPatient = caller.party.kind === 'trunk' && departmentId !== undefined;
  return isPatient && answeredWallMs !== undefined && place === undefined && transfer === undefined;
}

/** @param caller whom the called shall see; what is no number is withheld */
export function wayOver(
  trunk: TelephonyTrunk,
  number: string,
  caller: string,
  plan: NumberPlan,
): Pick<Route, 'devices' | 'from' | 'headers'> {
  const { callerId, numberFormat } = trunk;
  const write = (one: string): string => writeNumber(one, plan, numberFormat);
  const shown = normaliseNumber(caller, plan);
  return {
    devices: [[trunkUri(trunk, write(number))]],
    from: { number: shown === undefined ? 'anonymous' : write(shown), name: undefined },
    headers: {
      'P-Asserted-Identity': `<sip:${write(callerId)}@localhost>`,
      // Or the carrier shows the house in place of nobody (RFC 3325 9.3).
      ...(shown === undefined ? { Privacy: 'id' } : {}),
    },
  };
}
