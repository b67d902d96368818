/**
 * Computes summary statistics from samples.
 *
 * Percentiles use the nearest-rank method: the p-th percentile of n sorted samples is sample number ceil(p / 100 * n),
 * counting from 1. Every figure is therefore a measured value and is never interpolated. With few samples p95 and p99
 * equal the maximum (p95 below 20 samples, p99 below 100), and the median of an even number of samples is the lower of
 * the two middle values.
 */

export interface Figure {
  readonly unit: string;
  /** Number of samples. */
  readonly n: number;
  readonly min: number;
  readonly median: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

export interface Metric {
  /** Unit of the samples, such as "ms" or "calls/s". */
  readonly unit: string;
  /** One sentence that describes what is measured, with its start and end points. */
  readonly help: string;
}

export type Metrics = Readonly<Record<string, Metric>>;

/**
 * Returns a nearest-rank percentile.
 * @param sorted At least one sample, in ascending order.
 * @param percent Greater than 0 and at most 100.
 * @throws RangeError if there are no samples or `percent` is out of range.
 */
export function nearestRank(sorted: readonly number[], percent: number): number {
  if (!(percent > 0 && percent <= 100)) throw new RangeError(`invalid percentile: ${String(percent)}`);
  // Multiply before dividing: in floating point, 0.95 * 20 is slightly more than 19.
  const value = sorted[Math.ceil((percent * sorted.length) / 100) - 1];
  if (value === undefined) throw new RangeError('cannot compute a percentile without samples');
  return value;
}

/**
 * Summarises samples, rounded to three decimals.
 * @throws RangeError if there are no samples.
 */
export function figureOf(unit: string, samples: readonly number[]): Figure {
  const sorted = [...samples].sort((a, b) => a - b);
  const at = (percent: number): number => Math.round(nearestRank(sorted, percent) * 1000) / 1000;
  const min = Math.round((sorted[0] ?? NaN) * 1000) / 1000;
  return { unit, n: sorted.length, min, median: at(50), p95: at(95), p99: at(99), max: at(100) };
}

/** Collects the samples of one run by metric. */
export class SampleCollector {
  readonly #metrics: Metrics;
  readonly #samples = new Map<string, number[]>();

  constructor(metrics: Metrics) {
    this.#metrics = metrics;
    for (const name of Object.keys(metrics)) this.#samples.set(name, []);
  }

  /**
   * Records a sample.
   * @throws RangeError if the metric is not declared or the value is not a finite number.
   */
  add(metric: string, value: number): void {
    const samples = this.#samples.get(metric);
    if (samples === undefined) throw new RangeError(`the metric "${metric}" is not declared`);
    if (!Number.isFinite(value)) throw new RangeError(`a sample of "${metric}" is ${String(value)}`);
    samples.push(value);
  }

  /** Returns the declared metrics that have no samples. */
  missing(): string[] {
    return [...this.#samples].filter(([, samples]) => samples.length === 0).map(([name]) => name);
  }

  /** Returns the statistics of every metric that has samples, in declaration order. */
  figures(): Record<string, Figure> {
    return Object.fromEntries(
      [...this.#samples]
        .filter(([, samples]) => samples.length > 0)
        .map(([name, samples]) => [name, figureOf(this.#metrics[name]?.unit ?? '', samples)]),
    );
  }
}
