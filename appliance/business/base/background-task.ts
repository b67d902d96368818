import type { Log } from '#cluster/base/log.js';

/** Runs work that no request waits for, one run at a time. */
export class BackgroundTask {
  readonly #name: string;
  readonly #work: () => Promise<void>;
  readonly #log: Log;
  #running: Promise<void> | undefined;
  #isWanted = false;

  /** @param name Completes "failed to ...". */
  constructor(name: string, log: Log, work: () => Promise<void>) {
    this.#name = name;
    this.#work = work;
    this.#log = log;
  }

  /** Starts a run now, or after the current one. */
  wake(): void {
    this.#isWanted = true;
    this.#running ??= this.#run();
  }

  /** Resolves when no run is in progress. */
  async settle(): Promise<void> {
    await this.#running;
  }

  async #run(): Promise<void> {
    while (this.#isWanted) {
      this.#isWanted = false;
      await this.#work().catch((error: unknown) => {
        this.#log.warn({ err: error }, `failed to ${this.#name}`);
      });
    }
    this.#running = undefined;
  }
}
