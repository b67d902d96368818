/** What the chart of calls and waiting callers is drawn from. Pure. */

export interface FlowSample {
  readonly atMs: number;
  /** NaN: not known. */
  readonly calls: number;
  readonly waiting: number;
}

export const SAMPLE_MS = 2000;
export const SAMPLES_MAX = 450;
/** Whoever is heard each second has samples closer than that. */
const GAP_MS = 3 * SAMPLE_MS;

/** No line is drawn through a time of which nobody has heard. */
export function addSample(samples: readonly FlowSample[], sample: FlowSample): readonly FlowSample[] {
  const last = samples.at(-1);
  const isGap = last !== undefined && sample.atMs - last.atMs > GAP_MS;
  const gap = isGap ? [{ atMs: last.atMs + SAMPLE_MS, calls: NaN, waiting: NaN }] : [];
  return [...samples, ...gap, sample].slice(-SAMPLES_MAX);
}
