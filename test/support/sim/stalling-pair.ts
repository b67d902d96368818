/** Simulates both service addresses of a pair whose nodes stall, with the product's ownership, damping and failback. */
import type { Rng } from '#cluster/base/rng.js';
import { StallDamper } from '#cluster/ownership/stall-damper.js';
import {
  decideFailback,
  FAILBACK_MINUTES_DEFAULT,
  NO_FAILBACK,
} from '#web-admin/features/site/machines/model/decide-failback.js';
import { LaggingNode, stepPair } from './vrrp-model.js';

export type NodeId = 'a' | 'b';
export const NODE_IDS = ['a', 'b'] as const;

const STEP_MS = 10;
const FAILBACK_CHECK_MS = 5000;
const LINKS = { hears: () => true, isLiveStateLinked: true };

/** A node has raised an address's generation. */
export interface Taking {
  readonly homeNodeId: NodeId;
  readonly to: NodeId;
  readonly isPlanned: boolean;
  readonly atWallMs: number;
}

export class StallingPair {
  nowMs = 0;
  readonly takings: Taking[] = [];
  /** While set, each node freezes for 50 to 400 ms after running for a time in this range. */
  stallGapMs: readonly [number, number] | undefined;
  isFailbackOn = false;
  readonly #rng: Rng;
  readonly #failbacks = { a: NO_FAILBACK, b: NO_FAILBACK };
  readonly #addresses: Readonly<Record<NodeId, readonly [LaggingNode, LaggingNode]>>;
  readonly #generations = { a: 0, b: 0 };
  readonly #nextStallMs: Partial<Record<NodeId, number>> = {};

  /** Starts with each address on its home node. */
  constructor(rng: Rng) {
    this.#rng = rng;
    const open = (): readonly [LaggingNode, LaggingNode] => [
      new LaggingNode('a', 'b', 1, rng),
      new LaggingNode('b', 'a', 2, rng),
    ];
    this.#addresses = { a: open(), b: open() };
    for (const id of NODE_IDS) {
      const damper = new StallDamper(id);
      for (const homeNodeId of NODE_IDS) {
        const node = this.#get(homeNodeId, id);
        node.boot(id === homeNodeId ? 0 : 500);
        node.homeNodeId = homeNodeId;
        node.damper = damper;
      }
    }
    this.run(6000);
    this.takings.length = 0;
  }

  /** The node on which each address has settled. */
  get holders(): readonly (NodeId | undefined)[] {
    return NODE_IDS.map((homeNodeId) => this.findHolder(homeNodeId));
  }

  /** The changes of owner. A node that loses its first election takes the address twice, but it moves once. */
  get moves(): readonly Taking[] {
    return this.takings.filter(({ homeNodeId, to }, index) => {
      const before = this.takings.slice(0, index).findLast((one) => one.homeNodeId === homeNodeId);
      return to !== (before?.to ?? homeNodeId);
    });
  }

  findHolder(homeNodeId: NodeId): NodeId | undefined {
    return NODE_IDS.find((id) => {
      const { isOn, state } = this.#get(homeNodeId, id);
      return isOn && state.name === 'Settled';
    });
  }

  isMasterOfBoth(id: NodeId): boolean {
    return NODE_IDS.every((homeNodeId) => this.#get(homeNodeId, id).isMaster);
  }

  freeze(id: NodeId, forMs: number): void {
    for (const homeNodeId of NODE_IDS) this.#get(homeNodeId, id).frozenUntilMs = this.nowMs + forMs;
  }

  cutPower(id: NodeId): void {
    for (const homeNodeId of NODE_IDS) this.#get(homeNodeId, id).isOn = false;
  }

  /** Asks the holder of an address for a planned move. */
  move(homeNodeId: NodeId): void {
    const holder = this.findHolder(homeNodeId);
    if (holder !== undefined) this.#get(homeNodeId, holder).requestedMoveId = `m${String(this.nowMs)}`;
  }

  run(forMs: number): void {
    for (const endMs = this.nowMs + forMs; this.nowMs < endMs; this.nowMs += STEP_MS) {
      for (const id of NODE_IDS) this.#stall(id);
      for (const homeNodeId of NODE_IDS) {
        stepPair(this.#addresses[homeNodeId], LINKS, this.nowMs, this.#rng);
        for (const id of NODE_IDS) this.#noteTaking(homeNodeId, id);
        if (this.isFailbackOn && this.nowMs % FAILBACK_CHECK_MS === 0) this.#checkFailback(homeNodeId);
      }
    }
  }

  #get(homeNodeId: NodeId, id: NodeId): LaggingNode {
    return this.#addresses[homeNodeId][id === 'a' ? 0 : 1];
  }

  #checkFailback(homeNodeId: NodeId): void {
    const { state, isDue } = decideFailback(this.#failbacks[homeNodeId], {
      // A node looks faulty while it is stalled.
      isReady: this.#addresses[homeNodeId].every((node) => node.runs(this.nowMs)),
      isAddressHome: this.findHolder(homeNodeId) === homeNodeId,
      wasTakenOver: this.takings.findLast((one) => one.homeNodeId === homeNodeId)?.isPlanned === false,
      afterMinutes: FAILBACK_MINUTES_DEFAULT,
      nowMs: this.nowMs,
    });
    this.#failbacks[homeNodeId] = state;
    if (isDue) this.move(homeNodeId);
  }

  #stall(id: NodeId): void {
    const dueMs = this.#nextStallMs[id];
    if (this.stallGapMs === undefined || (dueMs !== undefined && this.nowMs < dueMs)) return;
    const forMs = dueMs === undefined ? 0 : this.#rng.integer(50, 400);
    this.freeze(id, forMs);
    this.#nextStallMs[id] = this.nowMs + forMs + this.#rng.integer(...this.stallGapMs);
  }

  #noteTaking(homeNodeId: NodeId, to: NodeId): void {
    const { generation, isPlanned } = this.#get(homeNodeId, to).state;
    if (generation <= this.#generations[homeNodeId]) return;
    this.#generations[homeNodeId] = generation;
    this.takings.push({ homeNodeId, to, isPlanned: isPlanned === true, atWallMs: this.nowMs });
  }
}
