/** A one-shot callback for the timer wheel, for code that needs no named timers. */
import type { TimerTarget } from './timer-wheel.js';

export class Deadline implements TimerTarget {
  readonly #run: () => void;

  constructor(run: () => void) {
    this.#run = run;
  }

  onTimer(): void {
    this.#run();
  }
}
