/**
 * Polls the Raft status of every node's store, to tell which nodes are running and how far each replica is behind. It
 * runs in the node service, so its results do not depend on any panel. No failover decision uses them.
 *
 * Each node service passes the status of its own store on with its epoch report. A primary node polls another store only
 * while those reports fail to bring it. A DR node always polls, because the RPO that it measures would otherwise look longer.
 */
import type { Clock } from '../base/clock.js';
import { every } from '../base/every.js';
import type { LossWindow, ReplicaStatus } from '../contracts/node-service.js';
import type { RaftStatus } from '../store/rqlite-client.js';

export interface WatchedReplica {
  readonly id: string;
  readonly store: { raftStatus(deadlineMs: number): Promise<RaftStatus> };
}

/** The status of a node's own store, as it is passed to another node. */
export interface RelayedStatus {
  readonly status: RaftStatus;
  /** The time since the store was asked. */
  readonly ageMs: number;
}

const POLL_INTERVAL_MS = 1000;
/** Slightly longer than the interval of the epoch reports, and of the health probes. */
const RELAYED_MS = 1700;
/** Allows for a TLS handshake and a retransmission on the WAN. */
const DEADLINE_MS = 2000;
/** One missed poll is tolerated. */
const RESPONDING_MS = 2 * POLL_INTERVAL_MS + DEADLINE_MS;
const HEADS_MAX = 3600;

export class ReplicaMonitor {
  readonly #replicas: readonly WatchedReplica[];
  readonly #clock: Clock;
  readonly #answers = new Map<string, RaftStatus & { readonly atMs: number }>();
  /** When the leader was first seen at each index, oldest first, and when it had last been seen at a lower one. */
  #heads: { readonly index: number; readonly atMs: number; readonly afterMs: number | undefined }[] = [];
  /** The start of the last poll that a leader answered. */
  #leaderAskedMs: number | undefined;
  /** The start of the first poll that each store has missed since its last answer. */
  readonly #missedMs = new Map<string, number>();
  /** Until when each store needs no poll, because its status has come another way. */
  readonly #coveredUntilMs = new Map<string, number>();
  /** When each store was asked, if its last status was relayed. */
  readonly #relayedAskedMs = new Map<string, number>();
  /** The answer to the last request of `share`, unless that has failed. */
  #shared: { readonly status: RaftStatus; readonly askedMs: number } | undefined;

  constructor(replicas: readonly WatchedReplica[], clock: Clock) {
    this.#replicas = replicas;
    this.#clock = clock;
  }

  /** Omits the stores that have never answered. */
  get last(): readonly ReplicaStatus[] {
    const nowMs = this.#clock.monotonicMs();
    const head = this.#heads.at(-1)?.index ?? 0;
    return [...this.#answers].map(([nodeId, { state, term, appliedIndex, atMs }]) => {
      const isResponding = nowMs - atMs < RESPONDING_MS;
      const missingSinceMs = this.#heads.find(({ index }) => index > appliedIndex)?.atMs ?? nowMs;
      // The age of a relayed status is not lag: the replica may well have the entries that were written since.
      const knownMs = (isResponding ? this.#relayedAskedMs.get(nodeId) : undefined) ?? nowMs;
      return {
        nodeId,
        isResponding,
        answeredWallMs: Math.round(this.#clock.wallMs() - (nowMs - atMs)),
        isLeader: state === 'Leader',
        term,
        appliedIndex,
        behindEntries: knownMs < missingSinceMs ? 0 : Math.max(0, head - appliedIndex),
        lagMs: Math.max(0, Math.round(knownMs - missingSinceMs)),
      };
    });
  }

  /** The latest status of each store that responds, by node. */
  get responding(): ReadonlyMap<string, RaftStatus> {
    const nowMs = this.#clock.monotonicMs();
    return new Map([...this.#answers].filter(([, { atMs }]) => nowMs - atMs < RESPONDING_MS));
  }

  /**
   * Measures what a replica lacks of the writes of other nodes. If one of them still responds, the loss is taken to be now.
   * @returns Undefined if none of them has responded since this process started.
   */
  measureLoss(replicaId: string, lostIds: readonly string[]): LossWindow | undefined {
    const nowMs = this.#clock.monotonicMs();
    const known = [...this.#answers].filter(([id]) => lostIds.includes(id));
    if (known.length === 0) return undefined;
    const lostMs = Math.max(...known.map(([id]) => this.#missedMs.get(id) ?? nowMs));
    // A promotion replays the whole log, most of which a replica that has restarted without a leader has not applied.
    const stored = this.#answers.get(replicaId)?.lastLogIndex ?? -1;
    const missing = this.#heads.find(({ index }) => index > stored);
    const completeMs = missing === undefined ? this.#leaderAskedMs : missing.afterMs;
    return {
      respondedMs: Math.round(nowMs - Math.max(...known.map(([, { atMs }]) => atMs))),
      rpoMs: completeMs === undefined ? null : Math.max(0, Math.round(lostMs - completeMs)),
    };
  }

  /** Polls each store independently, for the life of the process. */
  start(): void {
    for (const replica of this.#replicas)
      every(POLL_INTERVAL_MS, { clock: this.#clock, startsNow: true }, () => this.#poll(replica));
  }

  /**
   * Reads the status of this node's store for the health probe, and uses the answer in place of the next poll. A status costs rqlited 2 ms.
   * @throws The store's error, which does not count as a missed poll because the deadline is the caller's.
   */
  async share({ id, store }: WatchedReplica, deadlineMs: number): Promise<RaftStatus> {
    const askedMs = this.#clock.monotonicMs();
    const status = await store.raftStatus(deadlineMs).catch((error: unknown) => {
      this.#shared = undefined;
      throw error;
    });
    this.#shared = { status, askedMs };
    this.#coveredUntilMs.set(id, this.#clock.monotonicMs() + POLL_INTERVAL_MS);
    this.#record(id, status, askedMs);
    return status;
  }

  /** Returns the status to pass on to another node, or undefined if this node's store has not just answered. */
  findOwnStatus(): RelayedStatus | undefined {
    if (this.#shared === undefined) return undefined;
    const ageMs = Math.round(this.#clock.monotonicMs() - this.#shared.askedMs);
    return ageMs < RELAYED_MS ? { status: this.#shared.status, ageMs } : undefined;
  }

  /** Uses the status that another node has passed on in place of the next polls of its store. */
  addRelayed(id: string, { status, ageMs }: RelayedStatus): void {
    const nowMs = this.#clock.monotonicMs();
    const askedMs = nowMs - ageMs;
    this.#coveredUntilMs.set(id, nowMs + RELAYED_MS);
    // A poll may have brought a newer status already.
    if (askedMs < (this.#relayedAskedMs.get(id) ?? this.#answers.get(id)?.atMs ?? -Infinity)) return;
    this.#record(id, status, askedMs);
    this.#relayedAskedMs.set(id, askedMs);
  }

  async #poll({ id, store }: WatchedReplica): Promise<void> {
    const askedMs = this.#clock.monotonicMs();
    if (askedMs < (this.#coveredUntilMs.get(id) ?? -Infinity)) return;
    this.#record(id, await store.raftStatus(DEADLINE_MS).catch(() => undefined), askedMs);
  }

  #record(id: string, status: RaftStatus | undefined, askedMs: number): void {
    const atMs = this.#clock.monotonicMs();
    if (status !== undefined) {
      this.#answers.set(id, { ...status, atMs });
      this.#missedMs.delete(id);
      this.#relayedAskedMs.delete(id);
    } else if (!this.#missedMs.has(id)) this.#missedMs.set(id, askedMs);
    if (status?.state === 'Leader') {
      this.#noteHead(status.appliedIndex, atMs);
      this.#leaderAskedMs = askedMs;
    }
  }

  #noteHead(index: number, atMs: number): void {
    // A promotion or a restore can start the log again at a lower index.
    this.#heads = this.#heads.filter((head) => head.index <= index);
    if (this.#heads.at(-1)?.index !== index) this.#heads.push({ index, atMs, afterMs: this.#leaderAskedMs });
    if (this.#heads.length <= HEADS_MAX) return;
    // Keep the head that dates each replica's lag, however long that replica has been away.
    const dating = [...this.#answers.values()].map(({ appliedIndex }) =>
      this.#heads.find((head) => head.index > appliedIndex),
    );
    this.#heads = this.#heads.filter((head, place) => place > HEADS_MAX / 2 || dating.includes(head));
  }
}
