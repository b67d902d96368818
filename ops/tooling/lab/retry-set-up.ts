import type { Clock } from '#cluster/base/clock.js';
import { retry } from '#cluster/base/retry.js';
import { systemRng } from '#cluster/base/rng.js';

/** Repeats an idempotent step of the demo's set-up, because the store may time out while all processes are starting. */
export function retrySetUp<T>(clock: Clock, step: () => Promise<T>, deadlineMs = 60_000): Promise<T> {
  const limits = { deadlineMs, attemptsMax: 15, delayMs: 1000, delayMsMax: 4000 };
  return retry(step, {
    ...limits,
    what: 'setting up the demo',
    clock,
    rng: systemRng(),
    isRetryable: () => true,
  });
}
