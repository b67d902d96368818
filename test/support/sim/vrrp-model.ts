/**
 * keepalived of two partners for one address, on paper: adverts every 30 ms, three lost ones mean death, the higher
 * priority wins. What decides about the priorities is the product's own.
 */
import {
  DEAD_MS_MIN,
  decideClaim,
  decideWeight,
  firstOwnershipState,
  nextOwnershipState,
  type OwnershipState,
  type OwnershipView,
} from '../../../cluster/ownership/ownership-state.js';
import type { OwnershipFact } from '../../../cluster/ownership/ownership-record.js';
import type { Rng } from '../../../cluster/base/rng.js';

const DOWN_MS = 100;
const BASE_PRIORITY = 100;
/** As the node service has them. */
const CUT_OFF_MS = 3000;
const STOOD_STILL_MS = 5000;
/** Looks at which the partner's facts may not be there yet; longer than that they are cut, which is a fault of its own. */
const LATE_LOOKS_MAX = 4;

export class SimulatedNode {
  readonly id: string;
  readonly partner: string;
  /** Ties between equal priorities are broken by the address (RFC 5798 section 6.4.3). */
  readonly rank: number;
  isMaster = false;
  isOn = true;
  frozenUntilMs = 0;
  lastAdvertMs = 0;
  listensFromMs = 0;
  state: OwnershipState;
  fact: OwnershipFact | undefined;
  seenPartner: OwnershipFact | undefined;
  beat = 0;
  partnerBeatMs = -Infinity;
  looksWithoutFacts = 0;
  hearsPartner = false;
  changes = 0;
  order: string | undefined;
  /** The third voter of the store. */
  reachesDr = true;
  majorityMs = 0;
  decidedMs = 0;
  stoodStillMs = -Infinity;

  constructor(id: string, partner: string, rank: number) {
    this.id = id;
    this.partner = partner;
    this.rank = rank;
    this.state = firstOwnershipState({ own: id, partner }, undefined, false);
  }

  get priority(): number {
    return BASE_PRIORITY + decideWeight(this.state, this.seenPartner);
  }

  runs(nowMs: number): boolean {
    return this.isOn && nowMs >= this.frozenUntilMs;
  }

  boot(nowMs: number): void {
    Object.assign(this, { isOn: true, isMaster: false, fact: undefined, seenPartner: undefined });
    this.listensFromMs = nowMs + 1000;
    this.lastAdvertMs = this.listensFromMs;
    this.partnerBeatMs = -Infinity;
    this.restartService(undefined);
  }

  /** The node service alone begins anew, with what it finds in the live state, if that answers. */
  restartService(known: OwnershipFact | undefined): void {
    this.state = firstOwnershipState({ own: this.id, partner: this.partner }, known, this.isMaster);
    this.seenPartner = undefined;
    this.order = undefined;
  }

  hear(fact: OwnershipFact | undefined, nowMs: number): void {
    if (fact?.beat !== this.seenPartner?.beat && this.seenPartner !== undefined) this.partnerBeatMs = nowMs;
    this.seenPartner = fact;
  }

  decide(nowMs: number): void {
    const wasPartnerThere = this.decidedMs - this.partnerBeatMs < DEAD_MS_MIN;
    if (nowMs - this.decidedMs >= DEAD_MS_MIN && wasPartnerThere) this.stoodStillMs = nowMs;
    this.decidedMs = nowMs;
    const view: OwnershipView = {
      isMaster: this.isMaster,
      canTake: nowMs >= this.listensFromMs,
      partner: this.seenPartner,
      partnerSilentMs: nowMs - this.partnerBeatMs,
      hearsPartner: this.hearsPartner,
      isOnInterface: this.isMaster || this.state.name === 'Preparing',
      isCutOff: nowMs - this.majorityMs >= CUT_OFF_MS,
      hasStoodStill: nowMs - this.stoodStillMs < STOOD_STILL_MS,
      ...(this.order === undefined ? {} : { order: this.order }),
    };
    const step = nextOwnershipState(this.state, view, { own: this.id, partner: this.partner }, nowMs);
    if (step.state.generation !== this.state.generation) this.changes += 1;
    this.state = step.state;
    for (const effect of step.effects) if (effect.type === 'endMove') this.order = undefined;
    this.beat += 1;
    this.fact = { ...decideClaim(this.state, view), beat: this.beat };
  }

  /** keepalived: FAULT below 1, master after silence, backup when a stronger one is heard. */
  vrrp(other: SimulatedNode, isLinked: boolean, nowMs: number): void {
    const isHeard = isLinked && other.runs(nowMs) && other.isMaster && other.priority > 0;
    // In FAULT keepalived hears nothing; the raw socket does.
    this.hearsPartner = isHeard && this.state.name === 'Yielding';
    if (isHeard) this.lastAdvertMs = nowMs;
    if (this.priority <= 0) this.isMaster = false;
    else if (this.isMaster) this.isMaster = !(isHeard && this.#isWeakerThan(other));
    else this.isMaster = nowMs - this.lastAdvertMs > DOWN_MS;
  }

  #isWeakerThan(other: SimulatedNode): boolean {
    return other.priority === this.priority ? other.rank > this.rank : other.priority > this.priority;
  }
}

export interface PairLinks {
  /** The node of this id gets the adverts of the other. */
  readonly hears: (id: string) => boolean;
  readonly areFactsLinked: boolean;
}

/** One look of both node services. */
export function stepPair(
  [a, b]: readonly [SimulatedNode, SimulatedNode],
  { hears, areFactsLinked }: PairLinks,
  nowMs: number,
  rng: Rng,
): void {
  for (const [node, other] of [
    [a, b],
    [b, a],
  ] as const) {
    if (!node.runs(nowMs)) continue;
    node.vrrp(other, hears(node.id), nowMs);
    // Facts come late, and after a power cut of the partner what it had said stays readable.
    const isLate = rng.integer(0, 3) === 0 && node.looksWithoutFacts < LATE_LOOKS_MAX;
    if (areFactsLinked && other.isOn && !isLate) {
      node.hear(other.fact, nowMs);
      node.looksWithoutFacts = 0;
    } else node.looksWithoutFacts += 1;
    if (node.reachesDr || (areFactsLinked && other.runs(nowMs))) node.majorityMs = nowMs;
    node.decide(nowMs);
  }
}
