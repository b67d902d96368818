/** Tells the panels that a seat has started to ring, so that its screen pop does not wait for their next poll. */
import type { Clock } from '#cluster/base/clock.js';
import type { CallEvents } from '../calls/call-events.js';

/** Shorter than the deadline of a panel's command. */
const WAIT_MS = 8000;

export class RingSignal {
  readonly #clock: Clock;
  readonly #waiters = new Set<() => void>();
  #rings = 0;

  constructor(events: CallEvents, clock: Clock) {
    this.#clock = clock;
    events.on('stateChanged', ({ call }) => {
      if (!Object.values(call.ringing).some(({ target }) => target.kind === 'seat')) return;
      this.#rings += 1;
      for (const finish of this.#waiters) finish();
    });
  }

  /** Resolves to the count of changes to ringing calls once it differs from `known`, or else after `WAIT_MS`. */
  wait(known: number): Promise<number> {
    if (known !== this.#rings) return Promise.resolve(this.#rings);
    return new Promise((resolve) => {
      const finish = (): void => {
        timer.cancel();
        this.#waiters.delete(finish);
        resolve(this.#rings);
      };
      const timer = this.#clock.schedule(WAIT_MS, finish);
      this.#waiters.add(finish);
    });
  }
}
