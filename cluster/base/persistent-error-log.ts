/** Trouble that is worth a warning only when it stays, such as a store that elects a leader: told once, until it is over. */
import type { Clock } from './clock.js';

/** Far above an election, and above the time in which a new store gets its tables. */
const LASTING_MS = 10_000;

export class LastingTrouble {
  readonly #clock: Clock;
  readonly #afterMs: number;
  #sinceMs: number | undefined;
  #isTold = false;

  constructor(clock: Clock, afterMs = LASTING_MS) {
    this.#clock = clock;
    this.#afterMs = afterMs;
  }

  /** It is there. @returns whether to tell of it now */
  isDue(): boolean {
    const nowMs = this.#clock.monotonicMs();
    this.#sinceMs ??= nowMs;
    if (this.#isTold || nowMs - this.#sinceMs < this.#afterMs) return false;
    this.#isTold = true;
    return true;
  }

  /** All is well. @returns whether the trouble had been told, so that its end is worth a line too */
  end(): boolean {
    const wasTold = this.#isTold;
    this.#sinceMs = undefined;
    this.#isTold = false;
    return wasTold;
  }
}
