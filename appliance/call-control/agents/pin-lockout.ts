/**
 * Tracks failed PIN attempts per agent and per seat. The counts are shared with the next process and the partner, so
 * neither a restart nor the other node grants more attempts. Neither write is awaited; live state catches up later.
 */
import type { Clock } from '#cluster/base/clock.js';
import { shiftTimestamps } from '../calls/model/clock-offset.js';
import {
  afterPin,
  isExpired,
  NO_ATTEMPTS,
  pinWaitMs,
  type PinAttempts,
  type PinRules,
} from './model/pin-attempts.js';

export interface PinLocksOptions {
  readonly rules: PinRules;
  /**
   * Persists the attempts for the next process.
   * @param attempts undefined to delete the record.
   */
  readonly onPersist: (id: string, attempts: PinAttempts | undefined) => void;
  /** Publishes the attempts to the partner. */
  readonly onPublish: (id: string, attempts: PinAttempts) => void;
  readonly clock: Clock;
}

export class PinLocks {
  readonly #options: PinLocksOptions;
  /** Attempts, keyed by `person:<id>` or `seat:<id>`. */
  readonly #attempts = new Map<string, PinAttempts>();

  constructor(options: PinLocksOptions) {
    this.#options = options;
  }

  get all(): Iterable<readonly [string, PinAttempts]> {
    return this.#attempts;
  }

  /**
   * Starts an attempt, which counts as a failure until `succeed` is called. Otherwise a hundred concurrent attempts
   * would all pass the lock before the first was checked.
   * @returns false if any of the IDs is locked; the PIN must then not be checked.
   */
  begin(ids: readonly string[]): boolean {
    const nowWallMs = this.#options.clock.wallMs();
    this.#deleteExpired(nowWallMs);
    if (ids.some((id) => pinWaitMs(this.#of(id), nowWallMs) > 0)) return false;
    this.#recordAttempt(ids, false, nowWallMs);
    return true;
  }

  succeed(ids: readonly string[]): void {
    this.#recordAttempt(ids, true, this.#options.clock.wallMs());
  }

  /** Merges attempts from the previous process or the partner. The newest record wins. */
  learn(id: string, attempts: PinAttempts): void {
    if (attempts.lastWallMs < this.#of(id).lastWallMs) return;
    this.#attempts.set(id, attempts);
    this.#options.onPersist(id, attempts);
  }

  onClockSet(byMs: number): void {
    for (const [id, attempts] of this.#attempts) {
      const moved = shiftTimestamps(attempts, byMs);
      this.#attempts.set(id, moved);
      this.#options.onPersist(id, moved);
    }
  }

  #of(id: string): PinAttempts {
    return this.#attempts.get(id) ?? NO_ATTEMPTS;
  }

  #recordAttempt(ids: readonly string[], wasRight: boolean, nowWallMs: number): void {
    const { rules, onPersist, onPublish } = this.#options;
    for (const id of ids) {
      const attempts = afterPin(this.#of(id), wasRight, nowWallMs, rules);
      this.#attempts.set(id, attempts);
      onPersist(id, attempts);
      onPublish(id, attempts);
    }
  }

  /** Deletes expired records, so that dialling nonexistent agent IDs cannot exhaust memory. */
  #deleteExpired(nowWallMs: number): void {
    const { rules, onPersist } = this.#options;
    for (const [id, attempts] of this.#attempts) {
      if (!isExpired(attempts, nowWallMs, rules)) continue;
      this.#attempts.delete(id);
      onPersist(id, undefined);
    }
  }
}
