/**
 * Measures event-loop lag with a 100 ms timer. The engine is single-threaded, so lag delays every timer and response
 * for all calls.
 *
 * The overload state changes only after several consecutive samples: one long garbage collection must not set it, and
 * one quiet moment must not clear it. `isOverloaded` is reported by the health check and the metrics.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';

const INTERVAL_MS = 100;
/** Covers 100 s. If the samples are not read in that time, the oldest are overwritten. */
const SAMPLES_MAX = 1000;

export interface OverloadLimits {
  /** A sample with at least this much lag is bad. */
  readonly enterMs: number;
  /** A sample with at most this much lag is good. Must be below `enterMs`. */
  readonly leaveMs: number;
  readonly badSamples: number;
  readonly goodSamples: number;
}

/** Enters overload after a third of a second of lag and leaves it after two calm seconds. */
const LIMITS: OverloadLimits = { enterMs: 50, leaveMs: 20, badSamples: 3, goodSamples: 20 };

/** The overload state, and the number of consecutive samples that contradict it. */
export interface Overload {
  readonly isOverloaded: boolean;
  readonly against: number;
}

const CALM: Overload = { isOverloaded: false, against: 0 };

/** Returns the overload state after one more sample. Pure. */
export function nextOverload(now: Overload, lagMs: number, limits: OverloadLimits): Overload {
  const { isOverloaded } = now;
  const isAgainst = isOverloaded ? lagMs <= limits.leaveMs : lagMs >= limits.enterMs;
  if (!isAgainst) return now.against === 0 ? now : { isOverloaded, against: 0 };
  const against = now.against + 1;
  const needed = isOverloaded ? limits.goodSamples : limits.badSamples;
  return against >= needed ? { isOverloaded: !isOverloaded, against: 0 } : { isOverloaded, against };
}

/** Lag in milliseconds. All values are 0 if there was no sample since the last reading. */
export interface LagReading {
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

export interface LoopLagOptions {
  readonly clock: Clock;
  readonly limits?: OverloadLimits;
  /** Called with each sample, for a histogram. */
  readonly onSample?: (lagMs: number) => void;
}

/** Returns the smallest value that `share` of the sorted values do not exceed. */
function quantile(sorted: readonly number[], share: number): number {
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? 0;
}

export class LoopLag {
  readonly #options: LoopLagOptions;
  readonly #limits: OverloadLimits;
  readonly #samples: number[] = [];
  #next = 0;
  #maxMs = 0;
  #overload = CALM;
  #timer: Timer | undefined;

  /** @throws RangeError unless `leaveMs` is below `enterMs`. */
  constructor(options: LoopLagOptions) {
    this.#options = options;
    this.#limits = options.limits ?? LIMITS;
    if (!(this.#limits.leaveMs < this.#limits.enterMs))
      throw new RangeError('leaveMs must be less than enterMs');
  }

  get isOverloaded(): boolean {
    return this.#overload.isOverloaded;
  }

  /** Idempotent. */
  start(): void {
    if (this.#timer === undefined) this.#arm();
  }

  /** Stops sampling and clears the overload state. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#overload = CALM;
  }

  /** Returns and resets the statistics since the last reading. Supports only one reader. */
  read(): LagReading {
    const sorted = this.#samples.splice(0).sort((a, b) => a - b);
    const reading = { p50: quantile(sorted, 0.5), p99: quantile(sorted, 0.99), max: this.#maxMs };
    this.#next = 0;
    this.#maxMs = 0;
    return reading;
  }

  #arm(): void {
    const { clock } = this.#options;
    const dueMs = clock.monotonicMs() + INTERVAL_MS;
    this.#timer = clock.schedule(INTERVAL_MS, () => {
      this.#arm();
      this.#sample(Math.max(0, clock.monotonicMs() - dueMs));
    });
  }

  #sample(lagMs: number): void {
    this.#samples[this.#next] = lagMs;
    this.#next = (this.#next + 1) % SAMPLES_MAX;
    this.#maxMs = Math.max(this.#maxMs, lagMs);
    this.#overload = nextOverload(this.#overload, lagMs, this.#limits);
    this.#options.onSample?.(lagMs);
  }
}
