/**
 * Wall time for deadlines that are handed to the partner or to the next process. The system clock may be stepped, most
 * often by NTP after a power outage, and a wall-time deadline could then keep a caller waiting hours too long. This
 * clock ignores a step until its user calls `follow` and shifts all stored times at once.
 */
import type { Clock, Timer } from './clock.js';

/** A smaller step moves deadlines too little to be noticed. */
const STEP_THRESHOLD_MS = 1000;

export class SteadyClock implements Clock {
  readonly #clock: Clock;
  /** Wall time minus monotonic time, as of the last synchronisation with the system clock. */
  #offsetMs: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#offsetMs = clock.wallMs() - clock.monotonicMs();
  }

  monotonicMs(): number {
    return this.#clock.monotonicMs();
  }

  wallMs(): number {
    return this.#clock.wallMs() - this.#findStep();
  }

  /**
   * Synchronises with the system clock.
   * @returns The size of the step in milliseconds. Every stored time must be shifted by this amount.
   */
  follow(): number {
    const byMs = this.#findStep();
    this.#offsetMs += byMs;
    return byMs;
  }

  schedule(delayMs: number, action: () => void): Timer {
    return this.#clock.schedule(delayMs, action);
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return this.#clock.sleep(delayMs, signal);
  }

  #findStep(): number {
    const offsetMs = this.#clock.wallMs() - this.#clock.monotonicMs();
    const byMs = Math.round(offsetMs - this.#offsetMs);
    if (Math.abs(byMs) >= STEP_THRESHOLD_MS) return byMs;
    this.#offsetMs = offsetMs;
    return 0;
  }
}
