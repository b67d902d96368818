/**
 * Reads and writes the rows that grant authority (docs/adr/0070). Any process with a store login can change any table,
 * and even the schema, so no SQL result is trusted: reads come from the ledger, which takes only versions with a valid
 * seal. Methods that use the store may throw STORE_..., and those that write also SEAL_KEY_MISSING.
 */
import type { Clock } from '../../base/clock.js';
import { isOperatingError } from '../../base/errors.js';
import { clusterErrors } from '../../errors.js';
import { CIPHERTEXT, type DataKeyPort, type EncryptedField } from '../data-key-port.js';
import { retryDuringElection } from '../retry-during-election.js';
import { writeWithRetry } from '../write-with-retry.js';
import type { ReadLevel, Row, Statement, StorePort } from '../store-port.js';
import { isHarmlessHistory } from './check-history.js';
import type { Ledger } from './ledger.js';
import { countChange, isSameRow, mergeRows, type Counters, type RowVersion } from './row-version.js';
import type { SealKey } from './seal-key.js';
import { OF_ROW, planSeal, planWrite } from './seal-statements.js';
import {
  isHistory,
  isSealedTable,
  rowIdOf,
  SEAL_RULES,
  type SealedRow,
  type SealedTable,
} from './sealed-tables.js';

export interface SealsOptions {
  readonly node: string;
  readonly store: StorePort;
  readonly ledger: Ledger;
  readonly key: SealKey;
  readonly dataKey: DataKeyPort;
  readonly clock: Clock;
}

/** A row of `sealed_rows`. */
export interface StoredSeal {
  readonly seq: number;
  readonly table: SealedTable;
  readonly id: string;
  readonly body: string;
  readonly seal: string;
  readonly verdict: ReturnType<SealKey['verify']>;
  /** Undefined unless the seal is valid. */
  readonly version: RowVersion | undefined;
}

interface UpdateOptions {
  /** An SQL condition that must hold in the same transaction. It settles races, and is no defence against a writer. */
  readonly condition?: Statement;
  /** A version from a backup, which the change also supersedes. */
  readonly after?: Counters;
}

const DEADLINE_MS = 3000;
const ATTEMPTS_MAX = 5;
const TOTP: EncryptedField = 'accounts.totpKey';

export const lastSeqOf = (seals: readonly StoredSeal[]): number =>
  seals.reduce((last, { seq }) => Math.max(last, seq), 0);

/** Treats a table that was dropped or altered as empty. */
export function ifDropped(error: unknown): readonly never[] {
  if (isOperatingError(error, 'STORE_NO_TABLES') || isOperatingError(error, 'STORE_REFUSED')) return [];
  throw error;
}

/** SQLite would not return a lone surrogate or a NUL as it was sealed. */
function toStorable(row: Row): Row {
  const clean = (value: unknown): unknown =>
    typeof value === 'string' ? Buffer.from(value).toString().replaceAll('\0', '\uFFFD') : (value ?? null);
  return Object.fromEntries(Object.entries(row).map(([column, value]) => [column, clean(value)]));
}

export class Seals {
  readonly options: SealsOptions;
  /** How far `sealed_rows` has been read. */
  #lastSeq = 0;

  constructor(options: SealsOptions) {
    this.options = options;
  }

  /**
   * Returns all valid rows of a table that are not history.
   * @param level `latest` asks the leader, and the local replica if there is none.
   */
  async read<Table extends SealedTable>(
    table: Table,
    level: ReadLevel | 'latest',
    deadlineMs = DEADLINE_MS,
  ): Promise<readonly SealedRow<Table>[]> {
    if (level === 'latest') return this.read(table, 'weak', deadlineMs).catch(() => this.read(table, 'none'));
    await this.readSeals(this.#lastSeq, level, deadlineMs).catch(ifDropped);
    return this.listKnown(table);
  }

  /** Like `read`, without waiting for the store. A panel reads the new seals of all tables every two seconds. */
  listKnown<Table extends SealedTable>(table: Table): readonly SealedRow<Table>[] {
    return [...this.options.ledger.entries(table).values()]
      .map(({ version }) => version.row)
      .filter((row) => row !== null) as SealedRow<Table>[];
  }

  /** Like `read`, but adds the history among the plain rows that `select` returns. History is only for display. */
  async readWithHistory<Table extends SealedTable>(
    table: Table,
    select: Statement,
    deadlineMs = DEADLINE_MS,
  ): Promise<readonly SealedRow<Table>[]> {
    const { store, clock } = this.options;
    const [valid, plain] = await Promise.all([
      this.read<SealedTable>(table, 'none', deadlineMs),
      store.query(select, 'none', deadlineMs).catch(ifDropped),
    ]);
    const ids = new Set(valid.map((row) => rowIdOf(table, row)));
    return [
      ...valid,
      ...plain
        .filter((row) => !ids.has(rowIdOf(table, row)) && isHistory(table, row, clock.wallMs()))
        .filter((row) => isHarmlessHistory(table, row, clock.wallMs())),
    ] as SealedRow<Table>[];
  }

  /** Adds or replaces a row, which must have all columns. */
  async put<Table extends SealedTable>(table: Table, row: SealedRow<Table>): Promise<void> {
    await this.update(table, row, () => row);
  }

  /** Adds a row unless it exists, and returns the row in force. */
  add<Table extends SealedTable>(
    table: Table,
    row: SealedRow<Table>,
    options?: UpdateOptions,
  ): Promise<SealedRow<Table> | undefined> {
    return this.update(table, row, (known) => known ?? row, options);
  }

  /** Changes columns of an existing row, if the first of them is still null. */
  async setOnce<Table extends SealedTable>(
    table: Table,
    key: Partial<SealedRow<Table>>,
    columns: Partial<SealedRow<Table>>,
  ): Promise<void> {
    const [first = ''] = Object.keys(columns);
    await this.#update(table, key, (known) => (known?.[first] === null ? { ...known, ...columns } : known));
  }

  /**
   * Changes one row at the leader.
   * @param change Gets the valid row and returns the next; undefined means none. It runs again after a concurrent change.
   * @returns The row in force afterwards.
   */
  update<Table extends SealedTable>(
    table: Table,
    key: Partial<SealedRow<Table>>,
    change: (known: SealedRow<Table> | undefined) => SealedRow<Table> | undefined,
    options?: UpdateOptions,
  ): Promise<SealedRow<Table> | undefined> {
    type Known = SealedRow<Table> | undefined;
    return this.#update(table, key, (known) => change(known as Known), options) as Promise<Known>;
  }

  async #update(
    table: SealedTable,
    key: Row,
    change: (known: Row | undefined) => Row | undefined,
    { condition, after }: UpdateOptions = {},
  ): Promise<Row | undefined> {
    const { store, ledger, clock } = this.options;
    const id = rowIdOf(table, toStorable(key));
    let before = await this.#readRow(table, id);
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const changed = change(before.row);
      if (isSameRow(changed ?? null, before.row ?? null)) return before.row;
      const version = this.nextVersion(
        table,
        id,
        changed ?? null,
        countChange(this.options.node, before.counters, after),
      );
      const conditions = condition === undefined ? [] : [condition];
      const statements = planWrite(this.#getKey(), version, lastSeqOf(before.seals), conditions);
      await writeWithRetry(store, statements, { clock, deadlineMs: DEADLINE_MS });
      const now = await this.#readRow(table, id);
      const body = JSON.stringify(version);
      if (!now.seals.some((one) => one.body === body)) {
        const isOvertaken =
          lastSeqOf(now.seals) !== lastSeqOf(before.seals) || !isSameRow(now.row ?? null, before.row ?? null);
        before = now;
        if (isOvertaken) continue;
        if (conditions.length > 0) return now.row;
        // The store has swallowed the write. The change applies all the same, and the next check reports it as missing.
        ledger.accept(version);
      }
      const entry = ledger.entries(table).get(id);
      if (entry?.body === body) ledger.markStored(entry);
      return version.row ?? undefined;
    }
    throw clusterErrors.STORE_CONTENDED({ kind: table });
  }

  /** Returns the statements that seal a row from the outbox. The table's `merge` must put its versions in one order. */
  planSeal(table: SealedTable, row: Row): readonly Statement[] {
    const { ledger, key } = this.options;
    const id = rowIdOf(table, row);
    const known = ledger.entries(table).get(id)?.version;
    const merged = mergeRows(table, row, known?.row ?? null);
    const version =
      known !== undefined && isSameRow(known.row, merged) ? known : this.nextVersion(table, id, merged);
    ledger.accept(version);
    return key.problem === undefined ? [planSeal(key, version)] : [];
  }

  /** @param counters By default, those of a change to the version in the ledger. */
  nextVersion(table: SealedTable, id: string, row: Row | null, counters?: Counters): RowVersion {
    const { node, ledger, clock } = this.options;
    const known = ledger.entries(table).get(id)?.version;
    const { decisivePart } = SEAL_RULES[table];
    const isMinor =
      known?.row != null &&
      row !== null &&
      decisivePart !== undefined &&
      decisivePart(known.row) === decisivePart(row);
    return {
      table,
      id,
      counters: counters ?? countChange(node, known?.counters),
      epoch: ledger.state.epoch,
      wallMs: isMinor ? known.wallMs : Math.floor(clock.wallMs()),
      row: row && toStorable(row),
    };
  }

  /** Reads the seals after a position into the ledger. */
  async readSeals(afterSeq: number, level: ReadLevel, deadlineMs: number): Promise<readonly StoredSeal[]> {
    const select: Statement = ['SELECT * FROM sealed_rows WHERE seq > ? ORDER BY seq', afterSeq];
    const seals = this.#accept(await this.options.store.query(select, level, deadlineMs));
    // A read from the start may lower the position, because a promotion replaces the store.
    this.#lastSeq = Math.max(afterSeq === 0 ? 0 : this.#lastSeq, lastSeqOf(seals));
    return seals;
  }

  /** TOTP secrets use the seal key. Other fields use the site data key. */
  encrypt(field: EncryptedField, text: string): string {
    const { dataKey } = this.options;
    return (field === TOTP ? this.#getKey().cipher : dataKey).encrypt(field, text, dataKey.profile);
  }

  /** @throws DATA_KEY_..., SEAL_KEY_MISSING */
  decrypt(field: EncryptedField, stored: string): string {
    const [, keyId = ''] = new RegExp(CIPHERTEXT).exec(stored) ?? [];
    const { cipher } = this.#getKey();
    return (cipher.ids.includes(keyId) ? cipher : this.options.dataKey).decrypt(field, stored);
  }

  #getKey(): SealKey {
    const { key } = this.options;
    if (key.problem !== undefined) throw clusterErrors.SEAL_KEY_MISSING({ problem: key.problem });
    return key;
  }

  async #readRow(table: SealedTable, id: string) {
    const { store, ledger, clock } = this.options;
    const query = (statement: Statement): Promise<readonly Row[]> =>
      retryDuringElection(clock, () => store.query(statement, 'weak', DEADLINE_MS));
    const seals = this.#accept(await query([`SELECT * FROM sealed_rows WHERE ${OF_ROW}`, table, id]));
    const known = ledger.entries(table).get(id)?.version;
    return { seals, row: known?.row ?? undefined, counters: known?.counters };
  }

  #accept(rows: readonly Row[]): readonly StoredSeal[] {
    const { ledger, key, clock } = this.options;
    return rows.flatMap((row): StoredSeal[] => {
      const [table = '', id = '', body = '', seal = ''] = ['table_name', 'row_id', 'body', 'seal'].map(
        (column) => String(row[column]),
      );
      // A later release may seal more tables.
      if (!isSealedTable(table)) return [];
      const stored = {
        seq: Number(row['seq']),
        table,
        id,
        body,
        seal,
        verdict: key.verify(body, seal),
        version: undefined,
      };
      if (stored.verdict !== 'valid') return [stored];
      const known = ledger.entries(table).get(id);
      if (known?.body === body) return [{ ...stored, version: known.version }];
      const version = JSON.parse(body) as RowVersion;
      if (version.table !== table || version.id !== id) return [{ ...stored, verdict: 'forged' }];
      if (!isHistory(table, version.row, clock.wallMs())) ledger.accept(version, body);
      return [{ ...stored, version }];
    });
  }
}
