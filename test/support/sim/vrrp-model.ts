/**
 * Models keepalived on two partners for one address: advertisements every 30 ms, failure after three missed ones, and
 * the higher priority wins. The priorities are decided by the product's real code.
 */
import {
  DEAD_MS_MIN,
  decideClaim,
  decideWeight,
  firstOwnershipState,
  nextOwnershipState,
  type OwnershipState,
  type OwnershipView,
} from '#cluster/ownership/ownership-state.js';
import type { OwnershipRecord } from '#cluster/ownership/ownership-record.js';
import { StallDamper } from '#cluster/ownership/stall-damper.js';
import type { Rng } from '#cluster/base/rng.js';

const DOWN_MS = 100;
const POLL_MS = 20;
const BASE_PRIORITY = 100;
/** Same values as in the node service. */
const CUT_OFF_MS = 3000;
const STALL_MEMORY_MS = 5000;
const LISTEN_MS = 1300;
/**
 * Maximum number of consecutive polls at which the partner's record may be late. A longer delay is a partition, which
 * is a separate fault.
 */
const LATE_POLLS_MAX = 4;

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
  record: OwnershipRecord | undefined;
  /** The partner's record in this node's replica. It also arrives during a stall, and outlives the partner. */
  replica: OwnershipRecord | undefined;
  seenPartner: OwnershipRecord | undefined;
  heartbeat = 0;
  partnerHeartbeatMs = -Infinity;
  pollsWithoutRecords = 0;
  receivesAdverts = false;
  changes = 0;
  requestedMoveId: string | undefined;
  /** Whether the node can reach DR, the third voter of the store. */
  reachesDr = true;
  majorityMs = 0;
  decidedMs = 0;
  stoodStillMs = -Infinity;
  /** Set to damp takeovers. Like all state of the node service, it is lost in a restart. */
  damper: StallDamper | undefined;
  /** The time for which this node has been stalled since the partner's last heartbeat. */
  pausedMs = 0;
  /** Identifies the address to a damper that serves both addresses. */
  homeNodeId = 'a';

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
    Object.assign(this, { isOn: true, isMaster: false, record: undefined, replica: undefined });
    this.listensFromMs = nowMs + 1000;
    this.lastAdvertMs = this.listensFromMs;
    this.partnerHeartbeatMs = -Infinity;
    this.restartService(undefined);
  }

  /** Restarts only the node service. `known` is the record that it finds in live state, if live state responds. */
  restartService(known: OwnershipRecord | undefined): void {
    this.state = firstOwnershipState({ own: this.id, partner: this.partner }, known, this.isMaster);
    this.seenPartner = undefined;
    this.requestedMoveId = undefined;
    this.damper &&= new StallDamper(this.id);
  }

  hear(record: OwnershipRecord | undefined, nowMs: number): void {
    if (record?.heartbeat !== this.seenPartner?.heartbeat && this.seenPartner !== undefined) {
      this.damper?.onPartnerHeard(nowMs - this.partnerHeartbeatMs - this.pausedMs, nowMs);
      this.partnerHeartbeatMs = nowMs;
      this.pausedMs = 0;
    }
    this.seenPartner = record;
  }

  decide(nowMs: number): void {
    const wasPartnerThere = this.decidedMs - this.partnerHeartbeatMs < DEAD_MS_MIN;
    if (nowMs - this.decidedMs >= DEAD_MS_MIN && wasPartnerThere) this.stoodStillMs = nowMs;
    const pauseMs = Math.max(0, nowMs - this.decidedMs - POLL_MS);
    this.damper?.onPause(pauseMs, nowMs);
    const elapsedMs = nowMs - this.partnerHeartbeatMs;
    this.pausedMs = Math.min(this.pausedMs + pauseMs, elapsedMs);
    const silence = { observedMs: elapsedMs - this.pausedMs, elapsedMs };
    this.decidedMs = nowMs;
    const view: OwnershipView = {
      isMaster: this.isMaster,
      canTake: nowMs >= this.listensFromMs,
      partner: this.seenPartner,
      partnerSilentMs: silence.observedMs,
      isAwaitingPartner: this.damper?.isAwaiting(this.seenPartner, silence, nowMs) === true,
      receivesAdverts: this.receivesAdverts,
      isOnInterface: this.isMaster || this.state.name === 'Preparing',
      isCutOff: nowMs - this.majorityMs >= CUT_OFF_MS,
      wasStalled: nowMs - this.stoodStillMs < STALL_MEMORY_MS,
      ...(this.requestedMoveId === undefined ? {} : { requestedMoveId: this.requestedMoveId }),
    };
    const step = nextOwnershipState(this.state, view, { own: this.id, partner: this.partner }, nowMs);
    if (step.state.generation !== this.state.generation) this.changes += 1;
    const observed = { before: this.state, after: step.state, partner: this.seenPartner, isUrgent: false };
    this.damper?.onStep(this.homeNodeId, observed, nowMs);
    this.state = step.state;
    for (const effect of step.effects) if (effect.type === 'endMove') this.requestedMoveId = undefined;
    this.heartbeat += 1;
    const patienceMs = this.damper?.findPatienceMs(nowMs);
    const patience = patienceMs === undefined ? {} : { patienceMs };
    this.record = { ...decideClaim(this.state, view), ...patience, heartbeat: this.heartbeat };
  }

  /**
   * One keepalived step: FAULT if the priority is below 1, master after silence, backup on hearing a stronger master.
   */
  vrrp(other: SimulatedNode, isLinked: boolean, nowMs: number): void {
    const isHeard = isLinked && other.runs(nowMs) && other.isMaster && other.priority > 0;
    // In FAULT state keepalived receives nothing, but the raw socket still sees advertisements.
    this.receivesAdverts = isHeard && this.state.name === 'Yielding';
    if (isHeard) this.lastAdvertMs = nowMs;
    if (this.priority <= 0) this.isMaster = false;
    else if (this.isMaster) this.isMaster = !(isHeard && this.#isWeakerThan(other));
    else this.isMaster = nowMs - this.lastAdvertMs > DOWN_MS;
  }

  #isWeakerThan(other: SimulatedNode): boolean {
    return other.priority === this.priority ? other.rank > this.rank : other.priority > this.priority;
  }
}

/**
 * Adds the timing of keepalived that matters when nodes stall: it reads a new weight one step late, it is ready for a
 * move only some time after it has left FAULT, and after a stall its timer may expire before it reads the waiting
 * advertisements.
 */
export class LaggingNode extends SimulatedNode {
  readonly #rng: Rng;
  #priority = BASE_PRIORITY;
  #ranMs = 0;

  constructor(id: string, partner: string, rank: number, rng: Rng) {
    super(id, partner, rank);
    this.#rng = rng;
  }

  override get priority(): number {
    return this.#priority;
  }

  override vrrp(other: SimulatedNode, isLinked: boolean, nowMs: number): void {
    const isTimerFirst = nowMs - this.#ranMs > DOWN_MS && this.#rng.integer(0, 1) === 0;
    this.#ranMs = nowMs;
    super.vrrp(other, isLinked && !isTimerFirst, nowMs);
    if (this.#priority <= 0) this.lastAdvertMs = nowMs;
    if (this.#priority <= 0 || this.isMaster) this.listensFromMs = nowMs + LISTEN_MS;
    this.#priority = super.priority;
  }
}

export interface PairLinks {
  /** Returns true if the node with this ID receives its partner's advertisements. */
  readonly hears: (id: string) => boolean;
  readonly isLiveStateLinked: boolean;
}

/** Runs one poll cycle of both node services. */
export function stepPair(
  [a, b]: readonly [SimulatedNode, SimulatedNode],
  { hears, isLiveStateLinked }: PairLinks,
  nowMs: number,
  rng: Rng,
): void {
  for (const [node, other] of [
    [a, b],
    [b, a],
  ] as const) {
    if (isLiveStateLinked && node.isOn && other.isOn) node.replica = other.record;
    if (!node.runs(nowMs)) continue;
    node.vrrp(other, hears(node.id), nowMs);
    // Records arrive late. After the partner loses power, its last record remains readable.
    const isLate = rng.integer(0, 3) === 0 && node.pollsWithoutRecords < LATE_POLLS_MAX;
    if (isLiveStateLinked && !isLate) {
      node.hear(node.replica, nowMs);
      node.pollsWithoutRecords = 0;
    } else node.pollsWithoutRecords += 1;
    if (node.reachesDr || (isLiveStateLinked && other.runs(nowMs))) node.majorityMs = nowMs;
    node.decide(nowMs);
  }
}
