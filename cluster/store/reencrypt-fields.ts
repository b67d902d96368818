/**
 * Plans the re-encryption of stored fields, a batch at a time. It searches every text column for ciphertexts, including
 * those of a later release. Each statement replaces one ciphertext wherever it still is, so it is safe to repeat and
 * safe beside any other writer.
 */
import { isOperatingError } from '../base/errors.js';
import type { CryptoProfile } from '../contracts/crypto-profiles.js';
import { ENCRYPTED_FIELDS, findTable } from './catalogue.js';
import { CIPHERTEXT, type DataKeyPort } from './data-key-port.js';
import { planRehash } from './lookup-hashes.js';
import type { Row, SqlValue, Statement, StorePort } from './store-port.js';
import { isSealedTable } from './seals/sealed-tables.js';

export interface FieldProgress {
  /** The tables that remain, of which the first is being read. */
  readonly tables: readonly string[];
  /** The key of the last row that was examined in that table. */
  readonly after: readonly SqlValue[];
  readonly rows: number;
  readonly examinedRows: number;
  readonly convertedValues: number;
  /** Values that the site data key cannot decrypt. They are left as they are. */
  readonly unreadableValues: number;
}

export interface ReencryptOptions {
  readonly store: StorePort;
  readonly dataKey: DataKeyPort;
  readonly profile: CryptoProfile;
  /** Also moves the ciphertexts and lookup hashes of earlier data keys to the current one. */
  readonly isRotation?: boolean;
}

const DEADLINE_MS = 30_000;
const PAGE_ROWS = 500;
/** A write blocks all others. */
const BATCH_BYTES = 128 * 1024;
const STORED_TABLES = `SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'table'
  AND name NOT GLOB 'sqlite_*' ORDER BY name`;
const COLUMNS = `SELECT c.name, c.type, c.pk, t.wr FROM pragma_table_list t, pragma_table_info(t.name) c
  WHERE t.name = ? ORDER BY c.pk`;
const TRIGGERS = "SELECT name, sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = ?";

/** A change in SQL would break the seals, so `reencryptSealed` converts the sealed tables. */
const isSkipped = (table: string): boolean =>
  isSealedTable(table) || findTable(table)?.reencryption?.skipsTable === true;

const quote = (name: string): string => `"${name}"`;

function query({ store }: ReencryptOptions, ...statement: Statement): Promise<readonly Row[]> {
  return store.query(statement, 'weak', DEADLINE_MS);
}

/** Returns the progress at the start of a pass. */
export async function startReencryption(options: ReencryptOptions): Promise<FieldProgress> {
  const tables: string[] = [];
  let rows = 0;
  for (const row of await query(options, STORED_TABLES)) {
    const table = String(row['name']);
    if (isSkipped(table)) continue;
    const [counted] = await query(options, `SELECT COUNT(*) AS count FROM ${quote(table)}`);
    const count = Number(counted?.['count']);
    if (count > 0) tables.push(table);
    rows += count;
  }
  return { tables, after: [], rows, examinedRows: 0, convertedValues: 0, unreadableValues: 0 };
}

/** A ciphertext does not name its field, but only the right one authenticates. The likely fields are tried first. */
function findReencrypted(
  { dataKey, profile }: ReencryptOptions,
  table: string,
  stored: string,
): string | undefined {
  const likely = findTable(table)?.encrypted ?? [];
  try {
    for (const field of new Set([...likely, ...ENCRYPTED_FIELDS])) {
      const text = dataKey.findDecrypted(field, stored);
      if (text !== undefined) return dataKey.encrypt(field, text, profile);
    }
  } catch (error) {
    if (!isOperatingError(error, 'DATA_KEY_WRONG')) throw error;
  }
  return undefined;
}

/**
 * The data does not change, so no trigger may fire: the reports would be rolled up again from records that have partly
 * expired. SQLite cannot disable a trigger, so the transaction drops and recreates them.
 */
async function withoutTriggers(
  options: ReencryptOptions,
  table: string,
  updates: readonly Statement[],
): Promise<readonly Statement[]> {
  if (updates.length === 0 || findTable(table)?.reencryption?.keepsTriggers === true) return updates;
  const triggers = await query(options, TRIGGERS, table);
  return [
    ...triggers.map(({ name }): Statement => [`DROP TRIGGER ${quote(String(name))}`]),
    ...updates,
    ...triggers.map(({ sql }): Statement => [String(sql)]),
  ];
}

async function readPage(options: ReencryptOptions, table: string, after: readonly SqlValue[]) {
  const described = await query(options, COLUMNS, table);
  const namesOf = (rows: readonly Row[]): readonly string[] => rows.map(({ name }) => String(name));
  const primaryKey = namesOf(described.filter(({ wr, pk }) => wr !== 0 && pk !== 0));
  const key = primaryKey.length === 0 ? ['rowid'] : primaryKey;
  const columns = namesOf(described.filter(({ type, pk }) => type === 'TEXT' && pk === 0)).filter(
    (name) => name !== findTable(table)?.reencryption?.skipsColumn,
  );
  const [keyList, marks] = [key.map(quote).join(', '), key.map(() => '?').join(', ')];
  const hashColumns = findTable(table)?.hashes?.columns ?? [];
  const selected = [
    ...key.map((name, index) => `${quote(name)} AS key_${String(index)}`),
    ...hashColumns,
    ...columns
      .filter((name) => !hashColumns.includes(name))
      .map(quote)
      .map((name) => `iif(instr(${name}, 'enc:'), ${name}, '') AS ${name}`),
  ];
  const where = after.length === 0 ? '' : `WHERE (${keyList}) > (${marks})`;
  const sql = `SELECT ${selected.join(', ')} FROM ${quote(table)} ${where} ORDER BY ${keyList} LIMIT ?`;
  return {
    columns,
    isRow: `(${keyList}) = (${marks})`,
    keyOf: (row: Row) => key.map((_, index) => row[`key_${String(index)}`] as SqlValue),
    // A pass that the previous release started may list a table that is sealed now.
    rows: described.length === 0 || isSkipped(table) ? [] : await query(options, sql, ...after, PAGE_ROWS),
  };
}

/**
 * @returns The statements of one transaction, and the progress once it is committed.
 * @throws DATA_KEY_MISSING, and the store's errors.
 */
export async function planReencryption(
  options: ReencryptOptions,
  progress: FieldProgress,
): Promise<{ readonly statements: readonly Statement[]; readonly progress: FieldProgress }> {
  const [table = '', ...laterTables] = progress.tables;
  const { columns, isRow, keyOf, rows } = await readPage(options, table, progress.after);
  const updates: Statement[] = [];
  const { dataKey, profile, isRotation = false } = options;
  const rehashes: Statement[] = [];
  let { after, unreadableValues } = progress;
  let [examined, bytes] = [0, 0];
  for (const row of rows) {
    if (bytes > BATCH_BYTES) break;
    after = keyOf(row);
    examined += 1;
    for (const column of columns) {
      const sql = `UPDATE ${quote(table)} SET ${quote(column)} = replace(${quote(column)}, ?, ?) WHERE ${isRow}`;
      for (const [stored, keyId, algorithm] of String(row[column]).matchAll(CIPHERTEXT)) {
        const hasOldKey = isRotation && keyId !== dataKey.ids[0];
        if (!hasOldKey && (algorithm === 'sm4:') === (profile === 'sm')) continue;
        const converted = findReencrypted(options, table, stored);
        if (converted === undefined) unreadableValues += 1;
        else updates.push([sql, stored, converted, ...after]);
        bytes += sql.length + 2 * stored.length;
      }
    }
    if (!isRotation) continue;
    const planned = planRehash(table, row, dataKey, [isRow, ...after]);
    rehashes.push(...planned);
    bytes += JSON.stringify(planned).length;
  }
  const isTableDone = examined === rows.length && rows.length < PAGE_ROWS;
  return {
    // A hash may be the key by which an update finds its row.
    statements: await withoutTriggers(options, table, [...updates, ...rehashes]),
    progress: {
      tables: isTableDone ? laterTables : progress.tables,
      after: isTableDone ? [] : after,
      rows: progress.rows,
      examinedRows: progress.examinedRows + examined,
      convertedValues: progress.convertedValues + updates.length,
      unreadableValues,
    },
  };
}
