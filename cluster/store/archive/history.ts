/** Runs one statement on the store and on the archive's files, as if the records had never left the store. */
import { queryRows, type ResultRow, type ResultRows } from '../result-rows.js';
import type { Row, Statement, StorePort } from '../store-port.js';
import type { ArchiveManifest, ArchivePort, Scope } from './archive-port.js';
import type { RecordKey } from './series.js';

export interface HistoryQuery<T> extends Scope {
  /**
   * Identifies a row of the result. A record is in both places for a while, and a late row may be all that the store has of
   * it, so the archive's version counts.
   */
  readonly idOf: (row: T) => string;
  /** Returns the statement limited to some records. A file whose index names those with the `lookups` runs this instead. */
  readonly narrow?: ((keys: readonly RecordKey[]) => Statement) | undefined;
  /** For a statement that returns the newest rows, ordered by time and then by ID. Older files are then not opened. */
  readonly newest?: { readonly limit: number; readonly timeOf: (row: T) => number };
}

/**
 * Reads the local replica and this node's files. Without `newest`, the order of rows from different days is undefined.
 * @param statement It may use only the tables of the series, and must not combine rows of different records.
 * @throws ARCHIVE_UNAVAILABLE, STORE_...
 */
export async function readHistory<Sql extends string>(
  store: StorePort,
  statement: Statement<Sql>,
  query: HistoryQuery<ResultRow<Sql>>,
  deadlineMs: number,
): Promise<ResultRows<Sql>> {
  // The store comes first: a row that has left it by then is in a file that the register already lists.
  const stored = await queryRows(store, statement, 'none', deadlineMs);
  return addArchived(store, stored, statement, query);
}

/** Returns the statement for only those records of a file that may have the query's lookups, if its index tells them. */
async function narrowed(
  archive: ArchivePort,
  file: ArchiveManifest,
  { lookups, narrow }: Pick<HistoryQuery<never>, 'lookups' | 'narrow'>,
): Promise<Statement | undefined> {
  if (lookups === undefined || narrow === undefined) return undefined;
  const keys = await archive.findKeys(file, lookups);
  return keys && narrow(keys);
}

/** Like `readHistory`, for rows that have just been read from the store in another way. */
export async function addArchived<Sql extends string>(
  { archive }: StorePort,
  stored: NoInfer<ResultRows<Sql>>,
  statement: Statement<Sql>,
  query: HistoryQuery<ResultRow<Sql>>,
): Promise<ResultRows<Sql>> {
  const { idOf, newest } = query;
  const files = (await archive?.list(query)) ?? [];
  if (archive === undefined || files.length === 0) return stored;
  let rows: ResultRows<Sql> = stored;
  for (const file of files) {
    const last = newest && rows[newest.limit - 1];
    if (newest !== undefined && last !== undefined && newest.timeOf(last) > file.toWallMs) break;
    const archived = (await archive.query(
      file,
      (await narrowed(archive, file, query)) ?? statement,
    )) as ResultRows<Sql>;
    if (archived.length === 0) continue;
    const ids = new Set(archived.map(idOf));
    rows = [...archived, ...rows.filter((row) => !ids.has(idOf(row)))];
    if (newest === undefined) continue;
    const { limit, timeOf } = newest;
    rows = rows.toSorted((a, b) => timeOf(b) - timeOf(a) || (idOf(a) < idOf(b) ? 1 : -1)).slice(0, limit);
  }
  return rows;
}

/** Returns the query for rows of one call. */
export function ofCall<T = Row>(callId: string, idOf: (row: T) => string = () => ''): HistoryQuery<T> {
  return { series: 'calls', keys: [callId], idOf };
}
