/**
 * The site and the load of the scale benchmark, both in proportion to the number of agents. Reception is always busy and has
 * a long queue, while appointments and emergency have free seats. Pure.
 */
import type { Layout } from '#cluster/base/site-layout.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { accountOf } from '../hospital/plan.js';

export const NUMBERS = { reception: '01065129000', appointments: '01065129114', emergency: '01065129120' };
export type Department = keyof typeof NUMBERS;

/** Two packets a second. Two cores cannot both generate and relay the full audio of 300 calls. */
export const RTP_EVERY = 25;

export interface Load {
  readonly agents: number;
  /** The seats of appointments, and also those of emergency. */
  readonly freeSeats: number;
  /** Connected or waiting, at any time. */
  readonly receptionCalls: number;
  /** The time between two new calls. */
  readonly intervalsMs: Readonly<Record<Department, number>>;
}

export function planLoad(agents: number): Load {
  const freeSeats = Math.round(agents * 0.03);
  return {
    agents,
    freeSeats,
    receptionCalls: agents - 2 * freeSeats + Math.round(agents / 4),
    // No interval is a multiple of another, so the calls do not keep arriving together.
    intervalsMs: { reception: 130_000 / agents, appointments: 310_000 / agents, emergency: 590_000 / agents },
  };
}

export function configureSite({ agents: count, freeSeats }: Load, layout: Layout = 'single'): CallConfigs {
  const { routing, telephony } = largeHospital(count, 1, {}, layout);
  const seats = telephony.seats.map((seat, index) => ({
    ...seat,
    departments: [['emergency', 'appointments'][Math.floor(index / freeSeats)] ?? 'reception'],
    takesEmergencies: index < freeSeats,
  }));
  const agents = telephony.agents.map((agent) => ({ ...agent, account: accountOf(agent.id) }));
  const trunks = telephony.trunks.map((trunk) => ({ ...trunk, callsMax: 2 * count }));
  return { routing, telephony: { ...telephony, seats, agents, trunks } };
}

/** Lists the new calls of a period in the order of their arrival. */
export function planArrivals(
  { intervalsMs }: Load,
  forMs: number,
): readonly { readonly department: Department; readonly atMs: number }[] {
  return (['reception', 'appointments', 'emergency'] as const)
    .flatMap((department) =>
      Array.from({ length: Math.round(forMs / intervalsMs[department]) }, (_, index) => ({
        department,
        atMs: (index + 0.5) * intervalsMs[department],
      })),
    )
    .toSorted((one, other) => one.atMs - other.atMs);
}

/**
 * Compares the calls per agent of the two nodes, in appointments, where the ACD has a choice of seats.
 * @param rung The extension that each call has rung.
 * @returns The difference in percent of the larger share; 100 if one node's agents got no call.
 */
export function compareShares({ telephony }: CallConfigs, rung: readonly string[]): number {
  const seats = telephony.seats.filter(({ departments }) => departments.includes('appointments'));
  const shares = Object.values(Object.groupBy(seats, ({ dispatchNode = '' }) => dispatchNode)).map(
    (ofNode = []) =>
      rung.filter((one) => ofNode.some(({ extension }) => extension === one)).length / ofNode.length,
  );
  return 100 * (1 - Math.min(...shares) / Math.max(...shares));
}
