/**
 * Rechecks address ownership after the process or its machine has stalled, because the partner may have taken over its
 * service addresses and calls in the meantime. Until the check completes, nothing is sent or processed: an old INVITE
 * would ring a second seat, and an old timer would end a call that continues on the partner (continuity rule 3).
 *
 * Traffic is held for at most `CHECK_TIMEOUT_MS`. A node that cannot find out keeps the addresses it had (rule 5).
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { AddressGate } from './transport-port.js';

export interface StallGateOptions {
  /** The gate that reflects the local interfaces. */
  readonly gate: AddressGate;
  /** Finds the service addresses that the partner has taken. May reject. */
  readonly findLost: () => Promise<ReadonlySet<string>>;
  readonly clock: Clock;
}

/** Keeps a quiet engine from looking stalled. A late poll only causes a needless check. */
const POLL_INTERVAL_MS = 40;
const LOST_POLL_INTERVAL_MS = 20;
/**
 * A longer gap counts as a stall. The partner takes an address after at least three missed VRRP advertisements: 60 ms
 * at 20 ms each.
 */
const STALL_THRESHOLD_MS = 60;
/**
 * A healthy live-state store responds within 1 ms. One that also stalled may respond before it has caught up; in that
 * case keepalived, which has priority on the machine, must react before the engine.
 */
const CHECK_TIMEOUT_MS = 100;

export class StallGate implements AddressGate {
  readonly #options: StallGateOptions;
  #lost: ReadonlySet<string> = new Set();
  #seenMs: number;
  #pendingCheck: Promise<void> | undefined;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: StallGateOptions) {
    this.#options = options;
    this.#seenMs = options.clock.monotonicMs();
    this.#schedulePoll();
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  isOwned(address: string): boolean {
    return !this.#lost.has(address) && this.#options.gate.isOwned(address);
  }

  doubt(): Promise<void> | undefined {
    const nowMs = this.#options.clock.monotonicMs();
    const isAwake = nowMs - this.#seenMs <= STALL_THRESHOLD_MS;
    this.#seenMs = nowMs;
    if (!isAwake) this.#pendingCheck ??= this.#checkOwnership();
    return this.#pendingCheck;
  }

  #schedulePoll(): void {
    const isInDoubt = this.#lost.size > 0 || this.#pendingCheck !== undefined;
    this.#timer = this.#options.clock.schedule(isInDoubt ? LOST_POLL_INTERVAL_MS : POLL_INTERVAL_MS, () => {
      void this.doubt();
      // Keep checking lost addresses. One normally leaves the interface shortly; if it stays, the loss may have been
      // only temporary.
      if (this.#lost.size > 0) this.#pendingCheck ??= this.#checkOwnership();
      if (!this.#isStopped) this.#schedulePoll();
    });
  }

  async #checkOwnership(): Promise<void> {
    const { findLost, clock } = this.#options;
    const timeout = new AbortController();
    const tooLate = clock.sleep(CHECK_TIMEOUT_MS, timeout.signal).then(
      () => new Set<string>(),
      () => new Set<string>(),
    );
    try {
      this.#lost = await Promise.race([findLost(), tooLate]);
    } catch {
      this.#lost = new Set();
    } finally {
      timeout.abort();
      this.#pendingCheck = undefined;
    }
  }
}
