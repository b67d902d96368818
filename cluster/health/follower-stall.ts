/**
 * Detects a follower to which the local rqlited, as the leader, has stopped sending entries. This can follow a full disk
 * on the follower, and only a new leader ends it (docs/adr/0009).
 */
import type { Clock } from '../base/clock.js';
import type { RaftStatus } from '../store/rqlite-client.js';

/** Longer than a leader waits before it tries again to reach a follower that has returned. */
const STALLED_MS = 30_000;
/**
 * A leader keeps its last 10,240 entries (rqlite's `trailing_logs`). A follower that is further behind, or has no log,
 * may be receiving a snapshot, which takes long and which a restart would abort.
 */
const BEHIND_MAX = 10_000;
/** A follower whose disk is still full looks the same, and each restart interrupts the writes. */
const RESTART_INTERVAL_MS = 10 * 60_000;

function awaitsEntries(follower: RaftStatus, leader: RaftStatus): boolean {
  const behind = leader.lastLogIndex - follower.lastLogIndex;
  const isFollowing = follower.leaderId === leader.nodeId && follower.term === leader.term;
  return isFollowing && follower.lastLogIndex > 0 && behind > 0 && behind < BEHIND_MAX;
}

export class FollowerStallDetector {
  readonly #ownId: string;
  readonly #clock: Clock;
  /** Since when each follower has been waiting at its index. */
  #waiting = new Map<string, { readonly index: number; readonly sinceMs: number }>();
  /** The index at which each follower was last reported. If a restart has not helped, another will not either. */
  readonly #reported = new Map<string, number>();
  #reportedMs = -Infinity;

  constructor(ownId: string, clock: Clock) {
    this.#ownId = ownId;
    this.#clock = clock;
  }

  /**
   * Records one round of health checks.
   * @param statuses The stores that respond, by node.
   * @returns The nodes for whose sake the local rqlited should be restarted now. Each stall is reported once.
   */
  observe(statuses: ReadonlyMap<string, RaftStatus>): readonly string[] {
    const own = statuses.get(this.#ownId);
    const nowMs = this.#clock.monotonicMs();
    const before = this.#waiting;
    this.#waiting = new Map();
    if (own?.state !== 'Leader') return [];
    const stalled: string[] = [];
    for (const [id, status] of statuses) {
      const index = status.lastLogIndex;
      if (!awaitsEntries(status, own) || this.#reported.get(id) === index) continue;
      const known = before.get(id);
      const sinceMs = known?.index === index ? known.sinceMs : nowMs;
      this.#waiting.set(id, { index, sinceMs });
      if (nowMs - sinceMs < STALLED_MS || nowMs - this.#reportedMs < RESTART_INTERVAL_MS) continue;
      this.#reported.set(id, index);
      stalled.push(id);
    }
    if (stalled.length > 0) this.#reportedMs = nowMs;
    return stalled;
  }
}
