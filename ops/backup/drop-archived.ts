/**
 * Removes from the temporary copy of a backup what the site has archived since. The store no longer has those rows, so a
 * restore would add them, and their older content would then replace the archive's.
 */
import { DAY_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { batchesOf } from '#cluster/base/lists.js';
import { hasOwnKey, readShapes, type TableShape } from '#cluster/archive/record-sql.js';
import { dropErased } from '#cluster/dr/merge-protections.js';
import type { ArchiveManifest, ArchivePort } from '#cluster/store/archive/archive-port.js';
import { SERIES, SERIES_NAMES, type RecordKey } from '#cluster/store/archive/series.js';
import type { Store } from '#cluster/store/store.js';

const BATCH_ROWS = 10_000;
const DROP_KEYS_OF_DAY = `DELETE FROM recording_keys
  WHERE part_id IN (SELECT part_id FROM recording_parts WHERE call_id >= ? AND call_id < ?)`;

/** Returns the first key of a file's day, and that of the next day. */
function keysOf({ series, day }: ArchiveManifest): readonly RecordKey[] {
  return [day, day + 1].map((one) => SERIES[series].firstKeyAt(one * DAY_MS));
}

/** Deletes the rows that the file has too, unless the table's merge rule says that the backup's version is later. */
async function dropRows(
  archive: ArchivePort,
  file: ArchiveManifest,
  backup: Store,
  { name, primaryKey, version }: TableShape,
): Promise<void> {
  const columns = [...primaryKey, ...version];
  const rows = await archive.query(file, [`SELECT json_array(${columns.join(', ')}) AS text FROM ${name}`]);
  const own = (column: string): string => `own.${column}`;
  const archived = (column: string): string => `(item.value ->> ${String(columns.indexOf(column))})`;
  const rankOf = (valueOf: typeof own): string =>
    `(${['0', ...version.map((column) => `COALESCE(${valueOf(column)}, -1)`), '0'].join(', ')})`;
  const sql = `DELETE FROM ${name} WHERE (${primaryKey.join(', ')}) IN (SELECT ${primaryKey.map(own).join(', ')}
    FROM json_each(?) item CROSS JOIN ${name} own
    WHERE (${primaryKey.map(own).join(', ')}) = (${primaryKey.map(archived).join(', ')}) AND ${rankOf(own)} <= ${rankOf(archived)})`;
  for (const batch of batchesOf(rows, BATCH_ROWS))
    await backup.writeOnce([[sql, `[${batch.map(({ text }) => String(text)).join(',')}]`]]);
}

async function dropFile(
  archive: ArchivePort,
  file: ArchiveManifest,
  backup: Store,
  tables: readonly TableShape[],
): Promise<void> {
  const ofDay = tables
    .filter(hasOwnKey)
    .map(({ name, key }) => `SELECT 1 FROM ${name} WHERE ${key} >= ?1 AND ${key} < ?2`);
  if ((await backup.readOnce([`${ofDay.join(' UNION ALL ')} LIMIT 1`, ...keysOf(file)])).length === 0) return;
  try {
    if (file.series === 'calls')
      await dropErased({ query: (statement) => archive.query(file, statement) }, backup.port, 0);
    for (const table of tables) await dropRows(archive, file, backup, table);
  } catch (error) {
    if (!isOperatingError(error, 'ARCHIVE_UNAVAILABLE')) throw error;
    // The backup may be all that is left of this day. Only its key index could do harm if the file returns, because expiry
    // finds the held recordings by it.
    if (file.series === 'calls') await backup.writeOnce([[DROP_KEYS_OF_DAY, ...keysOf(file)]]);
  }
}

/** Safe to repeat. */
export async function dropArchived(archive: ArchivePort, backup: Store): Promise<void> {
  // A row that the backup has beside a file of its own register is a late change, which that file lacks.
  const registered = await backup.readOnce(['SELECT sha256 FROM archive_files']);
  const known = new Set(registered.map(({ sha256 }) => sha256));
  for (const series of SERIES_NAMES) {
    const files = await archive.list({ series, isWanted: ({ sha256 }) => !known.has(sha256) });
    if (files.length === 0) continue;
    const tables = await readShapes(backup, series);
    for (const file of files) await dropFile(archive, file, backup, tables);
    // Such a row finds its call through its part, and would stay in the store for ever.
    for (const { name } of tables.filter((table) => !hasOwnKey(table)))
      await backup.writeOnce([
        [`DELETE FROM ${name} WHERE part_id NOT IN (SELECT part_id FROM recording_parts)`],
      ]);
  }
}
