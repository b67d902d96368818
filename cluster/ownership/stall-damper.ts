/**
 * Keeps stalls from moving the service addresses back and forth (docs/adr/0084). After a takeover that a stall has
 * caused, both nodes wait for seconds instead of 0.1 s before they take an address. It has no clock and no I/O.
 */
import type { StallReport } from '../contracts/node-service.js';
import type { OwnershipClaim } from './ownership-record.js';
import { ALIVE_MS_MAX, DEAD_MS_MIN, type OwnershipState } from './ownership-state.js';

/** The wait is twice the longest recent stall, within these limits. Phones end a silent call only much later. */
const PATIENCE_MS = { min: 3000, max: 8000 } as const;
/** A stall of this length is enough for a takeover. */
const STALL_MS_MIN = 100;
/** Damping ends after this long without a stall of either node. */
const QUIET_MS = 5 * 60_000;
/** This many stalls in that time are reported even if none has moved an address, as when a host pauses both nodes. */
const FREQUENT_STALLS_MIN = 20;
/** A change of owner this soon after a pause is attributed to it. */
const CAUSE_MS = 5000;
/** A partner that confirms a takeover this soon cannot have failed and rebooted. */
const CONFIRMED_MS = 2000;

interface Stall {
  readonly forMs: number;
  readonly atMs: number;
}

/** The time for which takeovers are damped. */
interface Episode {
  readonly sinceMs: number;
  readonly untilMs: number;
  readonly longestMs: number;
  /** A node has stalled again since the stall that moved an address. */
  readonly isRepeated: boolean;
}

/** What this node knows of its partner's heartbeat. */
export interface PartnerSilence {
  /** Without this node's own pauses. */
  readonly observedMs: number;
  readonly elapsedMs: number;
}

interface ObservedStep {
  readonly before: OwnershipState;
  readonly after: OwnershipState;
  readonly partner: OwnershipClaim | undefined;
  /** This node is moving the address because it cannot serve calls. */
  readonly isUrgent: boolean;
}

export class StallDamper {
  readonly #own: string;
  /** This node's recent stalls, oldest first. */
  #stalls: readonly Stall[] = [];
  #stalledMs = 0;
  #pausedAtMs = -Infinity;
  #episode: Episode | undefined;
  /** Home node IDs of the addresses for which the partner has confirmed this node as the owner. */
  readonly #confirmed = new Set<string>();
  /** When this node took each address without an offer. */
  readonly #takenMs = new Map<string, number>();

  /** @param own This node's ID. */
  constructor(own: string) {
    this.#own = own;
  }

  /** The total length of this node's stalls. */
  get stalledMs(): number {
    return this.#stalledMs;
  }

  /** Records that this node has not run for some time. */
  onPause(forMs: number, nowMs: number): void {
    if (forMs > ALIVE_MS_MAX) this.#pausedAtMs = nowMs;
    if (forMs < STALL_MS_MIN) return;
    this.#stalledMs += forMs;
    this.#stalls = [...this.#recentStalls(nowMs), { forMs, atMs: nowMs }];
    this.#prolong(forMs, nowMs);
  }

  /** Records a heartbeat of the partner, and the silence before it. */
  onPartnerHeard(silentMs: number, nowMs: number): void {
    // A longer silence was an outage.
    if (silentMs >= STALL_MS_MIN && silentMs <= 2 * PATIENCE_MS.max) this.#prolong(silentMs, nowMs);
  }

  /** Follows each step of an address's state machine. */
  onStep(homeNodeId: string, { before, after, partner, isUrgent }: ObservedStep, nowMs: number): void {
    if (after.name === 'Offering' || partner?.offer !== undefined) {
      // After a single stall, a requested move says that the pair is sound again. An urgent move may itself be caused by
      // the stalls.
      const isRequested = !isUrgent && partner?.isUrgent !== true;
      if (isRequested && this.#episode?.isRepeated === false) this.#episode = undefined;
      this.#confirmed.delete(homeNodeId);
      this.#takenMs.delete(homeNodeId);
      return;
    }
    const isOurs = after.holder === this.#own;
    if (isOurs && before.holder !== this.#own && before.name !== 'Preparing' && after.generation > 1)
      this.#takenMs.set(homeNodeId, nowMs);
    if (after.name === 'Settled') this.#confirmed.add(homeNodeId);
    const isLost = !isOurs && this.#confirmed.delete(homeNodeId);
    // A node that resumes from a stall may also take an address, because it has not read the advertisements yet.
    const isTakenInVain =
      before.name === 'Taker' &&
      after.name === 'Settled' &&
      nowMs - (this.#takenMs.get(homeNodeId) ?? -Infinity) < CONFIRMED_MS;
    if ((isLost || isTakenInVain) && nowMs - this.#pausedAtMs < CAUSE_MS) this.#begin(nowMs);
  }

  /** Returns how long this node asks both nodes to wait before a takeover; undefined if it is not damping. */
  findPatienceMs(nowMs: number): number | undefined {
    if (this.#episode === undefined || nowMs >= this.#episode.untilMs) return undefined;
    return Math.min(Math.max(2 * this.#episode.longestMs, PATIENCE_MS.min), PATIENCE_MS.max);
  }

  /** Whether the partner's silence still counts as a stall, so that its address must not be taken. */
  isAwaiting(partner: OwnershipClaim | undefined, silence: PartnerSilence, nowMs: number): boolean {
    const patienceMs = this.#sharedPatienceMs(partner, nowMs);
    // A node that hardly runs observes little silence, but must still take over from a partner that has failed.
    const isOverdue = silence.elapsedMs >= 2 * patienceMs && silence.observedMs >= DEAD_MS_MIN;
    return silence.observedMs < patienceMs && !isOverdue;
  }

  /**
   * Describes this node's stalls if they are frequent, or while takeovers are damped.
   * @param partner The claim of a partner that is alive.
   */
  findReport(partner: OwnershipClaim | undefined, nowMs: number): StallReport | undefined {
    const patienceMs = this.#sharedPatienceMs(partner, nowMs);
    const count = this.#recentStalls(nowMs).length;
    if (patienceMs === 0 && count < FREQUENT_STALLS_MIN) return undefined;
    return { count, longestMs: this.#longestStallMs(nowMs), patienceMs };
  }

  #sharedPatienceMs(partner: OwnershipClaim | undefined, nowMs: number): number {
    return Math.max(this.findPatienceMs(nowMs) ?? 0, Math.min(partner?.patienceMs ?? 0, PATIENCE_MS.max));
  }

  #begin(nowMs: number): void {
    if (this.findPatienceMs(nowMs) !== undefined) return;
    const longestMs = this.#longestStallMs(nowMs);
    this.#episode = { sinceMs: nowMs, untilMs: nowMs + QUIET_MS, longestMs, isRepeated: false };
  }

  #prolong(stallMs: number, nowMs: number): void {
    if (this.#episode === undefined || nowMs >= this.#episode.untilMs) return;
    const { sinceMs, longestMs, isRepeated } = this.#episode;
    this.#episode = {
      sinceMs,
      untilMs: nowMs + QUIET_MS,
      longestMs: Math.max(longestMs, Math.round(stallMs)),
      isRepeated: isRepeated || nowMs - stallMs > sinceMs,
    };
  }

  #recentStalls(nowMs: number): readonly Stall[] {
    return this.#stalls.filter(({ atMs }) => nowMs - atMs < QUIET_MS);
  }

  #longestStallMs(nowMs: number): number {
    return Math.round(Math.max(0, ...this.#recentStalls(nowMs).map(({ forMs }) => forMs)));
  }
}
