/**
 * Retries a store operation during a leader election. A new leader is elected within a second or two, so a user who
 * saves a change need not see an error.
 */
import type { Clock } from '../base/clock.js';
import { isOperatingError } from '../base/errors.js';

/** No retry starts after this time, which covers two elections (docs/adr/0008). */
const ELECTION_TIMEOUT_MS = 4000;
const PAUSE_MS = 250;

export function mayBeElection(error: unknown): boolean {
  return isOperatingError(error, 'STORE_NO_LEADER') || isOperatingError(error, 'STORE_UNAVAILABLE');
}

/**
 * Runs `work`, retrying while the store is unavailable or has no leader.
 * @param work Must be idempotent, because a request whose response was lost may have been executed. For a write, use
 *   `writeWithRetry`.
 * @throws The last error from `work`.
 */
export async function retryDuringElection<T>(clock: Clock, work: () => Promise<T>): Promise<T> {
  const endMs = clock.monotonicMs() + ELECTION_TIMEOUT_MS;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!mayBeElection(error) || clock.monotonicMs() + PAUSE_MS >= endMs) throw error;
      await clock.sleep(PAUSE_MS);
    }
  }
}
