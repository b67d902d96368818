/** The store interface, implemented by a single rqlited or by a failover across several. */
import type { ArchivePort } from './archive/archive-port.js';

export type SqlValue = string | number | boolean | null;
/** SQL with `?` for each parameter. */
export type Statement<Sql extends string = string> = readonly [sql: Sql, ...parameters: readonly SqlValue[]];
/** A row keyed by column name. Integers above 2^53 lose precision, so store IDs as text. */
export type Row = Readonly<Record<string, unknown>>;
/**
 * Read consistency. `none` reads the local replica, which may be stale. `weak` reads from the leader. `strong` goes
 * through the Raft log and is guaranteed to be current.
 */
export type ReadLevel = 'none' | 'weak' | 'strong';

export interface StorePort {
  /** The records that have left the store, in a process that can read them (archive/history.ts). */
  readonly archive?: ArchivePort;
  /**
   * Executes all statements in one transaction. After STORE_UNAVAILABLE or STORE_NO_LEADER, the transaction may still have
   * been committed.
   * @throws STORE_UNAVAILABLE, STORE_NO_LEADER, STORE_NO_TABLES, STORE_REFUSED
   */
  execute(statements: readonly Statement[], deadlineMs: number): Promise<void>;
  /** @throws STORE_UNAVAILABLE, STORE_NO_LEADER, STORE_NO_TABLES, STORE_REFUSED */
  query(statement: Statement, level: ReadLevel, deadlineMs: number): Promise<readonly Row[]>;
}
