/** Whether this node reaches a majority of the site: without one its store has no leader. */
import type { Clock } from '../base/clock.js';
import type { DaemonHealth } from './daemon-probe.js';

/** An election is over by then. */
const CUT_OFF_MS = 3000;

export class MajorityWatch {
  readonly #clock: Clock;
  /** Since when the store has not been up, whatever has been said of it since. */
  #lostMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  look(daemons: readonly DaemonHealth[]): void {
    const isUp = daemons.some(({ name, state }) => name === 'rqlited' && state === 'up');
    if (isUp) this.#lostMs = undefined;
    else this.#lostMs ??= this.#clock.monotonicMs();
  }

  get isCutOff(): boolean {
    return this.#lostMs !== undefined && this.#clock.monotonicMs() - this.#lostMs >= CUT_OFF_MS;
  }
}
