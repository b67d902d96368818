/** Tracks whether this node can reach a quorum. Without one, its store has no leader. */
import type { Clock } from '../base/clock.js';
import type { DaemonHealth } from '../contracts/node-service.js';

/** Longer than a leader election. */
const CUT_OFF_MS = 3000;

export class QuorumMonitor {
  readonly #clock: Clock;
  /** When the store stopped being up, regardless of later state changes. */
  #lostMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  observe(daemons: readonly DaemonHealth[]): void {
    const isUp = daemons.some(({ name, state }) => name === 'rqlited' && state === 'up');
    if (isUp) this.#lostMs = undefined;
    else this.#lostMs ??= this.#clock.monotonicMs();
  }

  get isCutOff(): boolean {
    return this.#lostMs !== undefined && this.#clock.monotonicMs() - this.#lostMs >= CUT_OFF_MS;
  }
}
