/** Retries an operation, with limits on the number of attempts and on the total time. */
import { baseErrors } from './base-errors.js';
import type { Clock } from './clock.js';
import { isOperatingError } from './errors.js';
import type { Rng } from './rng.js';

export interface Attempt {
  /** 1 for the first attempt. */
  readonly attempt: number;
  /** Aborted at the deadline and when the caller aborts. */
  readonly signal: AbortSignal;
  /** Time left until the overall deadline. Always positive. */
  readonly remainingMs: number;
}

export interface RetryOptions {
  /** Describes the operation in error messages, for example "writing to the store". */
  readonly what?: string;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly deadlineMs: number;
  /** At least 1. With Infinity, only the deadline applies. */
  readonly attemptsMax: number;
  /** The wait after attempt n is uniform between 0 and delayMs * 2^(n-1), at most delayMsMax ("full jitter"). */
  readonly delayMs: number;
  readonly delayMsMax: number;
  readonly signal?: AbortSignal;
  /** Default: operational errors whose `retryable` flag is set. */
  readonly isRetryable?: (error: unknown) => boolean;
}

/** Caps the exponent. The delay has reached its maximum by then, and 2^1024 would be Infinity. */
const DOUBLINGS_MAX = 52;

/**
 * Full jitter (M. Brooker, "Exponential Backoff And Jitter", 2015). Among the usual variants, it best spreads a
 * thundering herd after a shared outage.
 */
function jitteredDelayMs(attempt: number, options: RetryOptions): number {
  const capMs = Math.min(options.delayMs * 2 ** Math.min(attempt - 1, DOUBLINGS_MAX), options.delayMsMax);
  return options.rng.fraction() * capMs;
}

function hasRetryableFlag(error: unknown): boolean {
  return isOperatingError(error) && error.retryable;
}

/** Combines the deadline and the caller's abort signal into one signal. */
class Limit {
  readonly endMs: number;
  readonly #options: RetryOptions;
  readonly #deadlineError: () => Error;
  readonly #controller = new AbortController();
  readonly #close: () => void;

  constructor(options: RetryOptions, deadlineError: () => Error) {
    const { clock, deadlineMs, signal } = options;
    this.#options = options;
    this.#deadlineError = deadlineError;
    this.endMs = clock.monotonicMs() + deadlineMs;
    const timer = clock.schedule(deadlineMs, () => {
      this.#controller.abort(deadlineError());
    });
    const forward = (): void => {
      this.#controller.abort(signal?.reason);
    };
    signal?.addEventListener('abort', forward, { once: true });
    if (signal?.aborted === true) forward();
    this.#close = () => {
      timer.cancel();
      signal?.removeEventListener('abort', forward);
    };
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get remainingMs(): number {
    return this.endMs - this.#options.clock.monotonicMs();
  }

  throwIfAborted(): void {
    if (this.signal.aborted) throw this.#reason();
  }

  /**
   * Checks the clock as well as the signal: after a long event loop turn the deadline timer may be late, and no new
   * attempt may start.
   */
  throwIfOver(): void {
    if (this.remainingMs <= 0) this.#controller.abort(this.#deadlineError());
    this.throwIfAborted();
  }

  /** Settles like `running`, unless the limit is reached first. A later result is ignored. */
  race<T>(running: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const fail = (): void => {
        reject(this.#reason());
      };
      if (this.signal.aborted) fail();
      this.signal.addEventListener('abort', fail, { once: true });
      running.then(resolve, reject).finally(() => {
        this.signal.removeEventListener('abort', fail);
      });
    });
  }

  close(): void {
    this.#close();
  }

  #reason(): Error {
    const reason: unknown = this.signal.reason;
    return reason instanceof Error ? reason : new Error('aborted', { cause: reason });
  }
}

/**
 * Runs `operation` until it succeeds. The operation must be idempotent, because an attempt whose response was lost may
 * have taken effect.
 * @returns The first successful result.
 * @throws RETRY_DEADLINE_EXCEEDED or RETRY_ATTEMPTS_EXHAUSTED, with the last failure as the cause.
 * @throws A non-retryable failure or the caller's abort reason, unchanged.
 */
export async function retry<T>(
  operation: (attempt: Attempt) => Promise<T>,
  options: RetryOptions,
): Promise<T> {
  const { clock, what = 'the operation', deadlineMs, attemptsMax, isRetryable = hasRetryableFlag } = options;
  if (!(attemptsMax >= 1)) throw new RangeError(`attemptsMax must be at least 1, not ${String(attemptsMax)}`);
  let attempt = 0;
  let last: unknown;
  const limit = new Limit(options, () =>
    baseErrors.RETRY_DEADLINE_EXCEEDED({ what, deadlineMs, attempts: attempt }, last),
  );
  try {
    for (;;) {
      limit.throwIfOver();
      attempt += 1;
      try {
        return await limit.race(operation({ attempt, signal: limit.signal, remainingMs: limit.remainingMs }));
      } catch (error) {
        limit.throwIfAborted();
        if (!isRetryable(error)) throw error;
        last = error;
      }
      if (attempt >= attemptsMax)
        throw baseErrors.RETRY_ATTEMPTS_EXHAUSTED({ what, attempts: attempt }, last);
      await clock.sleep(jitteredDelayMs(attempt, options), limit.signal);
    }
  } finally {
    limit.close();
  }
}
