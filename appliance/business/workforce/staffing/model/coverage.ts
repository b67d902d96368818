/**
 * Compares the agents on duty with the agents required. An agent serves all of their departments at once, so each
 * department's load is spread over its agents on duty, and a department is sized with Erlang C for everything that those
 * agents carry. This is exact for separate teams and for one shared team, and an approximation in between. Pure.
 */
import { sum } from '#cluster/base/lists.js';
import { erlangsOf, needsStaff, type Demand } from './demand.js';
import { agentsNeeded, withShrinkage } from './erlang.js';
import type { Span } from './shifts.js';
import { DAY_SLOTS, range, WEEK_SLOTS } from './week.js';

export interface Qualified {
  /** For each day of the week, the departments whose calls the agent may take. */
  readonly departmentsByDay: readonly (readonly string[])[];
  readonly skills: readonly string[];
}

export interface SlotCoverage {
  readonly scheduled: number;
  readonly required: number;
  /** Required skills that no scheduled agent has. */
  readonly missingSkills: readonly string[];
}

const UNSTAFFED_WEIGHT = 3;
const EMERGENCY_WEIGHT = 10;

export class Coverage {
  readonly #demands: readonly Demand[];
  readonly #shrinkagePercent: number;
  readonly #onDuty: Qualified[][] = range(WEEK_SLOTS).map(() => []);
  /** Results by slot, until its agents change. */
  readonly #computed = new Map<number, ReadonlyMap<string, SlotCoverage & { readonly demand: Demand }>>();

  constructor(demands: readonly Demand[], shrinkagePercent: number) {
    this.#demands = demands;
    this.#shrinkagePercent = shrinkagePercent;
  }

  /** The part of the span outside the week is ignored. */
  add(agent: Qualified, span: Span): void {
    this.#change(span, (agents) => [...agents, agent]);
  }

  remove(agent: Qualified, span: Span): void {
    this.#change(span, (agents) => agents.filter((other) => other !== agent));
  }

  at(departmentId: string, slot: number): SlotCoverage {
    return this.#compute(slot).get(departmentId) ?? { scheduled: 0, required: 0, missingSkills: [] };
  }

  /** Returns the emergency departments that have no agent in a slot. */
  listEmptyEmergencies(slot: number): readonly string[] {
    const staffed = (this.#onDuty[slot] ?? []).flatMap((agent) => departmentsAt(agent, slot));
    return this.#demands.flatMap(({ departmentId, isEmergency }) =>
      isEmergency && !staffed.includes(departmentId) ? departmentId : [],
    );
  }

  /** Returns how much a further shift of this agent would help; 0 if it closes no gap. */
  gainOf(agent: Qualified, { start, end }: Span): number {
    let gain = 0;
    for (let slot = start; slot < Math.min(end, WEEK_SLOTS); slot += 1)
      for (const departmentId of departmentsAt(agent, slot)) {
        const found = this.#compute(slot).get(departmentId);
        if (found === undefined) continue;
        const { scheduled, required, missingSkills, demand } = found;
        gain += missingSkills.filter((skill) => agent.skills.includes(skill)).length;
        if (scheduled >= required) continue;
        const calls = ((demand.calls[slot] ?? 0) * (required - scheduled)) / required ** 2;
        const urgency = demand.isEmergency ? EMERGENCY_WEIGHT * UNSTAFFED_WEIGHT : UNSTAFFED_WEIGHT;
        gain += (1 + calls) * (scheduled === 0 ? urgency : 1);
      }
    return gain;
  }

  #change({ start, end }: Span, change: (agents: Qualified[]) => Qualified[]): void {
    for (let slot = Math.max(0, start); slot < Math.min(end, WEEK_SLOTS); slot += 1) {
      this.#onDuty[slot] = change(this.#onDuty[slot] ?? []);
      this.#computed.delete(slot);
    }
  }

  #compute(slot: number): ReadonlyMap<string, SlotCoverage & { readonly demand: Demand }> {
    const known = this.#computed.get(slot);
    if (known !== undefined) return known;
    const onDuty = this.#onDuty[slot] ?? [];
    const teams = this.#demands.map((demand) => ({
      demand,
      agents: onDuty.filter((agent) => departmentsAt(agent, slot).includes(demand.departmentId)),
    }));
    const loads = new Map<Qualified, number>();
    for (const { demand, agents } of teams)
      for (const agent of agents)
        loads.set(agent, (loads.get(agent) ?? 0) + erlangsOf(demand, slot) / agents.length);
    const computed = new Map(
      teams.map(({ demand, agents }) => {
        const { departmentId, handleSeconds, target, skills } = demand;
        const erlangs = Math.max(erlangsOf(demand, slot), sum(agents.map((agent) => loads.get(agent) ?? 0)));
        const needed = needsStaff(demand, slot)
          ? Math.max(1, agentsNeeded({ erlangs, handleSeconds }, target))
          : 0;
        const isMissing = (skill: string): boolean => !agents.some((agent) => agent.skills.includes(skill));
        const coverage = {
          demand,
          scheduled: agents.length,
          required: withShrinkage(needed, this.#shrinkagePercent),
          missingSkills: needed === 0 ? [] : skills.filter(isMissing),
        };
        return [departmentId, coverage] as const;
      }),
    );
    this.#computed.set(slot, computed);
    return computed;
  }
}

export function departmentsAt({ departmentsByDay }: Qualified, slot: number): readonly string[] {
  return departmentsByDay[Math.floor(slot / DAY_SLOTS)] ?? [];
}
