/**
 * Proposes a week's shifts. Agents take turns to get the permitted shift that closes the most gaps, which spreads the
 * hours evenly. Each shift is then withdrawn and placed again, because later choices may have made it unnecessary. The
 * result breaks no rule, but is not guaranteed to be optimal. Pure and deterministic.
 */
import { sum } from '#cluster/base/lists.js';
import type { Coverage, Qualified } from './coverage.js';
import { findViolations, spanOf, type Constraints, type Shift, type Span } from './shifts.js';
import { WEEK_SLOTS } from './week.js';

export interface Candidate extends Qualified {
  readonly agentId: string;
  readonly constraints: Constraints;
  /** The shifts that stay, including those of the weeks before and after. */
  readonly fixed: readonly Shift[];
}

interface Option extends Span {
  readonly shift: Shift;
}

const IMPROVEMENT_PASSES = 2;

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
  const plans = candidates.map((agent) => ({
    agent,
    fixed: agent.fixed.map((shift) => spanOf(week, shift)),
    chosen: new Set<Option>(),
  }));

  const addBestShift = ({ agent, fixed, chosen }: (typeof plans)[number]): boolean => {
    const others = [...fixed, ...chosen];
    const inWeek = others.filter(({ start }) => start >= 0 && start < WEEK_SLOTS);
    const slotsLeft = 2 * agent.constraints.weeklyHoursMax - sum(inWeek.map(({ start, end }) => end - start));
    let best: Option | undefined;
    let bestScore = 0;
    for (const option of options) {
      const slots = option.end - option.start;
      if (slots > slotsLeft || findViolations(option, others, agent.constraints).length > 0) continue;
      const score = coverage.gainOf(agent, option) / slots;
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
      for (const option of [...plan.chosen]) {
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
