/**
 * Replay protection: accepts each count of each nonce once (RFC 7616 3.4, nc). A sliding window below the highest count
 * tolerates reordered requests; counts older than the window are rejected.
 *
 * Only nonces used with a correct digest are tracked, so an attacker cannot fill the table. Evicting a nonce raises a
 * floor: an untracked nonce created at or before the floor may have been evicted and is rejected. Eviction therefore
 * costs a phone one round trip and never permits a replay.
 */
import { detachedText } from '../message/wire-text.js';

interface Used {
  readonly madeAtMs: number;
  highest: number;
  /** Bit n is set if count `highest - n` has been used. */
  window: number;
}

const WINDOW = 32;

export class NonceCounts {
  readonly #max: number;
  /** In order of first use. */
  readonly #used = new Map<string, Used>();
  #floorMs = -Infinity;

  /** @throws RangeError if the limit is below 1. */
  constructor(max: number) {
    if (!(max >= 1)) throw new RangeError('the nonce capacity must be at least 1');
    this.#max = max;
  }

  get size(): number {
    return this.#used.size;
  }

  /** Untracked nonces created at or before this time are rejected. */
  get floorMs(): number {
    return this.#floorMs;
  }

  /** @returns false if this count was, or may have been, used before. */
  use(nonce: string, madeAtMs: number, count: number): boolean {
    const used = this.#used.get(nonce);
    if (used !== undefined) return useOf(used, count);
    if (madeAtMs <= this.#floorMs) return false;
    if (this.#used.size >= this.#max) this.#removeOldest();
    this.#used.set(detachedText(nonce), { madeAtMs, highest: count, window: 1 });
    return true;
  }

  /** Evicts nonces created before `timeMs`. It stops at the first newer one; the rest are evicted later. */
  forgetBefore(timeMs: number): void {
    for (const used of this.#used.values()) {
      if (used.madeAtMs >= timeMs) return;
      this.#removeOldest();
    }
  }

  #removeOldest(): void {
    for (const [nonce, used] of this.#used) {
      this.#used.delete(nonce);
      this.#floorMs = Math.max(this.#floorMs, used.madeAtMs);
      return;
    }
  }
}

function useOf(used: Used, count: number): boolean {
  const ahead = count - used.highest;
  if (ahead > 0) {
    // JavaScript treats a shift by 32 as a shift by 0.
    used.window = ahead >= WINDOW ? 1 : (used.window << ahead) | 1;
    used.highest = count;
    return true;
  }
  const bit = -ahead;
  if (bit >= WINDOW || ((used.window >>> bit) & 1) === 1) return false;
  used.window |= 1 << bit;
  return true;
}
