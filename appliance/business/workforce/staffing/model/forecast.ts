/**
 * Forecasts half-hour call volumes as level × weekday index × intraday profile. The level is exponentially smoothed, so
 * it follows a flu season. The weekday index uses the interquartile mean, so that a holiday does not distort it. Pure.
 */
import { sum } from '#cluster/base/lists.js';
import { DAY_SLOTS, range } from './week.js';

/** The calls in each half hour of consecutive days, oldest first. A day without data is undefined. */
export type History = readonly (readonly number[] | undefined)[];

export const HISTORY_DAYS_MIN = 14;
const PATTERN_WEEKS = 8;
const BACKTEST_WEEKS = 4;
export const HISTORY_DAYS = 7 * (PATTERN_WEEKS + BACKTEST_WEEKS);

const LEVEL_SMOOTHING = 0.15;
/** A single day counts as at most this factor above or below the level. */
const LEVEL_STEP_MAX = 1.5;

export function countDays(history: History): number {
  return history.filter((day) => day !== undefined).length;
}

function interquartileMean(values: readonly number[]): number {
  const cut = Math.floor(values.length / 4);
  const middle = values.toSorted((a, b) => a - b).slice(cut, values.length - cut);
  return middle.length === 0 ? 0 : sum(middle) / middle.length;
}

/**
 * Returns the expected calls in each half hour of the seven days that follow the history. Later weeks have the same
 * forecast.
 * @returns Undefined if the last eight weeks have fewer than `HISTORY_DAYS_MIN` days with data.
 */
export function forecastWeek(history: History): number[][] | undefined {
  const recent = history.slice(-7 * PATTERN_WEEKS);
  if (countDays(recent) < HISTORY_DAYS_MIN) return undefined;
  /** 0 is the weekday of the first forecast day. */
  const positionOf = (at: number): number => (((at - recent.length) % 7) + 7) % 7;
  const weekdays = range(7).map((position) =>
    recent.flatMap((day, at) => (day !== undefined && positionOf(at) === position ? [day] : [])),
  );
  const usual = weekdays.map((days) => interquartileMean(days.map(sum)));
  const busiest = Math.max(...usual);
  let level = 1;
  for (const [at, day] of recent.entries()) {
    const expected = usual[positionOf(at)] ?? 0;
    if (day === undefined || expected === 0) continue;
    const seen = Math.min(level * LEVEL_STEP_MAX, Math.max(level / LEVEL_STEP_MAX, sum(day) / expected));
    // A quiet weekday has few calls and says less about the level.
    level += LEVEL_SMOOTHING * (expected / busiest) * (seen - level);
  }
  return weekdays.map((days, position) => {
    const profile = range(DAY_SLOTS).map((slot) => sum(days.map((day) => day[slot] ?? 0)));
    const scale = (level * (usual[position] ?? 0)) / Math.max(1, sum(profile));
    return profile.map((calls) => calls * scale);
  });
}

export interface Backtest {
  readonly weeks: number;
  /** Weighted absolute percentage error (WAPE) of the half hours. */
  readonly errorPercent: number;
  /** WAPE of the daily totals. */
  readonly dailyErrorPercent: number;
  /** WAPE of the half hours if "same time last week" is used as the forecast. */
  readonly naiveErrorPercent: number;
}

/**
 * Forecasts each of the last four weeks from the days before it, and compares the result with what happened.
 * @param histories One for each department; their errors are added.
 * @returns Undefined if there is too little history or it has no calls.
 */
export function backtest(histories: readonly History[]): Backtest | undefined {
  const days = histories.flatMap((history) =>
    range(BACKTEST_WEEKS).flatMap((week) => {
      const origin = Math.max(0, history.length - 7 * (week + 1));
      return (forecastWeek(history.slice(0, origin)) ?? []).flatMap((forecast, day) => {
        const actual = history[origin + day];
        const naive = history[origin + day - 7];
        return actual === undefined || naive === undefined ? [] : [{ week, actual, forecast, naive }];
      });
    }),
  );
  const calls = sum(days.map(({ actual }) => sum(actual)));
  if (calls === 0) return undefined;
  const percentOf = (errors: readonly number[]): number => (100 * sum(errors.map(Math.abs))) / calls;
  const slotErrors = (name: 'forecast' | 'naive'): number[] =>
    days.flatMap((day) => day.actual.map((actual, slot) => actual - (day[name][slot] ?? 0)));
  return {
    weeks: new Set(days.map(({ week }) => week)).size,
    errorPercent: percentOf(slotErrors('forecast')),
    dailyErrorPercent: percentOf(days.map(({ actual, forecast }) => sum(actual) - sum(forecast))),
    naiveErrorPercent: percentOf(slotErrors('naive')),
  };
}
