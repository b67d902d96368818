/**
 * Keeps the queue's callback requests in step with the store. No call waits for that.
 *
 * - The holder of a service address restores the requests that live state lost because both nodes lost power. It keeps
 *   looking, because the partner's journal may arrive later, and a clock that was behind may be corrected.
 * - A primary site that was cut off drops the requests that the DR site has taken over.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { SiteRole } from '#cluster/site-role/decide-site-role.js';
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
import type { CallbackReadPort } from '../ports/callback-read-port.js';
import type { CallbackService } from './callback-service.js';

export interface StoredCallbacksOptions {
  readonly store: CallbackReadPort;
  readonly callbacks: Pick<CallbackService, 'drop' | 'listPendingIds' | 'restoreFromStore'>;
  /** Age in milliseconds of this node's oldest record that has not reached the store; 0 if there is none. */
  readonly oldestUnwrittenMs: () => number;
  readonly siteRole: () => SiteRole;
  /** Resolves once live state has been read and the adopted calls have resumed. */
  readonly settled: () => Promise<unknown>;
  /** Whether the entry is queued, is being called back, or has been served since this process started. */
  readonly isKnown: (entryId: string) => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

const RETRY_MS = 2000;
const INTERVAL_MS = 10_000;

/**
 * The store of a node that is not in service may lack what a promoted DR site has done. An isolated node does not know
 * whether there was a promotion, and would rather call an emergency back twice than not at all.
 */
function mayRestore({ trigger }: CallbackRecord, role: SiteRole): boolean {
  return role === 'full' || (role === 'isolated' && trigger !== undefined);
}

export class StoredCallbacks {
  readonly #options: StoredCallbacksOptions;
  readonly #startedMs: number;
  /** Home node IDs of the addresses whose loop is running. */
  readonly #followed = new Set<string>();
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
   * Follows the store for as long as this node holds an address.
   * @param homeNodeId Home node ID of the service address.
   */
  onHolder(homeNodeId: string, isHere: boolean): void {
    if (!isHere) {
      this.#held.delete(homeNodeId);
      return;
    }
    this.#held.add(homeNodeId);
    if (this.#followed.has(homeNodeId)) return;
    this.#followed.add(homeNodeId);
    void this.#follow(homeNodeId).finally(() => this.#followed.delete(homeNodeId));
  }

  #ageMs(): number {
    return this.#options.clock.monotonicMs() - this.#startedMs;
  }

  async #follow(homeNodeId: string): Promise<void> {
    const { settled, oldestUnwrittenMs, clock, log } = this.#options;
    await settled();
    while (!this.#isStopped && this.#held.has(homeNodeId)) {
      let pauseMs = RETRY_MS;
      try {
        await this.#dropFinished(homeNodeId);
        // The previous process's records must be in the store first; they may show a callback as completed.
        if (oldestUnwrittenMs() <= this.#ageMs()) {
          await this.#restoreLost(homeNodeId);
          pauseMs = INTERVAL_MS;
        }
      } catch (error) {
        log.debug({ err: error, homeNodeId }, 'failed to read callback requests from the store');
      }
      await clock.sleep(pauseMs);
    }
  }

  async #dropFinished(homeNodeId: string): Promise<void> {
    const { store, callbacks } = this.#options;
    const entryIds = callbacks.listPendingIds(homeNodeId);
    if (entryIds.length === 0) return;
    for (const entryId of await store.findFinished(entryIds)) callbacks.drop(entryId);
  }

  async #restoreLost(homeNodeId: string): Promise<void> {
    const { store, callbacks, settled, siteRole, isKnown, clock, log } = this.#options;
    const role = siteRole();
    // Anything newer than this process is in live state. The clock may have been wrong when it started.
    const records = await store.findCallbacks(homeNodeId, clock.wallMs() - this.#ageMs());
    await settled();
    if (!this.#held.has(homeNodeId) || role !== siteRole()) return;
    const lost = records.filter((record) => !isKnown(record.entryId) && mayRestore(record, role));
    for (const record of lost) callbacks.restoreFromStore(record);
    if (lost.length > 0)
      log.warn({ homeNodeId, callbacks: lost.length }, 'restoring callback requests from the store');
  }
}
