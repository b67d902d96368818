/**
 * Limits the concurrency and rate of TLS handshakes and queues the rest in arrival order. After a takeover all phones
 * reconnect at once, and their handshakes must not stall calls.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { TransportLimits } from './transport-port.js';

export type HandshakeLimits = Pick<
  TransportLimits,
  'handshakesPerSecond' | 'handshakesMax' | 'handshakesWaitingMax'
>;

/** Burst size, as a share of the per-second limit. */
const BURST_SHARE = 0.1;

export class HandshakeAdmission {
  readonly #clock: Clock;
  readonly #limits: HandshakeLimits;
  readonly #burst: number;
  readonly #waiting = new Set<() => void>();
  #running = 0;
  #tokens: number;
  #filledAtMs: number;
  #timer: Timer | undefined;

  constructor(clock: Clock, limits: HandshakeLimits) {
    this.#clock = clock;
    this.#limits = limits;
    this.#burst = Math.max(1, limits.handshakesPerSecond * BURST_SHARE);
    this.#tokens = this.#burst;
    this.#filledAtMs = clock.monotonicMs();
  }

  /** Number of waiting and running handshakes. */
  get size(): number {
    return this.#waiting.size + this.#running;
  }

  /**
   * Queues a handshake.
   * @param begin Called when the handshake may start, possibly immediately.
   * @returns A function to call when it finishes or is abandoned, or undefined if the queue is full.
   */
  enter(begin: () => void): (() => void) | undefined {
    if (this.#waiting.size >= this.#limits.handshakesWaitingMax) return undefined;
    let hasLeft = false;
    // Wrap it so that each entry is distinct, even if `begin` is the same function.
    const start = (): void => {
      begin();
    };
    this.#waiting.add(start);
    this.#pump();
    return () => {
      if (hasLeft) return;
      hasLeft = true;
      if (!this.#waiting.delete(start)) this.#running -= 1;
      this.#pump();
    };
  }

  close(): void {
    this.#waiting.clear();
    this.#timer?.cancel();
  }

  #pump(): void {
    this.#refill();
    for (const start of this.#waiting) {
      if (this.#running >= this.#limits.handshakesMax || this.#tokens < 1) break;
      this.#waiting.delete(start);
      this.#running += 1;
      this.#tokens -= 1;
      start();
    }
    this.#timer?.cancel();
    this.#timer = undefined;
    if (this.#waiting.size === 0 || this.#tokens >= 1) return;
    this.#timer = this.#clock.schedule(((1 - this.#tokens) * 1000) / this.#limits.handshakesPerSecond, () => {
      this.#pump();
    });
  }

  #refill(): void {
    const nowMs = this.#clock.monotonicMs();
    const gained = ((nowMs - this.#filledAtMs) * this.#limits.handshakesPerSecond) / 1000;
    this.#tokens = Math.min(this.#burst, this.#tokens + gained);
    this.#filledAtMs = nowMs;
  }
}
