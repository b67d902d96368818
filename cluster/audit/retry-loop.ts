/** Background work that runs when asked, never twice at once, and again after a failure. */
import type { Clock, Timer } from '../base/clock.js';
import { describeErrorChain } from '../base/errors.js';
import type { Log } from '../base/log.js';

export interface RetryLoopOptions {
  /** Completes "cannot ..." in the log. */
  readonly purpose: string;
  readonly work: () => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

const RETRY_MS = 2000;

export class RetryLoop {
  readonly #options: RetryLoopOptions;
  #last: Promise<void> = Promise.resolve();
  #isQueued = false;
  #isStopped = false;
  #timer: Timer | undefined;
  #failure: { readonly problem: string; readonly sinceWallMs: number } | undefined;

  constructor(options: RetryLoopOptions) {
    this.#options = options;
  }

  /** Set while the work keeps failing. */
  get failure(): { readonly problem: string; readonly sinceWallMs: number } | undefined {
    return this.#failure;
  }

  /** Resolves after a run that starts after this call. Never rejects. */
  run(): Promise<void> {
    if (!this.#isQueued) this.#last = this.#last.then(() => this.#attempt());
    this.#isQueued = true;
    return this.#last;
  }

  /** Resolves when the current run has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#last;
    this.#timer?.cancel();
  }

  async #attempt(): Promise<void> {
    const { purpose, work, clock, log } = this.#options;
    this.#isQueued = false;
    this.#timer?.cancel();
    if (this.#isStopped) return;
    try {
      await work();
      this.#failure = undefined;
    } catch (error) {
      const problem = describeErrorChain(error);
      if (this.#failure === undefined) log.warn({ problem }, `cannot ${purpose}; retrying`);
      this.#failure = { problem, sinceWallMs: this.#failure?.sinceWallMs ?? clock.wallMs() };
      this.#timer = clock.schedule(RETRY_MS, () => void this.run());
    }
  }
}

/** Resolves with the promise's value, or with undefined if it takes longer than the timeout. */
export async function waitAtMost<T>(
  clock: Clock,
  timeoutMs: number,
  promise: Promise<T>,
): Promise<T | undefined> {
  let timer: Timer | undefined;
  const timeout = new Promise<undefined>((resolve) => {
    timer = clock.schedule(timeoutMs, () => {
      resolve(undefined);
    });
  });
  try {
    return await Promise.race([promise, timeout]);
  } finally {
    timer?.cancel();
  }
}
