/**
 * Places of callbacks that live state has lost: both nodes were without power. The store still has them, and whoever
 * holds the service address goes on with them, once in the life of a process, and once more when a clock that was late at
 * the start has been set. Nothing waits for the store.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { CallbackReadPort } from '../../../cluster/store/cdr/callback-read-port.js';
import type { CallbackRecord } from '../../../cluster/store/cdr/cdr-port.js';

export interface StoredCallbacksOptions {
  readonly store: CallbackReadPort;
  /** How long the oldest record of this node has waited for the store, in ms; 0: it has all of them. */
  readonly oldestUnwrittenMs: () => number;
  /** Live state is read, and the calls that go on do. */
  readonly settled: () => Promise<unknown>;
  /** Somebody has this place, talks to whoever had it, or has done so since this process began. */
  readonly isKnown: (entryId: string) => boolean;
  readonly recall: (record: CallbackRecord) => void;
  readonly clock: Clock;
  readonly log: Log;
}

const ASK_EVERY_MS = 2000;
/** More than a clock drifts in weeks. */
const CLOCK_SET_MS_MIN = 10_000;

export class StoredCallbacks {
  readonly #options: StoredCallbacksOptions;
  readonly #startedMs: number;
  /** Addresses of which the store is being asked. */
  readonly #asking = new Set<string>();
  /** By address: the start of the process, as it was taken to be when the store answered. */
  readonly #answered = new Map<string, number>();
  readonly #held = new Set<string>();
  #isStopped = false;

  constructor(options: StoredCallbacksOptions) {
    this.#options = options;
    this.#startedMs = options.clock.monotonicMs();
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** @param home whose service address it is */
  onHolder(home: string, isHere: boolean): void {
    if (!isHere) {
      this.#held.delete(home);
      return;
    }
    this.#held.add(home);
    const answered = this.#answered.get(home) ?? -Infinity;
    if (this.#asking.has(home) || this.#startedWallMs() < answered + CLOCK_SET_MS_MIN) return;
    this.#asking.add(home);
    void this.#recallAll(home).finally(() => this.#asking.delete(home));
  }

  /** By the clock of now: the one of the start may have been wrong. */
  #startedWallMs(): number {
    return this.#options.clock.wallMs() - this.#ageMs();
  }

  #ageMs(): number {
    return this.#options.clock.monotonicMs() - this.#startedMs;
  }

  async #recallAll(home: string): Promise<void> {
    const { settled, isKnown, recall, clock, log } = this.#options;
    await settled();
    while (!this.#isStopped) {
      const startedWallMs = this.#startedWallMs();
      const records = await this.#ask(home, startedWallMs);
      // Gone meanwhile: it is the partner who goes on.
      if (!this.#held.has(home)) return;
      if (records !== undefined) {
        this.#answered.set(home, startedWallMs);
        const lost = records.filter(({ entryId }) => !isKnown(entryId));
        for (const record of lost) recall(record);
        if (lost.length > 0)
          log.warn({ home, places: lost.length }, 'places of callbacks come from the store');
        return;
      }
      await clock.sleep(ASK_EVERY_MS);
    }
  }

  /** @returns undefined: ask again; what the process before wrote may say that somebody has been called */
  async #ask(home: string, startedWallMs: number): Promise<readonly CallbackRecord[] | undefined> {
    const { store, oldestUnwrittenMs, log } = this.#options;
    if (oldestUnwrittenMs() > this.#ageMs()) return undefined;
    try {
      // What is newer is in live state.
      return await store.findCallbacks(home, startedWallMs);
    } catch (error) {
      log.debug({ err: error, home }, 'the store does not say who is to be called back');
      return undefined;
    }
  }
}
