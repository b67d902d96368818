/** Typed access to the store for the key and retention features. Every method may throw STORE_... */
import type { ReadLevel, Statement, StorePort } from '#cluster/store/store-port.js';

const TIMEOUT_MS = 5000;

export class Tables {
  readonly #store: StorePort;
  readonly #timeoutMs: number;

  constructor(store: StorePort, timeoutMs = TIMEOUT_MS) {
    this.#timeoutMs = timeoutMs;
    this.#store = store;
  }

  /** Executes the statements in one transaction. */
  write(...statements: readonly Statement[]): Promise<void> {
    return this.#store.execute(statements, this.#timeoutMs);
  }

  /** @returns Rows whose keys are the statement's column aliases. */
  async read<Row>(level: ReadLevel, statement: Statement): Promise<readonly Row[]> {
    return (await this.#store.query(statement, level, this.#timeoutMs)) as readonly Row[];
  }

  /** Reads from the leader, so that users see their own changes, or from the local replica if there is no leader. */
  readForDisplay<Row>(statement: Statement): Promise<readonly Row[]> {
    return this.read<Row>('weak', statement).catch(() => this.read<Row>('none', statement));
  }
}

/** Matches the values of a JSON array that is passed as one parameter. */
export const LISTED = '(SELECT value FROM json_each(?))';
