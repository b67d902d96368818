/** Forecasts when a node's resources run out, from a straight line through their daily peaks. Pure. */
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import type { UsageSample } from '#cluster/contracts/host.js';

export const RESOURCES = ['dataDisk', 'systemDisk', 'memory', 'liveState', 'cpu', 'calls'] as const;

export interface Forecast {
  readonly resource: (typeof RESOURCES)[number];
  readonly peakPercent: number;
  readonly trend: 'unknown' | 'steady' | 'rising';
  readonly daysLeft: number | null;
}

/** A shorter history would mistake the days after a weekend for growth. */
const DAYS_MIN = 7;
/** The share of the variation that the line must explain. A single step explains up to 0.75. */
const FIT_MIN = 0.8;
const DAYS_MAX = 3650;

const mean = (values: readonly number[]): number => sum(values) / values.length;

/** @param peaks Percentages, keyed by day; the last 24 hours are day 0. */
function forecastOne(peaks: ReadonlyMap<number, number>): Omit<Forecast, 'resource'> {
  const peakPercent = peaks.get(0) ?? 0;
  const shown = { peakPercent: Math.round(peakPercent), daysLeft: null };
  if (peaks.size < DAYS_MIN) return { ...shown, trend: 'unknown' };
  const [meanDay, meanPeak] = [mean([...peaks.keys()]), mean([...peaks.values()])];
  const points = [...peaks].map(([day, peak]) => ({ x: day - meanDay, y: peak - meanPeak }));
  const covariance = mean(points.map(({ x, y }) => x * y));
  const perDay = covariance / mean(points.map(({ x }) => x * x));
  const fit = (perDay * covariance) / mean(points.map(({ y }) => y * y));
  const daysLeft = Math.max(0, Math.floor((100 - peakPercent) / perDay));
  return perDay > 0 && fit >= FIT_MIN && daysLeft <= DAYS_MAX
    ? { ...shown, trend: 'rising', daysLeft }
    : { ...shown, trend: 'steady' };
}

/** @param callsMax The number of calls on this node at which the site reaches its capacity. */
export function forecastUsage(samples: readonly UsageSample[], callsMax: number): readonly Forecast[] {
  const lastWallMs = samples.at(-1)?.wallMs ?? 0;
  return RESOURCES.map((resource) => {
    const peaks = new Map<number, number>();
    for (const sample of samples) {
      const day = -Math.floor((lastWallMs - sample.wallMs) / DAY_MS);
      const percent =
        resource === 'calls' ? (100 * sample.calls) / Math.max(1, callsMax) : sample[`${resource}Percent`];
      peaks.set(day, Math.max(percent, peaks.get(day) ?? 0));
    }
    return { resource, ...forecastOne(peaks) };
  });
}
