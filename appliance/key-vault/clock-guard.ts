/**
 * Checks the wall clock of a separate vault host against the time that the vault has counted while it ran. NTP is not
 * authenticated, so a node on the same network can forge it whichever server the host asks. A later date would end the
 * retention of every key, and an earlier one would revive expired grants.
 */
import { existsSync, readFileSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { refusal } from './errors.js';
import { writePrivateFile } from './token/soft-hsm.js';

/** For the time that the vault did not run. It is a total, so that many small steps gain no more than one. */
const TOLERANCE_MS = 7 * DAY_MS;
const SAVE_INTERVAL_MS = 10 * MINUTE_MS;

export class ClockGuard {
  readonly #path: string;
  readonly #clock: Clock;
  /** The counted time minus the monotonic clock. */
  #originMs: number;
  #savedMs = -Infinity;

  constructor(folder: string, clock: Clock) {
    this.#path = `${folder}/counted-time`;
    this.#clock = clock;
    // A damaged file counts as 1970, so the custodians must confirm the clock.
    const countedMs = existsSync(this.#path) ? Number(readFileSync(this.#path, 'utf8')) || 0 : clock.wallMs();
    this.#originMs = countedMs - clock.monotonicMs();
  }

  get deviation(): 'ahead' | 'behind' | undefined {
    const leadMs = this.#clock.wallMs() - this.#clock.monotonicMs() - this.#originMs;
    if (Math.abs(leadMs) <= TOLERANCE_MS) return undefined;
    return leadMs > 0 ? 'ahead' : 'behind';
  }

  /** @throws VAULT_REFUSED */
  refuseIf(deviation: 'ahead' | 'behind'): void {
    if (this.deviation === deviation)
      throw refusal(
        `its clock is ${deviation}; correct it, or choose Key vault > Confirm the clock at the console`,
      );
  }

  saveIfDue(): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#savedMs < SAVE_INTERVAL_MS) return;
    writePrivateFile(this.#path, String(Math.floor(this.#originMs + nowMs)));
    this.#savedMs = nowMs;
  }

  /** Counts on from the present wall time. */
  confirm(): void {
    this.#originMs = this.#clock.wallMs() - this.#clock.monotonicMs();
    this.#savedMs = -Infinity;
    this.saveIfDue();
  }
}
