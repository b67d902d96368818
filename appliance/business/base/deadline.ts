import type { Clock } from '#cluster/base/clock.js';

/** The time by which a request must be answered. */
export class Deadline {
  readonly #clock: Clock;
  readonly #endMs: number;

  constructor(clock: Clock, withinMs: number) {
    this.#clock = clock;
    this.#endMs = clock.monotonicMs() + withinMs;
  }

  get leftMs(): number {
    return this.#endMs - this.#clock.monotonicMs();
  }

  /** Returns a deadline that leaves `reserveMs` for the work that follows. */
  less(reserveMs: number): Deadline {
    return new Deadline(this.#clock, this.leftMs - reserveMs);
  }

  /** Settles like `work`, or resolves to `late` when the time is up. The work is not cancelled. */
  async race<Result, Late>(work: Promise<Result>, late: Late): Promise<Result | Late> {
    const finished = new AbortController();
    try {
      return await Promise.race([work, this.#clock.sleep(this.leftMs, finished.signal).then(() => late)]);
    } finally {
      finished.abort();
    }
  }
}
