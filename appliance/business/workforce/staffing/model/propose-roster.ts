/**
 * Proposes a week's shifts. The emergency departments are staffed first, and those shifts stay. Agents then take turns to get
 * the permitted shift that closes the most gaps, which spreads the hours evenly. Each such shift is withdrawn and placed again,
 * because later choices may have made it unnecessary. The result breaks no rule, but may not be optimal. Pure and deterministic.
 */
import { sum } from '#cluster/base/lists.js';
import { departmentsAt, type Coverage, type Qualified } from './coverage.js';
import { findViolations, spanOf, type Constraints, type Shift, type Span } from './shifts.js';
import { range, WEEK_SLOTS } from './week.js';

export interface Candidate extends Qualified {
  readonly agentId: string;
  readonly constraints: Constraints;
  /** The shifts that stay, including those of the weeks before and after. */
  readonly fixed: readonly Shift[];
}

interface Option extends Span {
  readonly shift: Shift;
}

interface Plan {
  readonly agent: Candidate;
  readonly fixed: readonly Span[];
  readonly chosen: Set<Option>;
}

const IMPROVEMENT_PASSES = 2;
/** Bounds the search for a week in which no emergency department is ever empty. */
const TRIED_SHIFTS_MAX = 5000;

const lengthOf = ({ start, end }: Span): number => end - start;

function slotsLeftOf({ agent, fixed, chosen }: Plan): number {
  const inWeek = [...fixed, ...chosen].filter(({ start }) => start >= 0 && start < WEEK_SLOTS);
  return 2 * agent.constraints.weeklyHoursMax - sum(inWeek.map(lengthOf));
}

function isPermitted(plan: Plan, option: Option): boolean {
  const { agent, fixed, chosen } = plan;
  return (
    lengthOf(option) <= slotsLeftOf(plan) &&
    findViolations(option, [...fixed, ...chosen], agent.constraints).length === 0
  );
}

/**
 * Staffs the empty half hours of the emergency departments in time order, each with the shift that reaches furthest. At a dead end
 * it undoes earlier choices. If that finds no complete week, it leaves out the half hours that it cannot staff.
 */
function staffEmergencies(plans: readonly Plan[], options: readonly Option[], coverage: Coverage): void {
  const latestFirst = options.toSorted((a, b) => b.end - a.end);
  // An agent who is away for much of the week must be used while that is possible.
  const slotsAwayOf = ({ agent: { constraints } }: Plan, slot: number): number =>
    sum([...constraints.blocked, ...constraints.unlicensed].filter(({ end }) => end > slot).map(lengthOf));
  const listChoices = (slot: number, departmentId: string) => {
    const qualified = plans
      .filter(({ agent }) => departmentsAt(agent, slot).includes(departmentId))
      .sort((a, b) => slotsAwayOf(b, slot) - slotsAwayOf(a, slot) || slotsLeftOf(b) - slotsLeftOf(a));
    return latestFirst
      .filter(({ start, end }) => start <= slot && slot < end)
      .flatMap((option) => qualified.flatMap((plan) => (isPermitted(plan, option) ? { plan, option } : [])));
  };
  const gaps = range(WEEK_SLOTS)
    .flatMap((slot) => coverage.listEmptyEmergencies(slot).map((departmentId) => ({ slot, departmentId })))
    .filter(({ slot, departmentId }) => listChoices(slot, departmentId).length > 0);
  let tried = 0;
  const staffFrom = (first: number, maySkip: boolean): boolean => {
    for (const [at, { slot, departmentId }] of gaps.entries().drop(first)) {
      if (!coverage.listEmptyEmergencies(slot).includes(departmentId)) continue;
      for (const { plan, option } of listChoices(slot, departmentId)) {
        tried += 1;
        if (tried > TRIED_SHIFTS_MAX && !maySkip) return false;
        plan.chosen.add(option);
        coverage.add(plan.agent, option);
        if (staffFrom(at + 1, maySkip)) return true;
        plan.chosen.delete(option);
        coverage.remove(plan.agent, option);
      }
      if (!maySkip) return false;
    }
    return true;
  };
  if (!staffFrom(0, false)) staffFrom(0, true);
}

/**
 * @param choices The shifts that may be assigned.
 * @param coverage Holds all shifts that stay. The proposed shifts are added to it.
 * @param report Receives the number of completed passes.
 * @returns The new shifts by agent ID, in time order.
 */
export function proposeRoster(
  week: string,
  choices: readonly Shift[],
  candidates: readonly Candidate[],
  coverage: Coverage,
  report?: (done: number, total: number) => void,
): Map<string, Shift[]> {
  const options = choices.map((shift): Option => ({ ...spanOf(week, shift), shift }));
  const plans = candidates.map((agent): Plan => ({
    agent,
    fixed: agent.fixed.map((shift) => spanOf(week, shift)),
    chosen: new Set<Option>(),
  }));

  staffEmergencies(plans, options, coverage);
  const forEmergencies = new Map(plans.map((plan) => [plan, new Set(plan.chosen)]));

  const addBestShift = (plan: Plan): boolean => {
    const { agent, chosen } = plan;
    let best: Option | undefined;
    let bestScore = 0;
    for (const option of options) {
      if (!isPermitted(plan, option)) continue;
      const score = coverage.gainOf(agent, option) / lengthOf(option);
      if (score > bestScore) [best, bestScore] = [option, score];
    }
    if (best === undefined) return false;
    chosen.add(best);
    coverage.add(agent, best);
    return true;
  };

  for (let pass = 0; pass <= IMPROVEMENT_PASSES; pass += 1) {
    report?.(pass, IMPROVEMENT_PASSES + 1);
    for (const plan of plans) {
      for (const option of plan.chosen.difference(forEmergencies.get(plan) ?? new Set())) {
        plan.chosen.delete(option);
        coverage.remove(plan.agent, option);
        addBestShift(plan);
      }
    }
    for (let isGrowing = true; isGrowing;) {
      isGrowing = false;
      for (const plan of plans) {
        if (addBestShift(plan)) isGrowing = true;
      }
    }
  }
  return new Map(
    plans.map(({ agent, chosen }) => [
      agent.agentId,
      [...chosen].sort((a, b) => a.start - b.start).map(({ shift }) => shift),
    ]),
  );
}
