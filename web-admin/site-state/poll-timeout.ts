/**
 * The timeout for polling another panel. A timeout closes the connection, and a busy panel cannot finish a new TLS
 * handshake in time either, so a fixed timeout would hide its calls for as long as it is busy.
 */

/** A single missed poll only means that the panel was slow. */
export const MISSES_MAX = 2;
/** With `MISSES_MAX`, this determines how long a node that fails suddenly is still shown as up. */
const TIMEOUT_MS_MIN = 1000;
const TIMEOUT_MS_MAX = 5000;
const MARGIN = 6;
/** How much of a slow answer is remembered after each later one. */
const DECAY = 0.8;

export class PollTimeout {
  #slowestMs = 0;
  #misses = 0;

  get ms(): number {
    // The node is already shown as down, so waiting longer hides nothing.
    if (this.#misses >= MISSES_MAX) return TIMEOUT_MS_MAX;
    return Math.min(Math.max(TIMEOUT_MS_MIN, MARGIN * this.#slowestMs), TIMEOUT_MS_MAX);
  }

  noteAnswer(elapsedMs: number): void {
    this.#slowestMs = Math.max(elapsedMs, DECAY * this.#slowestMs);
    this.#misses = 0;
  }

  noteMiss(): void {
    this.#misses += 1;
  }
}
