/** Keeps the machine's usage at three resolutions. Pure. */
import { HOUR_MS } from '#cluster/base/durations.js';
import type { HistoryRange, UsageSample } from '#cluster/contracts/host.js';

export type UsageHistory = Readonly<Record<HistoryRange, readonly UsageSample[]>>;

export const NO_HISTORY: UsageHistory = { hour: [], day: [], month: [] };
export const SAMPLE_INTERVAL_MS = 10_000;

const DAY_STEP_MS = 300_000;

/** Averages samples, except for the number of calls, of which the peak matters. */
function mergeSamples(samples: readonly UsageSample[], wallMs: number): UsageSample {
  const mean = (field: keyof UsageSample): number =>
    Math.round((100 * samples.reduce((sum, sample) => sum + sample[field], 0)) / samples.length) / 100;
  return {
    wallMs,
    cpuPercent: mean('cpuPercent'),
    memoryPercent: mean('memoryPercent'),
    dataDiskPercent: mean('dataDiskPercent'),
    systemDiskPercent: mean('systemDiskPercent'),
    liveStatePercent: mean('liveStatePercent'),
    receivedKbps: mean('receivedKbps'),
    sentKbps: mean('sentKbps'),
    calls: Math.max(...samples.map(({ calls }) => calls)),
  };
}

/** Replaces the newest step of `coarse` with the merged samples of `fine`, and drops what is older than `spanMs`. */
function rollUp(
  coarse: readonly UsageSample[],
  fine: readonly UsageSample[],
  stepMs: number,
  spanMs: number,
): readonly UsageSample[] {
  const startMs = Math.floor((fine.at(-1)?.wallMs ?? 0) / stepMs) * stepMs;
  const newest = fine.filter(({ wallMs }) => wallMs >= startMs);
  const older = coarse.filter(({ wallMs }) => wallMs < startMs && wallMs > startMs - spanMs);
  return [...older, mergeSamples(newest, startMs)];
}

export function addSample(history: UsageHistory, sample: UsageSample): UsageHistory {
  const older = history.hour.filter(
    ({ wallMs }) => wallMs < sample.wallMs && wallMs > sample.wallMs - HOUR_MS,
  );
  const hour = [...older, sample];
  const day = rollUp(history.day, hour, DAY_STEP_MS, 24 * HOUR_MS);
  return { hour, day, month: rollUp(history.month, day, HOUR_MS, 30 * 24 * HOUR_MS) };
}
