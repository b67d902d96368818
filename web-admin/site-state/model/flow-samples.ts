/** Samples for the chart of active and waiting calls. Pure. */

export interface FlowSample {
  readonly atMs: number;
  /** NaN if unknown. */
  readonly calls: number;
  readonly waiting: number;
}

export const SAMPLE_MS = 2000;
export const SAMPLES_MAX = 450;
/** Samples further apart than this indicate a gap. A connected page gets an event every second. */
const GAP_MS = 3 * SAMPLE_MS;

/** Appends a sample, inserting NaN before it after a gap so that the chart's line is broken there. */
export function addSample(samples: readonly FlowSample[], sample: FlowSample): readonly FlowSample[] {
  const last = samples.at(-1);
  const isGap = last !== undefined && sample.atMs - last.atMs > GAP_MS;
  const gap = isGap ? [{ atMs: last.atMs + SAMPLE_MS, calls: NaN, waiting: NaN }] : [];
  return [...samples, ...gap, sample].slice(-SAMPLES_MAX);
}
