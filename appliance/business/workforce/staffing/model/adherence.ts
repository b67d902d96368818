/** Compares an agent's published shifts with the recorded agent states. Pure. */
import { sum } from '#cluster/base/lists.js';
import type { AdherenceView } from '../schemas.js';

export interface Period {
  readonly fromWallMs: number;
  readonly toWallMs: number;
}

/** A period in which the agent was logged in. */
export interface LoggedIn extends Period {
  /** Ready, ringing, talking or in wrap-up. */
  readonly isWorking: boolean;
}

/** Joins overlapping periods. Two nodes may both record an agent during a takeover. */
function merge(periods: readonly Period[]): Period[] {
  const merged: Period[] = [];
  for (const period of periods.toSorted((a, b) => a.fromWallMs - b.fromWallMs)) {
    const last = merged.at(-1);
    if (last === undefined || last.toWallMs < period.fromWallMs) merged.push(period);
    else merged[merged.length - 1] = { ...last, toWallMs: Math.max(last.toWallMs, period.toWallMs) };
  }
  return merged;
}

function intersect(some: readonly Period[], others: readonly Period[]): Period[] {
  return merge(some)
    .flatMap((a) =>
      others.map((b) => ({
        fromWallMs: Math.max(a.fromWallMs, b.fromWallMs),
        toWallMs: Math.min(a.toWallMs, b.toWallMs),
      })),
    )
    .filter(({ fromWallMs, toWallMs }) => fromWallMs < toWallMs);
}

const lengthOf = (periods: readonly Period[]): number =>
  sum(periods.map((one) => one.toWallMs - one.fromWallMs));

export function measureAdherence(
  period: Period,
  shifts: readonly Period[],
  states: readonly LoggedIn[],
): Omit<AdherenceView, 'agentId'> {
  const scheduled = intersect(shifts, [period]);
  const working = states.filter(({ isWorking }) => isWorking);
  const adherentMs = lengthOf(intersect(working, scheduled));
  return {
    scheduledMs: lengthOf(scheduled),
    adherentMs,
    notReadyMs: lengthOf(intersect(states, scheduled)) - adherentMs,
    unscheduledMs: lengthOf(intersect(working, [period])) - adherentMs,
  };
}
