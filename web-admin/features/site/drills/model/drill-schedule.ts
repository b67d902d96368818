/** When a scheduled drill is due, and when it is overdue. Pure. */
import { addDays, dayOf, listDays, wallMsOf, weekdayOf } from '#cluster/base/calendar.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Operation } from '#ops/runner/plan.js';

export const PERIODS = ['never', 'day', 'week', 'month'] as const;

export interface DrillSchedule {
  readonly every: (typeof PERIODS)[number];
  /** The day of the week (1 is Monday) or of the month (up to 28). Otherwise ignored. */
  readonly day: number;
  /** `HH:MM` in the hospital's time zone. */
  readonly time: string;
}

export interface ActiveSchedule extends DrillSchedule {
  /** Times before this one are not due, so that a new schedule does not start with an overdue drill. */
  readonly sinceWallMs: number;
}

const DAYS_SEARCHED = 33;
/** A drill starts at most this late, so that one planned for the night never runs in the day. It is then overdue. */
const LATE_MS_MAX = HOUR_MS;

/** Returns the times of the schedule within a month of `aroundWallMs`, in order. */
function listTimes(schedule: DrillSchedule, aroundWallMs: number, zone: string): readonly number[] {
  const { every, day, time } = schedule;
  if (every === 'never') return [];
  const today = dayOf(aroundWallMs, zone);
  return listDays([addDays(today, -DAYS_SEARCHED), addDays(today, DAYS_SEARCHED)])
    .filter(
      (date) => every === 'day' || (every === 'week' ? weekdayOf(date) + 1 : Number(date.slice(8))) === day,
    )
    .map((date) => wallMsOf(Date.parse(`${date}T${time}Z`), zone));
}

export interface DrillStanding {
  readonly nextWallMs: number | undefined;
  /** A regular time before `nextWallMs` is skipped, because the schedule is not yet in force. */
  readonly isPostponed: boolean;
  readonly isDue: boolean;
  /** When `isDue` or `missedWallMs` can next change without a new operation. Infinity if never. */
  readonly changesWallMs: number;
  /** The scheduled time that was missed, unless a drill has been completed since. */
  readonly missedWallMs: number | undefined;
  /** When the last completed drill started, if it failed. */
  readonly failedWallMs: number | undefined;
}

/** @param recent The latest operations of this kind, latest first. An aborted one is neither repeated nor counted. */
export function decideStanding(
  schedule: ActiveSchedule,
  recent: readonly Pick<Operation, 'state' | 'startedWallMs'>[],
  nowWallMs: number,
  zone: string,
): DrillStanding {
  const regular = listTimes(schedule, nowWallMs, zone);
  const times = regular.filter((wallMs) => wallMs >= schedule.sinceWallMs);
  const due = times.find((wallMs) => wallMs <= nowWallMs && nowWallMs < wallMs + LATE_MS_MAX);
  const passed = times.findLast((wallMs) => wallMs + LATE_MS_MAX <= nowWallMs);
  const counted = recent.filter(({ state }) => state !== 'aborted');
  const completed = counted.find(({ state }) => state === 'passed' || state === 'failed');
  return {
    nextWallMs: times.find((wallMs) => wallMs > nowWallMs),
    isPostponed: regular.some((wallMs) => wallMs > nowWallMs && wallMs < schedule.sinceWallMs),
    changesWallMs: Math.min(
      ...times.flatMap((wallMs) => [wallMs, wallMs + LATE_MS_MAX]).filter((wallMs) => wallMs > nowWallMs),
    ),
    isDue: due !== undefined && recent.every(({ startedWallMs }) => startedWallMs < due),
    missedWallMs:
      passed !== undefined && counted.every(({ startedWallMs }) => startedWallMs < passed)
        ? passed
        : undefined,
    failedWallMs: completed?.state === 'failed' ? completed.startedWallMs : undefined,
  };
}
