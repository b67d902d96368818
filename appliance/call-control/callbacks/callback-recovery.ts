/**
 * Recovers callback requests that live state lost because both nodes lost power. The store still has them, and the
 * holder of the service address restores them once per process, and once more if a clock that was behind at start-up is
 * corrected. No call waits for the store.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { CallbackReadPort } from '../ports/callback-read-port.js';
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';

export interface StoredCallbacksOptions {
  readonly store: CallbackReadPort;
  /** Age in milliseconds of this node's oldest record that has not reached the store; 0 if there is none. */
  readonly oldestUnwrittenMs: () => number;
  /** Whether the node is isolated or fenced. Its store may then lack what a promoted DR site has done. */
  readonly isIsolated: () => Promise<boolean>;
  /** Resolves once live state has been read and the adopted calls have resumed. */
  readonly settled: () => Promise<unknown>;
  /** Whether the entry is queued, is being called back, or has been served since this process started. */
  readonly isKnown: (entryId: string) => boolean;
  readonly recall: (record: CallbackRecord) => void;
  readonly clock: Clock;
  readonly log: Log;
}

const RETRY_MS = 2000;
/** The smallest change that counts as a clock step; more than a clock drifts in weeks. */
const CLOCK_STEP_MS_MIN = 10_000;

export class StoredCallbacks {
  readonly #options: StoredCallbacksOptions;
  readonly #startedMs: number;
  /** Addresses for which a store query is in progress. */
  readonly #querying = new Set<string>();
  /** For each address, the process start time that the last successful query used. */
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

  /**
   * Starts recovery when this node holds an address.
   * @param homeNodeId Home node ID of the service address.
   */
  onHolder(homeNodeId: string, isHere: boolean): void {
    if (!isHere) {
      this.#held.delete(homeNodeId);
      return;
    }
    this.#held.add(homeNodeId);
    const answered = this.#answered.get(homeNodeId) ?? -Infinity;
    if (this.#querying.has(homeNodeId) || this.#startedWallMs() < answered + CLOCK_STEP_MS_MIN) return;
    this.#querying.add(homeNodeId);
    void this.#restoreAll(homeNodeId).finally(() => this.#querying.delete(homeNodeId));
  }

  /** Computes the process start time from the current clock, which may have been wrong at start-up. */
  #startedWallMs(): number {
    return this.#options.clock.wallMs() - this.#ageMs();
  }

  #ageMs(): number {
    return this.#options.clock.monotonicMs() - this.#startedMs;
  }

  async #restoreAll(homeNodeId: string): Promise<void> {
    const { settled, isKnown, recall, clock, log } = this.#options;
    await settled();
    while (!this.#isStopped) {
      const startedWallMs = this.#startedWallMs();
      const records = await this.#queryStore(homeNodeId, startedWallMs);
      // The address has moved in the meantime, so the partner recovers its callbacks.
      if (!this.#held.has(homeNodeId)) return;
      if (records !== undefined) {
        this.#answered.set(homeNodeId, startedWallMs);
        const lost = records.filter(({ entryId }) => !isKnown(entryId));
        for (const record of lost) recall(record);
        if (lost.length > 0)
          log.warn({ homeNodeId, callbacks: lost.length }, 'restoring callback requests from the store');
        return;
      }
      await clock.sleep(RETRY_MS);
    }
  }

  /**
   * Queries the store.
   * @returns undefined if the query must be retried. That includes while the previous process's records are unwritten,
   *   since they may show a callback as completed.
   */
  async #queryStore(
    homeNodeId: string,
    startedWallMs: number,
  ): Promise<readonly CallbackRecord[] | undefined> {
    const { store, oldestUnwrittenMs, isIsolated, log } = this.#options;
    if (oldestUnwrittenMs() > this.#ageMs() || (await isIsolated())) return undefined;
    try {
      // Anything newer is in live state.
      return await store.findCallbacks(homeNodeId, startedWallMs);
    } catch (error) {
      log.debug({ err: error, homeNodeId }, 'failed to read callback requests from the store');
      return undefined;
    }
  }
}
