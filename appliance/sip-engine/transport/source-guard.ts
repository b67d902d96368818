/**
 * Per-source limits that apply before parsing: a message rate, a connection limit and a penalty box. Memory is bounded
 * even if an attacker spoofs source addresses.
 *
 * Evicting a source only resets its rate and penalty, so a flood from many addresses cannot get a phone rejected.
 */
import type { Clock } from '#cluster/base/clock.js';
import { isInClass, TOKEN } from '../message/sip-characters.js';
import { NetworkSet } from './network-set.js';
import type { RefusalReason, TransportLimits } from './transport-port.js';

export type GuardLimits = Pick<
  TransportLimits,
  | 'messagesPerSecond'
  | 'messageBurst'
  | 'trustedSources'
  | 'trackedSourcesMax'
  | 'penaltyPointsMax'
  | 'penaltyMs'
  | 'connectionsPerSourceMax'
>;

interface Level {
  value: number;
  atMs: number;
}

/** How long a successful authentication protects a source: several times a phone's registration interval. */
const VOUCHED_MS = 600_000;
const FAILING_SOURCES = { counted: 1000, reported: 20 };
/** No SIP message is shorter: "INVITE a:b SIP/2.0" with its line ending is already 20 bytes. */
const DATAGRAM_BYTES_MIN = 20;
const CR = 0x0d;
const LF = 0x0a;

/**
 * Classifies a datagram by its first bytes. Every method and `SIP/2.0` starts with a token character, optionally after
 * empty lines (RFC 3261 7.5).
 * @returns undefined if it may be a SIP message.
 */
export function findDatagramFault(bytes: Buffer): 'keepAlive' | 'garbage' | undefined {
  let start = 0;
  while (bytes[start] === CR || bytes[start] === LF || bytes[start] === 0) start += 1;
  if (start === bytes.length) return 'keepAlive';
  return isInClass(bytes[start] ?? NaN, TOKEN) && bytes.length >= DATAGRAM_BYTES_MIN ? undefined : 'garbage';
}

/**
 * A bounded map of recently seen sources in two generations: when the young one is full, the old one is dropped. It
 * needs no ordering or scanning.
 */
class RecentMap {
  readonly #youngMax: number;
  #young = new Map<string, Level>();
  #old = new Map<string, Level>();

  constructor(entriesMax: number) {
    this.#youngMax = Math.max(1, Math.floor(entriesMax / 2));
  }

  get size(): number {
    return this.#young.size + this.#old.size;
  }

  find(source: string): Level | undefined {
    return this.#young.get(source) ?? this.#old.get(source);
  }

  /** Returns the entry, creating it with `first` if needed, and keeps it in the young generation. */
  touch(source: string, first: () => Level): Level {
    const known = this.#young.get(source);
    if (known !== undefined) return known;
    const level = this.#old.get(source) ?? first();
    this.#old.delete(source);
    if (this.#young.size >= this.#youngMax) {
      this.#old = this.#young;
      this.#young = new Map();
    }
    this.#young.set(source, level);
    return level;
  }
}

export class SourceGuard {
  readonly #clock: Clock;
  readonly #limits: GuardLimits;
  #trusted: NetworkSet;
  /** Remaining message budget per source. A negative value means that reading must pause. */
  readonly #budgets: RecentMap;
  readonly #penalties: RecentMap;
  /** Sources that have authenticated, and when. */
  readonly #vouched: RecentMap;
  /** Open connections per source. Bounded by the total connection limit. */
  readonly #connections = new Map<string, number>();
  /** Penalty points since the last `takeFailures`, including those of exempt sources. */
  readonly #failures = new Map<string, number>();

  constructor(clock: Clock, limits: GuardLimits) {
    this.#clock = clock;
    this.#limits = limits;
    this.#trusted = new NetworkSet(limits.trustedSources);
    this.#budgets = new RecentMap(limits.trackedSourcesMax);
    this.#penalties = new RecentMap(limits.trackedSourcesMax);
    this.#vouched = new RecentMap(limits.trackedSourcesMax);
  }

  setTrusted(sources: readonly string[]): void {
    this.#trusted = new NetworkSet(sources);
  }

  get trackedSources(): number {
    return this.#budgets.size + this.#penalties.size + this.#vouched.size;
  }

  /** @returns The reason to drop the datagram, or undefined to accept it. */
  refuseDatagram(source: string, bytes: Buffer): RefusalReason | undefined {
    const fault = findDatagramFault(bytes);
    if (fault !== undefined) return fault;
    if (this.#trusted.has(source)) return undefined;
    if (this.isPenalised(source)) return 'penalised';
    const budget = this.#refill(source);
    if (budget.value < 1) return 'tooFast';
    budget.value -= 1;
    return undefined;
  }

  /**
   * Charges messages from a stream. They cannot be dropped, so the reader pauses instead.
   * @returns The pause in milliseconds, usually 0.
   */
  spendOnStream(source: string, messages: number): number {
    if (messages === 0 || this.#trusted.has(source)) return 0;
    const budget = this.#refill(source);
    budget.value -= messages;
    return budget.value >= 0 ? 0 : (-budget.value * 1000) / this.#limits.messagesPerSecond;
  }

  /**
   * Returns the reason to reject a connection. If there is none, the connection is counted and `connectionClosed` must
   * follow.
   */
  refuseConnection(source: string): RefusalReason | undefined {
    const isTrusted = this.#trusted.has(source);
    const open = this.#connections.get(source) ?? 0;
    if (!isTrusted && this.isPenalised(source)) return 'penalised';
    if (!isTrusted && open >= this.#limits.connectionsPerSourceMax) return 'tooManyOfSource';
    this.#connections.set(source, open + 1);
    return undefined;
  }

  connectionClosed(source: string): void {
    const open = this.#connections.get(source) ?? 0;
    if (open > 1) this.#connections.set(source, open - 1);
    else this.#connections.delete(source);
  }

  /**
   * Adds penalty points, for example for a failed authentication. Blocking takes several, because a datagram's source
   * can be spoofed and a single one must not silence a phone.
   */
  penalise(source: string, points = 1): void {
    const failures = this.#failures.get(source);
    if (failures !== undefined || this.#failures.size < FAILING_SOURCES.counted)
      this.#failures.set(source, (failures ?? 0) + points);
    if (this.#trusted.has(source) || this.#isVouched(source)) return;
    const { penaltyPointsMax } = this.#limits;
    const penalty = this.#penalties.touch(source, () => ({ value: 0, atMs: this.#clock.monotonicMs() }));
    const value = this.#faded(penalty) + points;
    // Twice the threshold takes `penaltyMs` to decay to the threshold.
    penalty.value = value < penaltyPointsMax ? value : 2 * penaltyPointsMax;
    penalty.atMs = this.#clock.monotonicMs();
  }

  /** Returns the points of the sources that have earned the most since the last call. */
  takeFailures(): Readonly<Record<string, number>> {
    const worst = [...this.#failures].sort(([, a], [, b]) => b - a).slice(0, FAILING_SOURCES.reported);
    this.#failures.clear();
    return Object.fromEntries(worst);
  }

  /**
   * Exempts an authenticated source from penalties, but not from the rate limit. A gateway or DECT base has many phones
   * behind one address, and one with a wrong password must not block the others.
   */
  vouch(source: string): void {
    const nowMs = this.#clock.monotonicMs();
    this.#vouched.touch(source, () => ({ value: 0, atMs: nowMs })).atMs = nowMs;
    const penalty = this.#penalties.find(source);
    if (penalty !== undefined) penalty.value = 0;
  }

  isTrusted(source: string): boolean {
    return this.#trusted.has(source);
  }

  /** Whether a source is trusted or has authenticated. */
  isKnown(source: string): boolean {
    return this.#isVouched(source) || this.#trusted.has(source);
  }

  #isVouched(source: string): boolean {
    const vouched = this.#vouched.find(source);
    return vouched !== undefined && this.#clock.monotonicMs() - vouched.atMs < VOUCHED_MS;
  }

  isPenalised(source: string): boolean {
    const penalty = this.#penalties.find(source);
    return penalty !== undefined && this.#faded(penalty) >= this.#limits.penaltyPointsMax;
  }

  /** Returns the penalty points left after decay. */
  #faded({ value, atMs }: Level): number {
    const { penaltyPointsMax, penaltyMs } = this.#limits;
    return Math.max(0, value - ((this.#clock.monotonicMs() - atMs) * penaltyPointsMax) / penaltyMs);
  }

  #refill(source: string): Level {
    const nowMs = this.#clock.monotonicMs();
    const { messageBurst, messagesPerSecond } = this.#limits;
    const budget = this.#budgets.touch(source, () => ({ value: messageBurst, atMs: nowMs }));
    const gained = ((nowMs - budget.atMs) * messagesPerSecond) / 1000;
    budget.value = Math.min(messageBurst, budget.value + gained);
    budget.atMs = nowMs;
    return budget;
  }
}
