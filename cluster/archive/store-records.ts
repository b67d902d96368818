/** The archiver's view of one series in the store: it reads closed records, and deletes those that have not changed since. */
import { randomUUID } from 'node:crypto';
import { DAY_MS } from '../base/durations.js';
import { dayOfKey, SERIES, type RecordKey, type SeriesName } from '../store/archive/series.js';
import type { Store } from '../store/store.js';
import { contentOf, hasOwnKey, ofRecords, type StoredRecord, type TableShape } from './record-sql.js';

const LISTED = 'SELECT value FROM json_each(?2)';

export class StoreRecords {
  readonly series: SeriesName;
  readonly tables: readonly TableShape[];
  readonly #store: Store;

  constructor(store: Store, series: SeriesName, tables: readonly TableShape[]) {
    this.#store = store;
    this.series = series;
    this.tables = tables;
  }

  /** Returns the first day in a range that has a closed record. */
  async findDay(fromDay: number, beforeDay: number): Promise<number | undefined> {
    for await (const [key] of this.readKeys(fromDay, beforeDay))
      if (key !== undefined) return dayOfKey(this.series, key);
    return undefined;
  }

  /** Yields the keys of the closed records of some days, in batches. */
  async *readKeys(fromDay: number, beforeDay: number): AsyncGenerator<readonly RecordKey[]> {
    const { firstKeyAt, isOpen, recordsPerBatch } = SERIES[this.series];
    const before = firstKeyAt(beforeDay * DAY_MS);
    let [from, comparison] = [firstKeyAt(fromDay * DAY_MS), '>='];
    for (;;) {
      const selects = this.tables.filter(hasOwnKey).map(
        ({ name, key }) => `SELECT * FROM (SELECT DISTINCT ${key} AS record FROM ${name}
          WHERE ${key} ${comparison} ?1 AND ${key} < ?2 ORDER BY ${key} LIMIT ?3)`,
      );
      const sql = `SELECT record /* string | number */, ${isOpen('item.record')} AS isOpen /* number */
        FROM (${selects.join(' UNION ')} ORDER BY record LIMIT ?3) item ORDER BY record` as const;
      const rows = await this.#store.scan([sql, from, before, recordsPerBatch]);
      const closed = rows.filter((row) => row.isOpen === 0).map(({ record }) => record);
      if (closed.length > 0) yield closed;
      const last = rows[recordsPerBatch - 1];
      if (last === undefined) return;
      [from, comparison] = [last.record, '>'];
    }
  }

  /** Reads the local replica. A stale record is harmless, because only `release` decides what leaves the store. */
  read(keys: readonly RecordKey[]): Promise<readonly StoredRecord[]> {
    const sql =
      `SELECT item.value AS record /* string | number */, ${contentOf(this.tables, 'item.value', 'store')} AS content /* string */ FROM json_each(?) item` as const;
    return this.#store.scan([sql, JSON.stringify(keys)]);
  }

  /**
   * Deletes the records that `findIncluded` approves, unless they have changed or reopened since it saw them. The store
   * keeps its own snapshot for that comparison, so the rows do not travel through the Raft log again.
   * @returns Whether it approved all of them.
   */
  async release(
    keys: readonly RecordKey[],
    findIncluded: (records: readonly StoredRecord[]) => Promise<readonly RecordKey[]>,
    nowWallMs: number,
  ): Promise<boolean> {
    const batchId = randomUUID();
    const content = (key: string): string => contentOf(this.tables, key, 'store');
    await this.#store.write([
      ['DELETE FROM archive_batch'],
      [
        `INSERT INTO archive_batch SELECT ?1, item.value, ${content('item.value')} FROM json_each(?2) item`,
        batchId,
        JSON.stringify(keys),
      ],
    ]);
    const records = await this.#store.read([
      'SELECT record /* string | number */, content FROM archive_batch WHERE batch_id = ?',
      batchId,
    ]);
    const included = await findIncluded(records);
    const key = 'archive_batch.record';
    await this.#store.write([
      [
        `DELETE FROM archive_batch WHERE batch_id <> ?1 OR record NOT IN (${LISTED})
          OR EXISTS (SELECT 1 FROM archive_pauses WHERE series = ?3 AND until_wall_ms > ?4)
          OR ${SERIES[this.series].isOpen(key)} OR content <> ${content(key)}`,
        batchId,
        JSON.stringify(included),
        this.series,
        nowWallMs,
      ],
      ...this.tables.map(
        (table) =>
          [
            `DELETE FROM ${table.name} WHERE ${ofRecords(table, 'SELECT record FROM archive_batch')}`,
          ] as const,
      ),
      ['DELETE FROM archive_batch'],
    ]);
    return included.length === records.length;
  }
}
