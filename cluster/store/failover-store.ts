/**
 * The stores of several nodes as one: the own first, because it is near and answers while the others cannot be reached;
 * another one when it does not answer or has no leader. Any of them passes a write on to the leader.
 */
import { isOperatingError, type OperatingError } from '../base/errors.js';
import type { Clock } from '../base/clock.js';
import { clusterErrors } from '../errors.js';
import type { ReadLevel, Row, Statement, StorePort } from './store-port.js';

export interface FailoverStoreOptions {
  /** The preferred one first. */
  readonly stores: readonly [StorePort, ...StorePort[]];
  readonly clock: Clock;
  /** After it the first one is tried again. Default 30 s. */
  readonly returnMs?: number;
  /** Nothing may be written now (cluster/site-role). Never rejects. */
  readonly isClosed?: () => Promise<boolean>;
}

const RETURN_MS = 30_000;

function mayAnotherHelp(error: unknown): boolean {
  return isOperatingError(error, 'STORE_AWAY') || isOperatingError(error, 'STORE_NO_LEADER');
}

/** Which store is asked now. */
interface Turn {
  index: number;
  leftFirstMs: number;
  /** The first one answered, and had no leader. */
  withoutLeader?: OperatingError | undefined;
}

export class FailoverStore implements StorePort {
  readonly #options: FailoverStoreOptions;
  readonly #leader: Turn = { index: 0, leftFirstMs: 0 };
  /** Any copy answers without a leader: who looks for one elsewhere must not take the own copy from those who read it. */
  readonly #copy: Turn = { index: 0, leftFirstMs: 0 };

  constructor(options: FailoverStoreOptions) {
    this.#options = options;
  }

  /** @throws STORE_CLOSED besides */
  async execute(statements: readonly Statement[], deadlineMs: number): Promise<void> {
    if ((await this.#options.isClosed?.()) === true) throw clusterErrors.STORE_CLOSED();
    return this.#ask(this.#leader, (store) => store.execute(statements, deadlineMs));
  }

  query(statement: Statement, level: ReadLevel, deadlineMs: number): Promise<readonly Row[]> {
    const turn = level === 'none' ? this.#copy : this.#leader;
    return this.#ask(turn, (store) => store.query(statement, level, deadlineMs));
  }

  /** One attempt at one store: whoever asks knows whether it may be tried again, and then it is another one's turn. */
  async #ask<T>(turn: Turn, act: (store: StorePort) => Promise<T>): Promise<T> {
    const { stores, clock, returnMs = RETURN_MS } = this.#options;
    if (turn.index > 0 && clock.monotonicMs() - turn.leftFirstMs >= returnMs) turn.index = 0;
    const { index } = turn;
    try {
      return await act(stores[index] ?? stores[0]);
    } catch (error) {
      if (mayAnotherHelp(error) && index === turn.index) this.#passOn(turn, error);
      // That others are away is why there is no leader: whoever wanted to save something is told the same each time.
      const isCause = index > 0 && isOperatingError(error, 'STORE_AWAY');
      if (isCause && turn.withoutLeader !== undefined) throw turn.withoutLeader;
      throw error;
    }
  }

  #passOn(turn: Turn, error: unknown): void {
    const { stores, clock } = this.#options;
    if (turn.index === 0) {
      turn.leftFirstMs = clock.monotonicMs();
      turn.withoutLeader = isOperatingError(error, 'STORE_NO_LEADER') ? error : undefined;
    }
    turn.index = (turn.index + 1) % stores.length;
  }
}
