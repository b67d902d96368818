/**
 * The harness shared by all benchmarks and soak tests: trials, samples, a deadline with orderly shutdown, and the
 * report.
 *
 * A benchmark is a module `test/bench/<name>.bench.ts` (a soak test: `test/soak/<name>.soak.ts`) that exports `name`,
 * `metrics` and `run`, and optionally `trials` and `deadlineMs`. The harness only checks that every metric has samples;
 * the performance targets are in performance/targets.ts. A soak test throws when it misses a target.
 */
import { SampleCollector, type Figure, type Metrics } from './figures.js';

export interface BenchContext {
  readonly trials: number;
  readonly quick: boolean;
  /**
   * Records a sample.
   * @throws RangeError if the metric is not declared or the value is not a finite number.
   */
  readonly add: (metric: string, value: number) => void;
  /** Prints a progress line. */
  readonly log: (line: string) => void;
  /**
   * Aborted at the deadline or when the user stops the run. The benchmark should then finish its trial, clean up and
   * return.
   */
  readonly signal: AbortSignal;
  /** Milliseconds until the deadline aborts `signal`. Do not start a trial that takes longer. */
  readonly remainingMs: () => number;
}

export interface Bench {
  readonly name: string;
  readonly metrics: Metrics;
  /** Number of trials when --trials is not given. Defaults to 20, or 5 with --quick. */
  readonly trials?: { readonly full: number; readonly quick: number };
  /** Time limit for the whole run without --quick. Defaults to 30 minutes, or 2 hours for a soak test. */
  readonly deadlineMs?: number;
  /** The time that --quick needs at most on the reference machine. Defaults to 4 minutes. */
  readonly quickMs?: number;
  readonly run: (context: BenchContext) => Promise<void>;
}

export const QUICK_MS = 240_000;
/** A quick benchmark must finish on a machine half as fast. A soak test may fill whatever time it gets. */
const QUICK_FACTOR = { bench: 2, soak: 1 };
const REPORT_MS = 2_000;
const INVALID_TRIALS_MAX = 2;
const DEADLINE_MS = { bench: 30 * 60_000, soak: 2 * 60 * 60_000 };
/** Grace period between the abort and giving up on a benchmark that does not return. */
const CLEAN_UP_MS = 20_000;
const DEFAULT_TRIALS = { full: 20, quick: 5 };

export interface BenchPlan {
  readonly trials: number;
  readonly quick: boolean;
  /** When to abort the run and when to give up on it, both measured from process start. */
  readonly abortAtMs: number;
  readonly giveUpAtMs: number;
}

export interface BenchRequest {
  readonly kind: 'bench' | 'soak';
  readonly trials: number | undefined;
  readonly quick: boolean;
}

/** Computes the number of trials and the deadlines of a run. Pure. */
export function planBench(bench: Bench, request: BenchRequest): BenchPlan {
  const { full, quick } = bench.trials ?? DEFAULT_TRIALS;
  const totalMs = request.quick
    ? QUICK_FACTOR[request.kind] * (bench.quickMs ?? QUICK_MS) - REPORT_MS
    : (bench.deadlineMs ?? DEADLINE_MS[request.kind]);
  return {
    trials: request.trials ?? (request.quick ? quick : full),
    quick: request.quick,
    abortAtMs: totalMs - CLEAN_UP_MS,
    giveUpAtMs: totalMs,
  };
}

export interface BenchEnd {
  readonly figures: Readonly<Record<string, Figure>>;
  /** Reasons why the figures are invalid. Empty if the run succeeded. */
  readonly problems: readonly string[];
}

/** The dependencies of a run. `nowMs` uses the same time origin as the plan. */
export interface BenchEnvironment {
  readonly nowMs: () => number;
  readonly log: (line: string) => void;
  /** Aborted when the user stops the run. */
  readonly stop: AbortSignal;
}

function messageOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

/**
 * Aborts `signal` at the deadline or when the run is stopped, and rejects `gaveUp` if the benchmark still does not
 * return.
 */
class Deadline {
  readonly signal: AbortSignal;
  readonly gaveUp: Promise<never>;
  readonly #abortTimer: NodeJS.Timeout;
  #giveUpTimer: NodeJS.Timeout;
  readonly #timeUp = new AbortController();

  constructor(plan: BenchPlan, { nowMs, stop }: BenchEnvironment) {
    this.signal = AbortSignal.any([this.#timeUp.signal, stop]);
    this.#abortTimer = setTimeout(() => {
      this.#timeUp.abort(new Error('the benchmark reached its time limit'));
    }, plan.abortAtMs - nowMs());
    let giveUp = (): void => undefined;
    this.gaveUp = new Promise((_, reject) => {
      giveUp = () => {
        reject(new Error('the benchmark did not return after its time limit'));
      };
    });
    this.gaveUp.catch(() => undefined);
    this.#giveUpTimer = setTimeout(giveUp, plan.giveUpAtMs - nowMs());
    stop.addEventListener('abort', () => {
      clearTimeout(this.#giveUpTimer);
      this.#giveUpTimer = setTimeout(giveUp, plan.giveUpAtMs - plan.abortAtMs);
    });
  }

  get isTimeUp(): boolean {
    return this.#timeUp.signal.aborted;
  }

  cancel(): void {
    clearTimeout(this.#abortTimer);
    clearTimeout(this.#giveUpTimer);
  }
}

/** Runs the benchmark and returns its errors. Rethrowing the abort reason does not count as an error. */
async function problemsOfRun(bench: Bench, context: BenchContext, deadline: Deadline): Promise<string[]> {
  try {
    await Promise.race([bench.run(context), deadline.gaveUp]);
    return [];
  } catch (error) {
    const isAbort = deadline.signal.aborted && error === deadline.signal.reason;
    return isAbort ? [] : [messageOf(error)];
  }
}

/** Runs one benchmark. Never throws; failures are returned in `problems`. */
export async function runBench(
  bench: Bench,
  plan: BenchPlan,
  environment: BenchEnvironment,
): Promise<BenchEnd> {
  const { nowMs, log, stop } = environment;
  const samples = new SampleCollector(bench.metrics);
  const deadline = new Deadline(plan, environment);
  const context: BenchContext = {
    trials: plan.trials,
    quick: plan.quick,
    add: (metric, value) => {
      samples.add(metric, value);
    },
    log,
    signal: deadline.signal,
    remainingMs: () => Math.max(0, plan.abortAtMs - nowMs()),
  };
  if (plan.quick)
    log(
      `quick: ${String(plan.trials)} trials, ends within ${String((plan.giveUpAtMs + REPORT_MS) / 1000)} s; rough figures`,
    );
  const problems = await problemsOfRun(bench, context, deadline);
  deadline.cancel();
  if (deadline.isTimeUp) log('time limit reached: the figures are based on fewer trials');
  if (stop.aborted) problems.push('it was stopped');
  problems.push(...samples.missing().map((metric) => `no sample for the declared metric "${metric}"`));
  return { figures: samples.figures(), problems };
}

/**
 * Runs the planned number of trials, or as many as the time allows, and replaces up to two that were disturbed.
 * @param runTrial Throws if its measurements are invalid.
 * @throws The error of the third invalid trial.
 */
export async function runValidTrials(
  { trials, signal, log, remainingMs }: BenchContext,
  runTrial: () => Promise<void>,
): Promise<void> {
  let [valid, invalid, longestMs] = [0, 0, 0];
  while (valid < trials && !signal.aborted && remainingMs() > longestMs) {
    const beforeMs = remainingMs();
    try {
      await runTrial();
      valid += 1;
    } catch (error) {
      invalid += 1;
      if (invalid > INVALID_TRIALS_MAX) throw error;
      log(`invalid trial: ${String(error)}`);
    }
    longestMs = Math.max(longestMs, beforeMs - remainingMs());
    log(`valid trials: ${String(valid)} of ${String(trials)}`);
  }
}

/** Runs `work`, and then the clean-up that it has registered, in reverse order. */
export async function withCleanUp(
  work: (defer: (cleanUp: () => unknown) => void) => Promise<void>,
): Promise<void> {
  const cleanUps: (() => unknown)[] = [];
  const errors: unknown[] = [];
  const attempt = async (step: () => unknown): Promise<void> => {
    try {
      await step();
    } catch (error) {
      errors.push(error);
    }
  };
  await attempt(() => work((cleanUp) => cleanUps.unshift(cleanUp)));
  for (const cleanUp of cleanUps) await attempt(cleanUp);
  // A failed clean-up must not hide what the work has found.
  if (errors.length > 0) throw errors[0];
}
