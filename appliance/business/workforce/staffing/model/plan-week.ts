/** The costly computations of forecasts and rosters. They take and return plain data, so a worker can run them. Pure. */
import type { Member, RosterWeek } from '../roster-week.js';
import type { RosterView } from '../schemas.js';
import { Coverage } from './coverage.js';
import { planStaffing, type Demand, type Scenario, type StaffingOptions } from './demand.js';
import { backtest, type History } from './forecast.js';
import { proposeRoster } from './propose-roster.js';
import { spanOf, type Shift } from './shifts.js';
import { datesOf, range, WEEK_SLOTS } from './week.js';

/** One of these functions, run in another thread. */
export type InWorker<Plan extends (input: never) => unknown> = (
  input: Parameters<Plan>[0],
) => Promise<ReturnType<Plan>>;

interface WeekInput {
  readonly roster: RosterWeek;
  readonly demands: readonly Demand[];
}

/** Returns the agents that a department needs, and how accurate its forecast has been. */
export function sizeDepartment(input: {
  readonly demand: Demand;
  readonly history: History;
  readonly options: StaffingOptions;
  readonly scenario: Scenario;
}) {
  const { demand, history, options, scenario } = input;
  return { ...planStaffing(demand, options, scenario), backtest: backtest([history]) ?? null };
}

export function describeCoverage({ roster, demands }: WeekInput): RosterView['coverage'] {
  const { week, rules, members } = roster;
  const coverage = new Coverage(demands, rules.value.shrinkagePercent);
  for (const member of members)
    for (const shift of [...member.neighbours, ...member.row.draft])
      coverage.add(member, spanOf(week, shift));
  return demands.map(({ departmentId }) => ({
    departmentId,
    slots: range(WEEK_SLOTS).map((slot) => {
      const { scheduled, required, missingSkills } = coverage.at(departmentId, slot);
      return { scheduled, required, missingSkills };
    }),
  }));
}

/**
 * Proposes shifts for some agents from `firstDate` on, around all other draft shifts.
 * @returns The new shifts by agent ID.
 */
export function proposeShifts(
  input: WeekInput & { readonly planned: readonly Member[]; readonly firstDate: string },
  progress?: { readonly report: (done: number, total: number) => void },
): ReadonlyMap<string, readonly Shift[]> {
  const { roster, demands, planned, firstDate } = input;
  const { week, rules, members } = roster;
  const coverage = new Coverage(demands, rules.value.shrinkagePercent);
  const candidates = members.flatMap((member) => {
    const isPlanned = planned.includes(member);
    const kept = member.row.draft.filter(({ date }) => !isPlanned || date < firstDate);
    const candidate = { ...member, fixed: [...member.neighbours, ...kept] };
    for (const shift of candidate.fixed) coverage.add(member, spanOf(week, shift));
    return isPlanned ? [candidate] : [];
  });
  const choices = datesOf(week)
    .filter((date) => date >= firstDate)
    .flatMap((date) => rules.value.patterns.map(({ from, to }) => ({ date, from, to })));
  return proposeRoster(week, choices, candidates, coverage, progress?.report);
}
