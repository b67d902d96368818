/**
 * Sends the queries of one event loop turn in one request. A request costs several times as much as a small query, and
 * periodic work issues many of those at once.
 */
import { isOperatingError } from '../base/errors.js';
import type { ReadLevel, Row, Statement } from './store-port.js';

/** Resolves to the rows of each statement, or rejects if any of them fails. */
export type SendQueries = (
  statements: readonly Statement[],
  level: ReadLevel,
  deadlineMs: number,
) => Promise<readonly (readonly Row[])[]>;

interface WaitingQuery {
  readonly statement: Statement;
  readonly resolve: (rows: readonly Row[]) => void;
  readonly reject: (error: unknown) => void;
}

/** The store runs a batch in sequence. A query with a longer deadline is expected to be slow, and is sent alone. */
export const BATCHED_DEADLINE_MS_MAX = 5000;
/** The deadline for a query that may read many rows. */
export const SCAN_DEADLINE_MS = 10_000;
const QUERIES_MAX = 16;

export class QueryBatcher {
  readonly #send: SendQueries;
  /** The batches that are not sent or full yet, keyed by level and deadline. */
  readonly #open = new Map<string, WaitingQuery[]>();

  constructor(send: SendQueries) {
    this.#send = send;
  }

  query(statement: Statement, level: ReadLevel, deadlineMs: number): Promise<readonly Row[]> {
    return new Promise((resolve, reject) => {
      const query = { statement, resolve, reject };
      if (deadlineMs > BATCHED_DEADLINE_MS_MAX) void this.#run([query], level, deadlineMs);
      else this.#add(query, level, deadlineMs);
    });
  }

  #add(query: WaitingQuery, level: ReadLevel, deadlineMs: number): void {
    const key = `${level} ${String(deadlineMs)}`;
    const open = this.#open.get(key);
    if (open !== undefined && open.length < QUERIES_MAX) {
      open.push(query);
      return;
    }
    const batch = [query];
    this.#open.set(key, batch);
    // oxlint-disable-next-line no-restricted-globals -- This waits for the end of the turn, not for time to pass.
    setImmediate(() => {
      if (this.#open.get(key) === batch) this.#open.delete(key);
      void this.#run(batch, level, deadlineMs);
    });
  }

  async #run(batch: readonly WaitingQuery[], level: ReadLevel, deadlineMs: number): Promise<void> {
    try {
      // Equal queries run once. For example, the read of every sealed table starts with the same query.
      const keys = batch.map(({ statement }) => JSON.stringify(statement));
      const distinct = new Map(batch.map(({ statement }, index) => [keys[index], statement]));
      const results = await this.#send([...distinct.values()], level, deadlineMs);
      const rows = new Map([...distinct.keys()].map((key, index) => [key, results[index]]));
      for (const [index, { resolve }] of batch.entries()) resolve(rows.get(keys[index]) ?? []);
    } catch (error) {
      const isOutage =
        isOperatingError(error, 'STORE_UNAVAILABLE') || isOperatingError(error, 'STORE_NO_LEADER');
      // A refused statement must not fail the others, so each is sent again on its own.
      for (const query of batch) {
        if (isOutage || batch.length === 1) query.reject(error);
        else void this.#run([query], level, deadlineMs);
      }
    }
  }
}
