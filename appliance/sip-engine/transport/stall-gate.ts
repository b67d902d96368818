/**
 * A process that stood still, with its machine or alone, does not know what happened meanwhile: the partner may have its
 * service addresses, and their calls. So it looks first who has them. Until then nothing leaves from here, and nothing
 * that came is worked on: an old INVITE would ring a second seat, an old timer end a call that goes on at the partner
 * (continuity.md rule 3).
 *
 * Never: holds anything for longer than ASK_MS_MAX. A node that cannot find out holds what it held (rule 5).
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { AddressGate } from './transport-port.js';

export interface StandstillGateOptions {
  /** What the machine itself says. */
  readonly gate: AddressGate;
  /** Service addresses that the partner has taken; may reject. */
  readonly findLost: () => Promise<ReadonlySet<string>>;
  readonly clock: Clock;
}

const LOOK_EVERY_MS = 20;
/** The partner takes an address after three lost adverts at the earliest: 60 ms at 20 ms each. */
const STILL_MS_MAX = 60;
/**
 * A healthy live state answers within 1 ms. One that stood still as well may answer before it has caught up: then keepalived, which
 * comes first on the machine, has to be quicker than the engine.
 */
const ASK_MS_MAX = 100;

export class StandstillGate implements AddressGate {
  readonly #options: StandstillGateOptions;
  #lost: ReadonlySet<string> = new Set();
  #seenMs: number;
  #doubt: Promise<void> | undefined;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: StandstillGateOptions) {
    this.#options = options;
    this.#seenMs = options.clock.monotonicMs();
    this.#lookOnAndOn();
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
    const isAwake = nowMs - this.#seenMs <= STILL_MS_MAX;
    this.#seenMs = nowMs;
    if (!isAwake) this.#doubt ??= this.#ask();
    return this.#doubt;
  }

  #lookOnAndOn(): void {
    this.#timer = this.#options.clock.schedule(LOOK_EVERY_MS, () => {
      void this.doubt();
      // What was lost leaves the interface in a moment; should it stay, nobody else has said so for good.
      if (this.#lost.size > 0) this.#doubt ??= this.#ask();
      if (!this.#isStopped) this.#lookOnAndOn();
    });
  }

  async #ask(): Promise<void> {
    const { findLost, clock } = this.#options;
    const patience = new AbortController();
    const tooLate = clock.sleep(ASK_MS_MAX, patience.signal).then(
      () => new Set<string>(),
      () => new Set<string>(),
    );
    try {
      this.#lost = await Promise.race([findLost(), tooLate]);
    } catch {
      this.#lost = new Set();
    } finally {
      patience.abort();
      this.#doubt = undefined;
    }
  }
}
