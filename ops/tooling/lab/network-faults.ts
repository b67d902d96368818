/**
 * Injects network faults into a lab site (partitions, unplugged cables, WAN impairment) and tracks them, so that they
 * can be shown and undone.
 */
import { opsErrors } from '../../errors.js';
import type { BoxNetwork } from './box-network.js';
import type { BoxPlan } from './box-plan.js';
import type { Cut } from './network-commands.js';
import type { Impairment } from './wan/impairment.js';

export interface PartitionOptions {
  /** Blocks only this kind of traffic. Default: all traffic. */
  readonly only?: NonNullable<Cut['only']>;
  /** Blocks only traffic from the first to the second. Default: both directions. */
  readonly isOneWay?: boolean;
}

export interface WanStatus {
  readonly location: string;
  readonly impairment: Impairment;
}

export interface NetworkFaultStatus {
  readonly cuts: readonly Cut[];
  /** Nodes and clients whose cable is unplugged. */
  readonly unplugged: readonly string[];
  readonly wans: readonly WanStatus[];
}

function isSameCut(one: Cut, other: Cut): boolean {
  return one.from === other.from && one.to === other.to && one.only === other.only;
}

export class NetworkFaults {
  readonly #plan: BoxPlan;
  readonly #network: BoxNetwork;
  readonly #unplugged = new Set<string>();
  #cuts: readonly Cut[] = [];

  constructor(plan: BoxPlan, network: BoxNetwork) {
    this.#plan = plan;
    this.#network = network;
  }

  status(): NetworkFaultStatus {
    return {
      cuts: this.#cuts,
      unplugged: [...this.#unplugged],
      wans: this.#plan.wans.map(({ location }) => ({
        location,
        impairment: this.#network.impairmentOf(location),
      })),
    };
  }

  /** Blocks traffic between two nodes or clients, in addition to existing partitions. */
  async partition(one: string, other: string, options: PartitionOptions = {}): Promise<void> {
    const only = options.only === undefined ? {} : { only: options.only };
    const wanted: Cut[] = [
      { from: one, to: other, ...only },
      ...(options.isOneWay === true ? [] : [{ from: other, to: one, ...only }]),
    ];
    const added = wanted.filter((cut) => !this.#cuts.some((known) => isSameCut(known, cut)));
    await this.#setCuts([...this.#cuts, ...added]);
  }

  /** Unplugs the cable of a node or client. Its processes keep running. */
  async unplug(spaceId: string): Promise<void> {
    await this.#network.setPort(spaceId, 'down');
    this.#unplugged.add(spaceId);
  }

  async plug(spaceId: string): Promise<void> {
    await this.#network.setPort(spaceId, 'up');
    this.#unplugged.delete(spaceId);
  }

  /** Clears the unplugged flag, because a node that lost power boots with its cable plugged in. */
  forgetCable(spaceId: string): void {
    this.#unplugged.delete(spaceId);
  }

  /**
   * Changes the impairment of a WAN link. Omitted fields keep their values.
   * @throws LAB_BAD_ARGUMENT if the location has no WAN link.
   */
  wan(location: string, change: Partial<Impairment>): Promise<Impairment> {
    const locations = this.#plan.wans.map((wan) => wan.location);
    if (!locations.some((known) => known === location)) {
      throw opsErrors.LAB_BAD_ARGUMENT({
        argument: '--place',
        problem: `there is no WAN to "${location}"`,
        fix: `Name one of: ${locations.join(', ')}.`,
      });
    }
    return this.#network.impair(location, change);
  }

  /** Removes all partitions, reconnects cables and resets the WAN links. */
  async heal(): Promise<void> {
    await this.#setCuts([]);
    for (const spaceId of [...this.#unplugged]) await this.plug(spaceId);
    await this.#network.resetWans();
  }

  async #setCuts(cuts: readonly Cut[]): Promise<void> {
    await this.#network.cut(cuts);
    this.#cuts = cuts;
  }
}
