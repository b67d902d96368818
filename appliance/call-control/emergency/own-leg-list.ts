/**
 * A leg that one node dials can come back to either node, and both nodes share the lines of the external emergency number. Each node
 * therefore derives its own legs from its calls and publishes them, and this list holds those of both (ADR 159). A number that an
 * agent has dialled is not among them.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { CallEvents } from '../calls/call-events.js';
import { guestLegsOf } from '../calls/model/call-guests.js';
import type { CallState, Target } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { findTieNodeId } from '../calls/model/tie-trunk.js';
import { CARRIER_MS, type OwnLeg } from './model/own-legs.js';

export interface OwnLegListOptions {
  readonly telephony: Pick<Telephony, 'emergencyExternal' | 'trunks'>;
  readonly events: CallEvents;
  readonly normalise: (number: string) => string;
  /** Called with this node's legs whenever they change. */
  readonly onPublish: (legs: readonly OwnLeg[]) => void;
  /** Called when the legs of either node have changed. */
  readonly onChange: () => void;
  readonly clock: Clock;
}

/** What a call's state says about a leg. The start time is added when the leg is first seen. */
type LegFacts = Omit<OwnLeg, 'sinceWallMs'>;

export class OwnLegList {
  readonly #options: OwnLegListOptions;
  /** Keyed by leg ID. */
  readonly #local = new Map<string, OwnLeg>();
  #partnerLegs: readonly OwnLeg[] = [];
  /** The `rootId` of each live call that may be a copy, keyed by call ID. */
  readonly rootIds = new Map<string, string>();

  constructor(options: OwnLegListOptions) {
    this.#options = options;
    for (const name of ['stateChanged', 'ended', 'released'] as const)
      options.events.on(name, ({ call }) => {
        this.#follow(call);
      });
  }

  get local(): readonly OwnLeg[] {
    return [...this.#local.values()];
  }

  get all(): readonly OwnLeg[] {
    return [...this.#local.values(), ...this.#partnerLegs];
  }

  onPartner(legs: readonly OwnLeg[]): void {
    this.#partnerLegs = legs;
    this.#options.onChange();
  }

  /** Follows a test call, which is not in the call registry and so raises no events. Call this again with its ended state. */
  followTest(call: CallState): void {
    this.#follow(call, 'test');
  }

  #follow(call: CallState, purpose?: 'test'): void {
    const { clock } = this.#options;
    const hasEnded = call.name === 'ended';
    const current = hasEnded ? [] : this.#listLegs(call);
    const before = this.local.filter(({ callId }) => callId === call.callId);
    const changed: OwnLeg[] = current.flatMap((leg) => {
      const known = this.#local.get(leg.legId);
      if (known?.phase === leg.phase) return [];
      return { sinceWallMs: clock.wallMs(), ...known, ...leg, ...(purpose && { purpose }) };
    });
    for (const leg of before.filter((known) => current.every(({ legId }) => legId !== known.legId))) {
      // A caller who has hung up may dial again at once, and must not be taken for a copy.
      const caller = hasEnded ? undefined : leg.caller;
      if (leg.phase === 'over' && caller === leg.caller) continue;
      changed.push({ ...leg, phase: 'over', caller });
      if (leg.phase !== 'over') this.#forgetAfter(leg.phase === 'connected' ? 0 : CARRIER_MS, leg.legId);
    }
    for (const leg of changed) this.#local.set(leg.legId, leg);
    if (changed.length > 0) this.#publish();
  }

  #publish(): void {
    this.#options.onPublish(this.local);
    this.#options.onChange();
  }

  #forgetAfter(delayMs: number, legId: string): void {
    this.#options.clock.schedule(delayMs, () => {
      if (this.#local.get(legId)?.phase !== 'over') return;
      this.#local.delete(legId);
      this.#publish();
    });
  }

  #listLegs(call: CallState): readonly LegFacts[] {
    const { telephony, normalise } = this.#options;
    const { callId, ringing, other, joining } = call;
    const { number } = telephony.emergencyExternal;
    const isExternal = (dialled: string): boolean => normalise(dialled) === normalise(number);
    const rootId = this.rootIds.get(callId) ?? callId;
    const connected = [other, joining?.leg, ...guestLegsOf(call)].flatMap((leg): LegFacts[] => {
      if (leg?.party.kind !== 'trunk') return [];
      const { legId } = leg;
      const known = isExternal(leg.party.number)
        ? ({ legId, number, purpose: 'external', rootId } as const)
        : this.#local.get(legId);
      return known === undefined ? [] : [{ ...known, callId, caller: undefined, phase: 'connected' }];
    });
    const { party } = call.caller;
    const caller = party.kind === 'trunk' ? normalise(party.number) : undefined;
    const ringingLegs = Object.values(ringing).flatMap(({ legId, target }): LegFacts[] => {
      if (target.kind === 'seat' || findTieNodeId(target) !== undefined) return [];
      const purpose = isExternal(target.number) ? 'external' : findPurpose(call);
      if (purpose === undefined) return [];
      const dialled = normalise(this.#findDialled(target));
      const root = caller === undefined && call.callback !== undefined ? dialled : rootId;
      return [{ legId, callId, number: dialled, caller, purpose, phase: 'ringing', rootId: root }];
    });
    return [...connected, ...ringingLegs];
  }

  /** Returns the number that the carrier gets, which a redirect or the trunk's own emergency number may have replaced. */
  #findDialled({ number, trunkIds, redirect }: Extract<Target, { kind: 'trunk' }>): string {
    const { trunks, emergencyExternal } = this.#options.telephony;
    const trunk =
      number === emergencyExternal.number ? trunks.find(({ id }) => id === trunkIds[0]) : undefined;
    return redirect?.number ?? trunk?.emergencyExternalNumber ?? number;
  }
}

function findPurpose(call: CallState): OwnLeg['purpose'] | undefined {
  if (call.caller.party.kind === 'trunk') return 'passedOn';
  if (call.callback === undefined) return undefined;
  return isUrgent(call) ? 'urgentCallback' : 'callback';
}
