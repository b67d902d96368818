/** The store as the features use it: with typed rows, deadlines, and retries that outlast a leader election. */
import type { Clock } from '../base/clock.js';
import type { Scope } from './archive/archive-port.js';
import { readHistory, type HistoryQuery } from './archive/history.js';
import { RqliteConfigVersions } from './config/rqlite-config-versions.js';
import { SCAN_DEADLINE_MS } from './query-batcher.js';
import { queryRows, type ResultRow, type ResultRows } from './result-rows.js';
import { retryDuringElection } from './retry-during-election.js';
import type { ReadLevel, Statement, StorePort } from './store-port.js';
import { writeWithRetry } from './write-with-retry.js';

const DEADLINE_MS = 5000;
/** How long a read waits for the leader if the replica can answer instead. */
const LEADER_DEADLINE_MS = 2000;

/** Matches the values of a JSON array that is passed as one parameter: `WHERE id IN ${LISTED}`. */
export const LISTED = '(SELECT value FROM json_each(?))';

/** Each method throws the errors of `StorePort`. The type of a read's rows follows from its SQL (result-rows.ts). */
export class Store {
  /** For code that sets its own deadlines, such as backup and re-encryption. */
  readonly port: StorePort;
  readonly configVersions: RqliteConfigVersions;
  readonly #clock: Clock;
  readonly #deadlineMs: number;
  #toleratesLag = false;

  constructor(port: StorePort, clock: Clock, deadlineMs = DEADLINE_MS) {
    this.port = port;
    this.configVersions = new RqliteConfigVersions({ store: port, clock, deadlineMs });
    this.#clock = clock;
    this.#deadlineMs = deadlineMs;
  }

  /** Returns the same store with another deadline for each request. */
  within(deadlineMs: number): Store {
    return new Store(this.port, this.#clock, deadlineMs);
  }

  /** Returns the same store, except that `readLatest` reads from the replica. */
  toleratingLag(): Store {
    const store = this.within(this.#deadlineMs);
    store.#toleratesLag = true;
    return store;
  }

  /**
   * Executes one transaction. It is retried during an election, and applied at most once. If this rejects, the transaction
   * may still have been committed.
   * @param writeId For a caller that may itself repeat the write. Of the recent writes with one ID, only the first is applied.
   */
  write(statements: readonly Statement[], writeId?: string): Promise<void> {
    return writeWithRetry(this.port, statements, {
      clock: this.#clock,
      deadlineMs: this.#deadlineMs,
      writeId,
    });
  }

  /** Executes one transaction without a retry. It must be idempotent: if this rejects, it may still have been committed. */
  writeOnce(statements: readonly Statement[]): Promise<void> {
    return this.port.execute(statements, this.#deadlineMs);
  }

  /** Reads from the leader, and waits for one during an election. Use it to read the result of a write. */
  read<Sql extends string>(statement: Statement<Sql>): Promise<ResultRows<Sql>> {
    return retryDuringElection(this.#clock, () => this.readOnce(statement));
  }

  /** Reads without a retry, by default from the leader. */
  readOnce<Sql extends string>(
    statement: Statement<Sql>,
    level: ReadLevel = 'weak',
  ): Promise<ResultRows<Sql>> {
    return queryRows(this.port, statement, level, this.#deadlineMs);
  }

  /** Reads from this node's replica, which needs no leader and may lack the latest writes. */
  readReplica<Sql extends string>(statement: Statement<Sql>): Promise<ResultRows<Sql>> {
    return queryRows(this.port, statement, 'none', this.#deadlineMs);
  }

  /** Reads from the leader, so that users see their own changes, or from the replica if that fails. */
  readLatest<Sql extends string>(statement: Statement<Sql>): Promise<ResultRows<Sql>> {
    // The second attempt goes to another node, if the local replica is down.
    if (this.#toleratesLag) return this.readReplica(statement).catch(() => this.readReplica(statement));
    const deadlineMs = Math.min(this.#deadlineMs, LEADER_DEADLINE_MS);
    return queryRows(this.port, statement, 'weak', deadlineMs).catch(() => this.readReplica(statement));
  }

  /** Reads from the replica, with enough time for a report or search over many rows. No other read waits for it. */
  scan<Sql extends string>(statement: Statement<Sql>): Promise<ResultRows<Sql>> {
    return queryRows(this.port, statement, 'none', Math.max(this.#deadlineMs, SCAN_DEADLINE_MS));
  }

  /**
   * Like `scan`, and also reads the archived records (archive/history.ts). A query for one key is like `readReplica`.
   * @throws ARCHIVE_UNAVAILABLE
   */
  history<Sql extends string>(
    statement: Statement<Sql>,
    query: HistoryQuery<ResultRow<Sql>>,
  ): Promise<ResultRows<Sql>> {
    const isScan = query.keys?.length !== 1;
    return readHistory(
      this.port,
      statement,
      query,
      Math.max(this.#deadlineMs, isScan ? SCAN_DEADLINE_MS : 0),
    );
  }

  /**
   * Like `history`, for a statement that adds up or joins the rows of a few days.
   * @throws ARCHIVE_UNAVAILABLE
   */
  async mergedHistory<Sql extends string>(
    statement: Statement<Sql>,
    scope: Scope & Record<'fromWallMs' | 'toWallMs', number>,
  ): Promise<ResultRows<Sql>> {
    const { archive } = this.port;
    const rows = await this.scan(statement);
    if (archive === undefined || (await archive.list(scope)).length === 0) return rows;
    return archive.queryMerged(scope, statement) as Promise<ResultRows<Sql>>;
  }
}
