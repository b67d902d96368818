/** The background loops of the archive, and the locks that keep them apart. */
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { PersistentErrorLog } from '#cluster/base/persistent-error-log.js';

/** Runs actions that have the same key one after another. */
export class KeyedMutex {
  readonly #tails = new Map<string, Promise<unknown>>();

  run<T>(key: string, action: () => Promise<T>): Promise<T> {
    const result = (this.#tails.get(key) ?? Promise.resolve()).then(action);
    const release = (): void => {
      if (this.#tails.get(key) === tail) this.#tails.delete(key);
    };
    const tail = result.then(release, release);
    this.#tails.set(key, tail);
    return result;
  }
}

/** Returns the loop's last error if it has been failing for at least `forMs`. */
export type FindFailure = (forMs: number) => string | undefined;

export class Tasks {
  readonly #clock: Clock;
  readonly #log: Log;
  readonly #sleepers = new Set<AbortController>();
  readonly #loops: Promise<void>[] = [];
  #isStopped = false;

  constructor(clock: Clock, log: Log) {
    this.#clock = clock;
    this.#log = log;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** @throws The abort reason when the archive stops, which ends the step. */
  sleep(delayMs: number): Promise<void> {
    const sleeper = new AbortController();
    if (this.isStopped) sleeper.abort();
    this.#sleepers.add(sleeper);
    return this.#clock.sleep(delayMs, sleeper.signal).finally(() => this.#sleepers.delete(sleeper));
  }

  /**
   * Repeats a step until the archive stops. An error is logged once it persists.
   * @param step Returns true if there is more to do at once. Otherwise the loop waits for `intervalMs`.
   */
  repeat(task: string, intervalMs: number, step: () => Promise<boolean>): FindFailure {
    const errors = new PersistentErrorLog(this.#clock);
    let failure: { readonly sinceMs: number; readonly problem: string } | undefined;
    const attempt = async (): Promise<boolean> => {
      try {
        const hasMore = await step();
        failure = undefined;
        if (errors.end()) this.#log.info({ task }, 'archive task has recovered');
        return hasMore;
      } catch (error) {
        failure = {
          sinceMs: failure?.sinceMs ?? this.#clock.monotonicMs(),
          problem: describeErrorChain(error),
        };
        if (!this.isStopped && errors.isDue())
          this.#log.warn({ task, err: error }, 'archive task is failing');
        return false;
      }
    };
    const loop = async (): Promise<void> => {
      while (!this.isStopped) {
        if (!(await attempt())) await this.sleep(intervalMs).catch(() => undefined);
      }
    };
    this.#loops.push(loop());
    return (forMs) =>
      failure !== undefined && this.#clock.monotonicMs() - failure.sinceMs >= forMs
        ? failure.problem
        : undefined;
  }

  /** Resolves when the current step of every loop has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    for (const sleeper of this.#sleepers) sleeper.abort();
    await Promise.all(this.#loops);
  }
}
