/**
 * Runs one test with its context, deadline and cleanup. Independent of uvu and of the process.
 *
 * The body runs until it finishes or its deadline aborts `signal`. The cleanups then always run, in reverse order of
 * registration. All failures are reported, in the order in which they occurred.
 */
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { assertionCount } from './assert.js';
import { failureText } from './failure-text.js';
import type { CaseResult } from './test-result.js';

export interface TestContext {
  /**
   * Registers a cleanup. Cleanups run in reverse order, even after a failure or timeout.
   * @param order `last` runs it after all ordinary cleanups, whenever they are registered.
   */
  readonly defer: (cleanUp: () => unknown, order?: 'last') => void;
  /** Aborted at the deadline or when the test ends. */
  readonly signal: AbortSignal;
  /** A random generator determined by the seed and the test name, regardless of which tests ran before. */
  readonly rng: Rng;
  readonly seed: string;
  /**
   * Ends the test as skipped.
   * @param reason What is missing on this machine. It appears in the summary.
   */
  readonly skip: (reason: string) => never;
}

export type TestBody = (t: TestContext) => unknown;

export interface CaseOptions {
  readonly suite: string;
  readonly name: string;
  readonly seed: string;
  /** Timeout for the body, in real milliseconds. */
  readonly deadlineMs: number;
  /** Timeout for each cleanup, in real milliseconds. */
  readonly cleanUpDeadlineMs: number;
}

class SkipMarker extends Error {}

/** Rejects with the result of `onLate` if `work` does not settle in time. Any later outcome of `work` is ignored. */
async function within(
  deadlineMs: number,
  work: () => unknown,
  onLate: () => Error,
  interrupted?: Promise<never>,
): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      reject(onLate());
    }, deadlineMs);
  });
  const done = Promise.resolve().then(work);
  done.catch(() => undefined);
  try {
    await Promise.race([done, late, ...(interrupted === undefined ? [] : [interrupted])]);
  } finally {
    clearTimeout(timer);
  }
}

/**
 * A running test. `interrupt` fails it with an error raised outside its promise chain, such as in an event handler or
 * timer.
 */
export class SpecCase {
  readonly context: TestContext;
  readonly #options: CaseOptions;
  readonly #abort = new AbortController();
  readonly #cleanUps: (() => unknown)[] = [];
  readonly #failures: string[] = [];
  readonly #interrupted: Promise<never>;
  #interrupt: (error: unknown) => void = () => undefined;
  #skipReason: string | undefined;
  #isOver = false;

  constructor(options: CaseOptions) {
    this.#options = options;
    this.#interrupted = new Promise((_, reject) => {
      this.#interrupt = reject;
    });
    this.#interrupted.catch(() => undefined);
    this.context = {
      defer: (cleanUp, order) => {
        this.#defer(cleanUp, order);
      },
      signal: this.#abort.signal,
      rng: seededRng(`${options.seed}/${options.suite}/${options.name}`),
      seed: options.seed,
      skip: (reason) => this.#skip(reason),
    };
  }

  get label(): string {
    return `${this.#options.suite}: ${this.#options.name}`;
  }

  interrupt(error: unknown): void {
    if (this.#isOver) this.#failures.push(failureText(error));
    else this.#interrupt(error);
  }

  /** Runs only the body. Failures are recorded for `result`. */
  async runBody(body: TestBody): Promise<void> {
    const { deadlineMs } = this.#options;
    const onLate = (): Error => {
      const error = new Error(`not finished within its deadline of ${String(deadlineMs)} ms`);
      this.#abort.abort(error);
      return error;
    };
    try {
      await within(deadlineMs, () => body(this.context), onLate, this.#interrupted);
    } catch (error) {
      if (!(error instanceof SkipMarker)) this.#failures.push(failureText(error));
    }
  }

  /** Runs the cleanups sequentially, newest first. */
  async cleanUp(): Promise<void> {
    if (!this.#abort.signal.aborted) this.#abort.abort(new Error('the test is over'));
    for (let next = this.#cleanUps.pop(); next !== undefined; next = this.#cleanUps.pop()) {
      const { cleanUpDeadlineMs } = this.#options;
      const onLate = (): Error => new Error(`not finished within ${String(cleanUpDeadlineMs)} ms`);
      try {
        await within(cleanUpDeadlineMs, next, onLate);
      } catch (error) {
        this.#failures.push(`a clean-up failed: ${failureText(error)}`);
      }
    }
    this.#isOver = true;
  }

  /** Records a failure detected by the caller. */
  fail(text: string): void {
    this.#failures.push(text);
  }

  result(durationMs: number): CaseResult {
    const { suite, name } = this.#options;
    if (this.#failures.length > 0) {
      return { suite, name, status: 'failed', durationMs, text: this.#failures.join('\nand then ') };
    }
    if (this.#skipReason !== undefined) {
      return { suite, name, status: 'skipped', durationMs, text: this.#skipReason };
    }
    return { suite, name, status: 'passed', durationMs, text: '' };
  }

  get hasFailed(): boolean {
    return this.#failures.length > 0;
  }

  get skipReason(): string | undefined {
    return this.#skipReason;
  }

  #defer(cleanUp: () => unknown, order?: 'last'): void {
    if (!this.#isOver) {
      if (order === 'last') this.#cleanUps.unshift(cleanUp);
      else this.#cleanUps.push(cleanUp);
      return;
    }
    // The body kept running after its deadline and opened a resource that would otherwise never be closed.
    cleanUp();
    throw new Error(`"${this.#options.name}" registered a clean-up after it was over`);
  }

  #skip(reason: string): never {
    if (reason.trim() === '') throw new Error('a skip needs a reason');
    this.#skipReason = reason;
    throw new SkipMarker(reason);
  }
}

/**
 * Runs the body and cleanups of one test and returns its result.
 * @param specCase Created by the caller, which may interrupt it while it runs.
 */
export async function runCase(specCase: SpecCase, body: TestBody): Promise<CaseResult> {
  const startMs = performance.now();
  const assertionsBefore = assertionCount();
  await specCase.runBody(body);
  const hasAsserted = assertionCount() > assertionsBefore;
  await specCase.cleanUp();
  if (!hasAsserted && !specCase.hasFailed && specCase.skipReason === undefined) {
    specCase.fail('it made no assertion, so it could not have failed');
  }
  return specCase.result(Math.round(performance.now() - startMs));
}
