/**
 * Decides when to log an error that matters only if it persists, such as a store that is electing a leader. The error
 * is reported once until it clears.
 */
import type { Clock } from './clock.js';

/** Well above the duration of an election, and above the time needed to create the tables of a new store. */
const LOG_AFTER_MS = 10_000;

export class PersistentErrorLog {
  readonly #clock: Clock;
  readonly #afterMs: number;
  #sinceMs: number | undefined;
  #isLogged = false;

  constructor(clock: Clock, afterMs = LOG_AFTER_MS) {
    this.#clock = clock;
    this.#afterMs = afterMs;
  }

  /**
   * Records that the error is present.
   * @returns Whether to log it now.
   */
  isDue(): boolean {
    const nowMs = this.#clock.monotonicMs();
    this.#sinceMs ??= nowMs;
    if (this.#isLogged || nowMs - this.#sinceMs < this.#afterMs) return false;
    this.#isLogged = true;
    return true;
  }

  /**
   * Records that the error has cleared.
   * @returns Whether the error was logged, in which case the recovery should be logged too.
   */
  end(): boolean {
    const wasLogged = this.#isLogged;
    this.#sinceMs = undefined;
    this.#isLogged = false;
    return wasLogged;
  }
}
