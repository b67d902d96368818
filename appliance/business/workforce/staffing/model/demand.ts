/** Turns a department's forecast into the agents that it needs, normally and in a what-if scenario. Pure. */
import { sum } from '#cluster/base/lists.js';
import type { ServiceTarget } from '../../../telephony/queue-metrics/model/queue-metrics.js';
import type { Forecast } from '../schemas.js';
import { agentsNeeded, predict, withShrinkage, type Traffic } from './erlang.js';
import { SLOT_MINUTES } from './week.js';

export interface Demand {
  readonly departmentId: string;
  readonly isEmergency: boolean;
  /** Expected calls in each slot of the week. */
  readonly calls: readonly number[];
  readonly handleSeconds: number;
  readonly target: ServiceTarget;
  /** Skills that routing rules require for some of the department's calls. */
  readonly skills: readonly string[];
}

/** A half hour with fewer expected calls, that is one call in two hours, needs no agent of its own. */
const CALLS_MIN = 0.25;

export function erlangsOf({ calls, handleSeconds }: Demand, slot: number): number {
  return ((calls[slot] ?? 0) * handleSeconds) / (SLOT_MINUTES * 60);
}

/** An emergency department needs an agent at all times. */
export function needsStaff({ calls, isEmergency }: Demand, slot: number): boolean {
  return isEmergency || (calls[slot] ?? 0) >= CALLS_MIN;
}

export interface Scenario {
  /** 100 is the forecast. */
  readonly volumePercent: number;
  /** 100 is the measured handle time. */
  readonly handlePercent: number;
  /** The fraction of the department's seats that cannot take calls, from 0 to 1. */
  readonly lostShare: number;
}

export interface StaffingOptions {
  readonly shrinkagePercent: number;
  /** Selects Erlang A. */
  readonly patienceSeconds: number | undefined;
}

type Staffing = Pick<Forecast, 'slots' | 'serviceLevelPercent' | 'abandonmentPercent'>;

export function planStaffing(demand: Demand, options: StaffingOptions, scenario: Scenario): Staffing {
  const { shrinkagePercent, patienceSeconds } = options;
  const changed: Demand = {
    ...demand,
    calls: demand.calls.map((calls) => (calls * scenario.volumePercent) / 100),
    handleSeconds: (demand.handleSeconds * scenario.handlePercent) / 100,
  };
  const trafficOf = (of: Demand, slot: number): Traffic => ({
    erlangs: erlangsOf(of, slot),
    handleSeconds: of.handleSeconds,
    patienceSeconds,
  });
  const neededFor = (of: Demand, slot: number): number =>
    needsStaff(of, slot) ? Math.max(1, agentsNeeded(trafficOf(of, slot), of.target)) : 0;
  const remaining = 1 - scenario.lostShare;
  const slots = changed.calls.map((calls, slot) => {
    const needed = neededFor(demand, slot);
    // If no seat remains, the whole team has to move to other seats.
    const scenarioNeeded = Math.ceil(neededFor(changed, slot) / (remaining > 0 ? remaining : 1));
    return {
      calls,
      agents: withShrinkage(needed, shrinkagePercent),
      scenarioAgents: withShrinkage(scenarioNeeded, shrinkagePercent),
      result: predict(trafficOf(changed, slot), needed * remaining, demand.target.seconds),
    };
  });
  const staffed = slots.filter(({ scenarioAgents }) => scenarioAgents > 0);
  const offered = sum(staffed.map(({ calls }) => calls));
  const percentOf = (name: 'serviceLevel' | 'abandonment'): number | null =>
    offered === 0 ? null : (100 * sum(staffed.map(({ calls, result }) => calls * result[name]))) / offered;
  return {
    slots: slots.map(({ calls, agents, scenarioAgents }) => ({ calls, agents, scenarioAgents })),
    serviceLevelPercent: percentOf('serviceLevel'),
    abandonmentPercent: patienceSeconds === undefined ? null : percentOf('abandonment'),
  };
}
