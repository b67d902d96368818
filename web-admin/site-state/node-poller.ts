/** Repeats the poll of one node. Only one poll runs at a time, so a slow node never gets a queue of requests. */
import type { Clock, Timer } from '#cluster/base/clock.js';

interface NodePollerOptions {
  /** Must not reject. */
  readonly poll: () => Promise<void>;
  /** Returns the pause before the next poll. */
  readonly pauseMs: () => number;
  readonly clock: Clock;
}

export class NodePoller {
  readonly #options: NodePollerOptions;
  /** Undefined while a poll is in progress. */
  #pause: Timer | undefined;
  /** Whether the node has changed since the current poll began. */
  #isOutdated = false;
  #isStopped = false;

  constructor(options: NodePollerOptions) {
    this.#options = options;
  }

  start(): void {
    void this.#run();
  }

  /** A poll that is in progress still completes. */
  stop(): void {
    this.#isStopped = true;
    this.#pause?.cancel();
  }

  /** Polls immediately, unless a poll is in progress. */
  endPause(): void {
    if (this.#pause !== undefined) void this.#run();
  }

  /** Polls immediately, or again after the poll that is in progress. */
  pollNow(): void {
    if (this.#pause === undefined) this.#isOutdated = true;
    else void this.#run();
  }

  async #run(): Promise<void> {
    const { poll, pauseMs, clock } = this.#options;
    this.#pause?.cancel();
    this.#pause = undefined;
    await poll();
    while (this.#isOutdated) {
      this.#isOutdated = false;
      await poll();
    }
    if (!this.#isStopped) this.#pause = clock.schedule(pauseMs(), () => void this.#run());
  }
}
