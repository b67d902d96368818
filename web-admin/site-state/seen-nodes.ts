/** The last snapshot of each node, and whether its panel still responds. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { ControlStatus } from '#cluster/contracts/call-control-status.js';
import type { SeenNode } from './build-site-snapshot.js';
import type { NodeSnapshot } from './node-snapshot.js';
import { MISSES_MAX } from './poll-timeout.js';

export class SeenNodes {
  readonly #clock: Clock;
  readonly #log: Log;
  readonly #nodes = new Map<string, SeenNode>();
  /** The number of consecutive failed polls, by node ID. */
  readonly #misses = new Map<string, number>();

  constructor(clock: Clock, log: Log) {
    this.#clock = clock;
    this.#log = log;
  }

  /** By node ID. A node that has never responded is absent. */
  get all(): ReadonlyMap<string, SeenNode> {
    return this.#nodes;
  }

  findControlStatus(nodeId: string): ControlStatus | undefined {
    return this.#findAnswering(nodeId)?.snapshot.control?.status;
  }

  noteAnswer(nodeId: string, snapshot: NodeSnapshot): void {
    const seenWallMs = this.#clock.wallMs();
    const answeringSinceWallMs = this.#findAnswering(nodeId)?.answeringSinceWallMs ?? seenWallMs;
    this.#nodes.set(nodeId, { snapshot, seenWallMs, isAnswering: true, answeringSinceWallMs });
    this.#misses.delete(nodeId);
  }

  /** A node that is down keeps its last snapshot, so that the pages can show what it had. */
  noteMiss(nodeId: string, error: unknown): void {
    const misses = (this.#misses.get(nodeId) ?? 0) + 1;
    this.#misses.set(nodeId, misses);
    if (misses < MISSES_MAX) return;
    if (misses === MISSES_MAX)
      this.#log.warn({ err: error, peer: nodeId }, "a node's panel is not responding");
    const before = this.#nodes.get(nodeId);
    if (before !== undefined) this.#nodes.set(nodeId, { ...before, isAnswering: false });
  }

  #findAnswering(nodeId: string): SeenNode | undefined {
    const seen = this.#nodes.get(nodeId);
    return seen?.isAnswering === true ? seen : undefined;
  }
}
