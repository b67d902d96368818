/** Decides when the surge plan starts and ends. */
import type { QueueLoad, SurgeLoad } from '#cluster/contracts/surge.js';
import type { SurgePlan } from '#cluster/schema/surge.js';
import type { Surge } from '../schemas.js';

export interface LoadTrend {
  readonly load: SurgeLoad;
  /** `high` passes a threshold. `low` is clearly below both, so that a load near a threshold does not toggle the plan. */
  readonly level: 'high' | 'between' | 'low';
  /** The monotonic times of the first and the last consecutive report with this level. */
  readonly sinceMs: number;
  readonly untilMs: number;
}

export type SurgeDecision =
  | { readonly kind: 'start'; readonly cause: Surge['cause'] }
  | { readonly kind: 'end' };

const LOW_WAIT_SHARE = 0.5;
const LOW_TRUNK_MARGIN_PERCENT = 10;
/** A user who ends the plan under load does not want it to start again at once. */
const PAUSE_AFTER_MANUAL_END_MS = 30 * 60_000;

function levelOf({ waitSeconds, trunkPercent }: SurgeLoad, plan: SurgePlan): LoadTrend['level'] {
  if (waitSeconds >= plan.waitSeconds || trunkPercent >= plan.trunkPercent) return 'high';
  const isWaitLow = waitSeconds <= plan.waitSeconds * LOW_WAIT_SHARE;
  return isWaitLow && trunkPercent <= plan.trunkPercent - LOW_TRUNK_MARGIN_PERCENT ? 'low' : 'between';
}

/** @param before Undefined if there is no recent report. */
export function followLoad(
  before: LoadTrend | undefined,
  { queues, trunkPercent }: { readonly queues: readonly QueueLoad[]; readonly trunkPercent: number },
  plan: SurgePlan,
  nowMs: number,
): LoadTrend {
  const waits = queues.flatMap(({ waiting, waitSeconds }) => (waiting >= plan.waitingMin ? waitSeconds : []));
  const load = { waitSeconds: Math.max(0, ...waits), trunkPercent };
  const level = levelOf(load, plan);
  return { load, level, sinceMs: before?.level === level ? before.sinceMs : nowMs, untilMs: nowMs };
}

/** @param latest The newest run of the plan. */
export function decideSurge(
  plan: SurgePlan,
  latest: Surge | undefined,
  { load, level, sinceMs, untilMs }: LoadTrend,
  nowWallMs: number,
): SurgeDecision | undefined {
  const seconds = (untilMs - sinceMs) / 1000;
  if (latest?.endedWallMs === null) {
    const isOver = level === 'low' && seconds >= plan.endAfterSeconds && nowWallMs >= latest.untilWallMs;
    return isOver ? { kind: 'end' } : undefined;
  }
  const isPaused =
    typeof latest?.endedBy === 'string' && nowWallMs - latest.endedWallMs < PAUSE_AFTER_MANUAL_END_MS;
  if (!plan.isAutomatic || isPaused || level !== 'high' || seconds < plan.startAfterSeconds) return undefined;
  return { kind: 'start', cause: load.waitSeconds >= plan.waitSeconds ? 'wait' : 'trunks' };
}
