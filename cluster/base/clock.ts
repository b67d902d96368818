/**
 * Injectable time source. Timers run on the monotonic clock, so a step of the wall clock (NTP, a leap second, a dead
 * BIOS battery) moves no deadline. The wall clock is only for human-readable times.
 *
 * An exception thrown by a timer's action is never swallowed. On the real clock it ends the process like any other
 * programming error; on the fake clock `advance` rethrows it.
 */

export interface Timer {
  /** Cancels the timer. Idempotent, and has no effect once the timer has fired. */
  cancel(): void;
}

export interface Clock {
  /** Fractional milliseconds since an arbitrary origin. Never decreases. */
  monotonicMs(): number;
  /** Milliseconds since 1970-01-01T00:00:00Z; may step in both directions. */
  wallMs(): number;
  /**
   * Calls `action` once, no earlier than `delayMs` from now. A negative delay counts as 0, and Infinity as never.
   * @throws RangeError if the delay is NaN.
   */
  schedule(delayMs: number, action: () => void): Timer;
  /**
   * Resolves after `delayMs`.
   * @throws The signal's reason if it is aborted first.
   */
  sleep(delayMs: number, signal?: AbortSignal): Promise<void>;
}

/** Returns the wall time in whole milliseconds, as the store keeps it. */
export function nowOf(clock: Clock): number {
  return Math.floor(clock.wallMs());
}

/** The longest delay that setTimeout supports (24.8 days). A longer one fires immediately. */
const DELAY_MS_MAX = 2 ** 31 - 1;

function dueAfter(nowMs: number, delayMs: number): number {
  if (Number.isNaN(delayMs)) throw new RangeError('the delay of a timer is not a number');
  return nowMs + Math.max(0, delayMs);
}

/** Timers of at least this length get 1 ms of slack, so that they do not fire early and need rearming. */
const SLACK_THRESHOLD_MS = 10;

function abortReason(signal: AbortSignal): Error {
  return signal.reason instanceof Error ? signal.reason : new Error('aborted', { cause: signal.reason });
}

function sleepOn(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) {
      reject(abortReason(signal));
      return;
    }
    const abort = (): void => {
      timer.cancel();
      if (signal !== undefined) reject(abortReason(signal));
    };
    const timer = clock.schedule(delayMs, () => {
      signal?.removeEventListener('abort', abort);
      resolve();
    });
    signal?.addEventListener('abort', abort, { once: true });
  });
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

export class RealClock implements Clock {
  /** CLOCK_MONOTONIC, which NTP may slew but never steps. */
  monotonicMs(): number {
    return performance.now();
  }

  wallMs(): number {
    return Date.now();
  }

  schedule(delayMs: number, action: () => void): Timer {
    const dueMs = dueAfter(this.monotonicMs(), delayMs);
    let handle: NodeJS.Timeout;
    let ready: NodeJS.Immediate | undefined;
    // Node keeps one timer list per duration and counts from a cached time that is up to 1 ms old. Fractional durations
    // gave each timer its own list and made each fire twice, which was measured as two thirds of the cost of timers.
    const slackMs = delayMs >= SLACK_THRESHOLD_MS ? 1 : 0;
    const arm = (): void => {
      const restMs = Math.ceil(dueMs - this.monotonicMs()) + slackMs;
      handle = setTimeout(fire, Math.min(restMs, DELAY_MS_MAX));
    };
    // A short timer may fire a fraction of a millisecond early.
    const fire = (): void => {
      if (this.monotonicMs() < dueMs) arm();
      // After a long event loop turn, Node runs timers before it reads sockets. Defer the action so that a reply that
      // arrived in time is not treated as a timeout.
      else ready = setImmediate(action);
    };
    arm();
    return {
      cancel: () => {
        clearTimeout(handle);
        clearImmediate(ready);
      },
    };
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepOn(this, delayMs, signal);
  }
}

interface FakeTimer {
  readonly dueMs: number;
  readonly action: () => void;
}

/** Virtual clock for tests and simulations. Time passes only in `advance`. */
export class FakeClock implements Clock {
  #monotonicMs: number;
  #wallOffsetMs: number;
  #isAdvancing = false;
  /** Sorted by due time, then by scheduling order. */
  readonly #timers: FakeTimer[] = [];

  constructor(options: { readonly monotonicMs?: number; readonly wallMs?: number } = {}) {
    this.#monotonicMs = options.monotonicMs ?? 0;
    this.#wallOffsetMs = (options.wallMs ?? 1_700_000_000_000) - this.#monotonicMs;
  }

  monotonicMs(): number {
    return this.#monotonicMs;
  }

  wallMs(): number {
    return this.#monotonicMs + this.#wallOffsetMs;
  }

  get pendingTimers(): number {
    return this.#timers.length;
  }

  schedule(delayMs: number, action: () => void): Timer {
    const timer: FakeTimer = { dueMs: dueAfter(this.#monotonicMs, delayMs), action };
    this.#timers.splice(this.#insertionIndex(timer.dueMs), 0, timer);
    return {
      cancel: () => {
        const index = this.#timers.indexOf(timer);
        if (index >= 0) this.#timers.splice(index, 1);
      },
    };
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepOn(this, delayMs, signal);
  }

  /** Steps only the wall clock, as an administrator or NTP would. */
  jumpWall(byMs: number): void {
    this.#wallOffsetMs += byMs;
  }

  /**
   * Advances time by `byMs` and fires the timers that fall due, ordered by due time and then by scheduling order.
   * Promise continuations run before the first timer and after each one, so timers that they schedule within the span
   * fire too.
   * @throws Any error thrown by an action. Time then stops at that timer's due time, and later timers stay pending.
   * @throws RangeError if the span is negative.
   * @throws Error if another `advance` is running, because two would mix up the timer order.
   */
  async advance(byMs: number): Promise<void> {
    if (!(byMs >= 0)) throw new RangeError(`time cannot advance by ${String(byMs)} ms`);
    if (this.#isAdvancing)
      throw new Error('the clock is already advancing: await the previous advance first');
    this.#isAdvancing = true;
    try {
      await this.#runUntil(this.#monotonicMs + byMs);
    } finally {
      this.#isAdvancing = false;
    }
  }

  async #runUntil(endMs: number): Promise<void> {
    await settle();
    for (let next = this.#timers[0]; next !== undefined && next.dueMs <= endMs; next = this.#timers[0]) {
      this.#timers.shift();
      this.#monotonicMs = next.dueMs;
      next.action();
      await settle();
    }
    this.#monotonicMs = endMs;
  }

  /** Returns the insertion index for a timer due at `dueMs`: after every timer that is due no later. */
  #insertionIndex(dueMs: number): number {
    let low = 0;
    let high = this.#timers.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const isLater = (this.#timers[middle]?.dueMs ?? Infinity) > dueMs;
      if (isLater) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

/** Runs all pending promise continuations, including those that become ready meanwhile. */
function settle(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}
