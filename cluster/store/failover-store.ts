/**
 * Presents the stores of several nodes as one. The local store is preferred, because it is close and responds when the
 * others are unreachable. Another is used when it does not respond or has no leader. Every store forwards writes to the
 * leader.
 */
import { isOperatingError, type OperatingError } from '../base/errors.js';
import type { Clock } from '../base/clock.js';
import { clusterErrors } from '../errors.js';
import { BATCHED_DEADLINE_MS_MAX } from './query-batcher.js';
import type { ReadLevel, Row, Statement, StorePort } from './store-port.js';

export interface FailoverStoreOptions {
  /** The preferred store comes first. */
  readonly stores: readonly [StorePort, ...StorePort[]];
  readonly clock: Clock;
  /** Time after which the preferred store is tried again. Default 30 s. */
  readonly returnMs?: number;
  /** Whether writes are currently forbidden (cluster/site-role). Never rejects. */
  readonly isClosed?: () => Promise<boolean>;
  /**
   * Whether the local replica started empty and is still being filled. It then passes through states that may be years
   * old, without today's opt-outs, blocked numbers or settings, so the leader answers its reads.
   */
  readonly isLearner?: () => boolean;
}

const RETURN_MS = 30_000;

function shouldFailOver(error: unknown): boolean {
  return isOperatingError(error, 'STORE_UNAVAILABLE') || isOperatingError(error, 'STORE_NO_LEADER');
}

function isStopped(error: unknown): boolean {
  return isOperatingError(error, 'STORE_UNAVAILABLE') && error.message.includes('ECONNREFUSED');
}

/** Tracks which store is currently in use. */
interface Selection {
  index: number;
  leftFirstMs: number;
  /** Set if the preferred store responded but had no leader. */
  withoutLeader?: OperatingError | undefined;
}

export class FailoverStore implements StorePort {
  readonly #options: FailoverStoreOptions;
  readonly #leader: Selection = { index: 0, leftFirstMs: 0 };
  /**
   * Replica reads have their own selection. They need no leader, so the search for one must not move them off the local
   * replica.
   */
  readonly #replica: Selection = { index: 0, leftFirstMs: 0 };

  constructor(options: FailoverStoreOptions) {
    this.#options = options;
  }

  /** @throws STORE_CLOSED, in addition to the errors of `StorePort`. */
  async execute(statements: readonly Statement[], deadlineMs: number): Promise<void> {
    if ((await this.#options.isClosed?.()) === true) throw clusterErrors.STORE_CLOSED();
    return this.#attempt(this.#leader, (store) => store.execute(statements, deadlineMs));
  }

  /** Returns the same stores without the check of `isClosed`. Use it only for a write that is harmless in any epoch. */
  withoutFence(): FailoverStore {
    return new FailoverStore({ ...this.#options, isClosed: () => Promise.resolve(false) });
  }

  query(statement: Statement, level: ReadLevel, deadlineMs: number): Promise<readonly Row[]> {
    const selection = level === 'none' ? this.#replica : this.#leader;
    const isScan = level === 'none' && deadlineMs > BATCHED_DEADLINE_MS_MAX;
    const safeLevel = level === 'none' && this.#options.isLearner?.() === true ? 'weak' : level;
    return this.#attempt(selection, (store) => store.query(statement, safeLevel, deadlineMs), isScan);
  }

  /**
   * Makes one attempt at one store. The calling code decides whether to retry, and a retry goes to the next store. A
   * request that the local store has not even received goes there at once, because that store may be stopped for hours.
   */
  async #attempt<T>(selection: Selection, act: (store: StorePort) => Promise<T>, isScan = false): Promise<T> {
    const { stores, clock, returnMs = RETURN_MS } = this.#options;
    if (selection.index > 0 && clock.monotonicMs() - selection.leftFirstMs >= returnMs) selection.index = 0;
    const { index } = selection;
    const startedMs = clock.monotonicMs();
    try {
      return await act(stores[index] ?? stores[0]);
    } catch (error) {
      // A scan that runs out of time must not move the other reads to a node that may be down. They notice a hung store.
      const isSlowScan = isScan && clock.monotonicMs() - startedMs > BATCHED_DEADLINE_MS_MAX;
      if (shouldFailOver(error) && !isSlowScan && index === selection.index)
        this.#selectNext(selection, error);
      if (index === 0 && selection.index > 0 && isStopped(error))
        return this.#attempt(selection, act, isScan);
      // Unavailable peers are the reason why there is no leader. Report the same error each time, whichever store was
      // tried.
      const isCause = index > 0 && isOperatingError(error, 'STORE_UNAVAILABLE');
      if (isCause && selection.withoutLeader !== undefined) throw selection.withoutLeader;
      throw error;
    }
  }

  #selectNext(selection: Selection, error: unknown): void {
    const { stores, clock } = this.#options;
    if (selection.index === 0) {
      selection.leftFirstMs = clock.monotonicMs();
      selection.withoutLeader = isOperatingError(error, 'STORE_NO_LEADER') ? error : undefined;
    }
    selection.index = (selection.index + 1) % stores.length;
  }
}
