/**
 * Which agents have the workspace open, on any node. Each panel reports the agents who are polling it in its node
 * snapshot, so presence needs no write to the store.
 */
import type { Clock } from '#cluster/base/clock.js';

/** Longer than the intervals at which a poll of the inbox is noted and node snapshots are exchanged. */
const PRESENT_MS = 6000;

export class WorkspacePresence {
  readonly #clock: Clock;
  readonly #startedMs: number;
  readonly #polledMs = new Map<string, number>();
  readonly #seenMs = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#startedMs = clock.monotonicMs();
  }

  /** The agents who are polling this panel. */
  get local(): readonly string[] {
    return this.#recent(this.#polledMs);
  }

  get all(): readonly string[] {
    return this.#recent(this.#seenMs);
  }

  notePoll(agentId: string): void {
    this.#polledMs.set(agentId, this.#clock.monotonicMs());
    this.merge([agentId]);
  }

  merge(agentIds: readonly string[]): void {
    for (const agentId of agentIds) this.#seenMs.set(agentId, this.#clock.monotonicMs());
  }

  /** The absence of an agent who was never seen counts from the start of this process. */
  absentMsOf(agentId: string): number {
    return this.#clock.monotonicMs() - (this.#seenMs.get(agentId) ?? this.#startedMs);
  }

  #recent(times: ReadonlyMap<string, number>): readonly string[] {
    const sinceMs = this.#clock.monotonicMs() - PRESENT_MS;
    return [...times].flatMap(([agentId, atMs]) => (atMs >= sinceMs ? agentId : []));
  }
}
