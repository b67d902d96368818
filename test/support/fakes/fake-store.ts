/** A store that records statements and fails on demand. It does not interpret SQL. */
import { clusterErrors } from '#cluster/errors.js';
import { refusalOf } from '#cluster/store/refusal.js';
import type { ReadLevel, Row, Statement, StorePort } from '#cluster/store/store-port.js';

const WHERE = { host: 'fake', port: 0 };

export class FakeStore implements StorePort {
  /** The requests that were written, in order. */
  readonly requests: (readonly Statement[])[] = [];
  /** Number of requests, including failed ones. */
  attempts = 0;
  /**
   * `unavailable`: nothing is written. `unknown`: the write succeeds but reports that there is no leader; reads from the local
   * replica still work.
   */
  state: 'up' | 'unavailable' | 'unknown' = 'up';
  /** Returns the reason for rejecting a statement, or undefined to accept it. */
  refusal: (statement: Statement) => string | undefined = () => undefined;
  /** Results for the next queries, in order. */
  readonly answers: (readonly Row[])[] = [];

  get statements(): readonly Statement[] {
    return this.requests.flat();
  }

  execute(statements: readonly Statement[]): Promise<void> {
    return this.#answer(() => {
      for (const statement of statements) {
        const problem = this.refusal(statement);
        if (problem !== undefined) throw refusalOf(statement[0], problem);
      }
      this.requests.push(statements);
    });
  }

  query(_statement?: Statement, level?: ReadLevel): Promise<readonly Row[]> {
    return this.#answer(() => this.answers.shift() ?? [], level === 'none');
  }

  async #answer<T>(act: () => T, isFromReplica = false): Promise<T> {
    this.attempts += 1;
    await Promise.resolve();
    if (this.state === 'unavailable')
      throw clusterErrors.STORE_UNAVAILABLE({ ...WHERE, problem: 'it is unavailable' });
    const result = act();
    if (this.state === 'unknown' && !isFromReplica) throw clusterErrors.STORE_NO_LEADER(WHERE);
    return result;
  }
}
