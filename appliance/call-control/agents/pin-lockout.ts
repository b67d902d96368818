/**
 * How often PINs were guessed at, by person and by seat. The process after this one and the partner go on counting: neither a
 * restart nor the other node gives fresh attempts. Nobody waits for either of them; what live state misses it is told later.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import { moveTimes } from '../calls/model/clock-offset.js';
import {
  afterPin,
  isForgotten,
  NO_ATTEMPTS,
  pinWaitMs,
  type PinAttempts,
  type PinRules,
} from './model/pin-attempts.js';

export interface PinLocksOptions {
  readonly rules: PinRules;
  /** For whoever comes after this process. @param attempts undefined: they are forgotten */
  readonly onKeep: (id: string, attempts: PinAttempts | undefined) => void;
  /** For the partner. */
  readonly onTell: (id: string, attempts: PinAttempts) => void;
  readonly clock: Clock;
}

export class PinLocks {
  readonly #options: PinLocksOptions;
  /** By `person:<id>` and `seat:<id>`. */
  readonly #attempts = new Map<string, PinAttempts>();

  constructor(options: PinLocksOptions) {
    this.#options = options;
  }

  get all(): Iterable<readonly [string, PinAttempts]> {
    return this.#attempts;
  }

  /**
   * Counts as a failure until `succeed` says otherwise: who dials a hundred PINs at once would be past the lock with all of them
   * before the first was compared.
   * @returns false: one of them is locked, and nothing may be compared
   */
  begin(ids: readonly string[]): boolean {
    const nowWallMs = this.#options.clock.wallMs();
    this.#forgetOld(nowWallMs);
    if (ids.some((id) => pinWaitMs(this.#of(id), nowWallMs) > 0)) return false;
    this.#note(ids, false, nowWallMs);
    return true;
  }

  succeed(ids: readonly string[]): void {
    this.#note(ids, true, this.#options.clock.wallMs());
  }

  /** Of the process before, or of the partner: the newest is what counts. */
  learn(id: string, attempts: PinAttempts): void {
    if (attempts.lastWallMs < this.#of(id).lastWallMs) return;
    this.#attempts.set(id, attempts);
    this.#options.onKeep(id, attempts);
  }

  onClockSet(byMs: number): void {
    for (const [id, attempts] of this.#attempts) {
      const moved = moveTimes(attempts, byMs);
      this.#attempts.set(id, moved);
      this.#options.onKeep(id, moved);
    }
  }

  #of(id: string): PinAttempts {
    return this.#attempts.get(id) ?? NO_ATTEMPTS;
  }

  #note(ids: readonly string[], wasRight: boolean, nowWallMs: number): void {
    const { rules, onKeep, onTell } = this.#options;
    for (const id of ids) {
      const attempts = afterPin(this.#of(id), wasRight, nowWallMs, rules);
      this.#attempts.set(id, attempts);
      onKeep(id, attempts);
      onTell(id, attempts);
    }
  }

  /** Whoever dials numbers of people who do not exist must not fill the memory. */
  #forgetOld(nowWallMs: number): void {
    const { rules, onKeep } = this.#options;
    for (const [id, attempts] of this.#attempts) {
      if (!isForgotten(attempts, nowWallMs, rules)) continue;
      this.#attempts.delete(id);
      onKeep(id, undefined);
    }
  }
}
