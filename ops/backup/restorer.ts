/**
 * Copies the content of a backup into the running store (docs/adr/0058). It deletes only the HIS data that the backup
 * knows to be removed, and every method is safe to repeat.
 */
import type { Clock } from '#cluster/base/clock.js';
import { planNoteBackup } from '#cluster/dr/held-work.js';
import { dropOtherPeople, dropRemoved, flattenMerges } from '#cluster/dr/merge-patients.js';
import { dropErased } from '#cluster/dr/merge-protections.js';
import { comparePages, planMerge, readTables, type Table } from '#cluster/dr/salvage.js';
import {
  AFTER_LOSS,
  atTime,
  BEFORE_RESTORE,
  ENCRYPTED_FIELDS,
  findMergeRule,
  findTable,
} from '#cluster/store/catalogue.js';
import {
  CALL_KINDS,
  CONFIG_FIELD,
  findProvenText,
  proveSettings,
} from '#cluster/store/config/proven-settings.js';
import { RESTART_REENCRYPTION } from '#cluster/store/crypto-profile.js';
import {
  CIPHERTEXT,
  unlessUnknownKey,
  type DataKeyPort,
  type EncryptedField,
} from '#cluster/store/data-key-port.js';
import { accountOf, accountRowOf, renameAccount } from '#cluster/store/identity/account-rows.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { rehash } from '#cluster/store/lookup-hashes.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import { writeWithRetry } from '#cluster/store/write-with-retry.js';
import type { Row, SqlValue, Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import { isHistory, isSealedTable, SEAL_RULES } from '#cluster/store/seals/sealed-tables.js';
import { checkSeals } from '#cluster/store/seals/seal-upkeep.js';
import { includes, mergeRows, type RowVersion } from '#cluster/store/seals/row-version.js';
import type { TableRules } from '#cluster/store/table-rules.js';
import type { Findings } from '../runner/plan.js';
import { dropArchived } from './drop-archived.js';
import { decideRestored } from '#cluster/store/identity/account-trust.js';
import { NEXT_ACTIVATION } from '#cluster/store/config/rqlite-config-versions.js';
import { queryRows } from '#cluster/store/result-rows.js';

export interface RestorerOptions {
  /** The temporary copy, which is changed. */
  readonly backup: StorePort;
  /** The backup's sealed rows. */
  readonly sealed: readonly RowVersion[];
  readonly seals: Seals;
  readonly createdWallMs: number;
  readonly store: StorePort;
  readonly dataKey: DataKeyPort;
  /** The data keys from recovery kits. */
  readonly formerKey: DataKeyPort | undefined;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

const DEADLINE_MS = 600_000;
/** A write blocks all others, and a large Raft entry delays the heartbeats. */
const BATCH_BYTES = 256 * 1024;
const CLOCK_MARGIN_MS = 86_400_000;

function planInsert(
  { name, columns }: Table,
  rows: readonly Row[],
  onConflict: 'IGNORE' | 'REPLACE',
): Statement[] {
  const sql = `INSERT OR ${onConflict} INTO "${name}" ("${columns.join('", "')}") VALUES `;
  const marks = `(${columns.map(() => '?').join(',')})`;
  const batches: SqlValue[][][] = [];
  let bytes = Infinity;
  for (const row of rows) {
    const values = columns.map((column) => (row[column] ?? null) as SqlValue);
    if (bytes > BATCH_BYTES) {
      batches.push([]);
      bytes = 0;
    }
    batches.at(-1)?.push(values);
    bytes += JSON.stringify(values).length;
  }
  return batches.map((batch) => [`${sql}${batch.map(() => marks).join(',')}`, ...batch.flat()]);
}

export class Restorer {
  readonly #options: RestorerOptions;
  readonly #store: StorePort;
  readonly #ownKeyId: string | undefined;
  #unreadable = 0;
  /** The most recently matched come first, because a failed attempt is slow. */
  #fields: readonly EncryptedField[] = ENCRYPTED_FIELDS;

  constructor(options: RestorerOptions) {
    const { store, dataKey, clock, signal } = options;
    this.#options = options;
    this.#store = {
      query: (...request) => {
        signal.throwIfAborted();
        return retryDuringElection(clock, () => store.query(...request));
      },
      execute: (statements, deadlineMs) => {
        signal.throwIfAborted();
        return writeWithRetry(store, statements, { clock, deadlineMs });
      },
    };
    this.#ownKeyId = dataKey.encrypt('calls.caller', '').split(':')[1];
  }

  /**
   * Restores legal holds, revocations and accounts. The later version of each stays, so no disabled account returns.
   * @param cached The accounts in this panel's cache, which outlives a lost store.
   */
  async restoreAccess(cached: readonly AccountRecord[]): Promise<Findings> {
    const { sealed, seals, createdWallMs } = this.#options;
    // What the panel still has is later than the backup.
    await checkSeals(seals, () => undefined);
    const restoredRows = await this.#copyTables('protections');
    const versions = sealed.filter(({ table }) => table === 'accounts');
    const saved = versions.flatMap(({ row }) => (row === null ? [] : accountOf(this.#convert(row))));
    const present = (await seals.read('accounts', 'latest')).map(accountOf);
    const latest = new Map<string, AccountRecord>();
    for (const account of [...saved, ...present, ...cached])
      if (account.revision >= (latest.get(account.accountId)?.revision ?? 0))
        latest.set(account.accountId, account);
    // An account that was created on the empty site gives up its name to the backup's, which comes first.
    const all = decideRestored([...present, ...cached], [...latest.values()]);
    const renamed: string[] = [];
    const accounts = all.map((account) => {
      if (all.find((one) => one.name === account.name) === account) return account;
      const next = renameAccount(account);
      renamed.push(next.name);
      return next;
    });
    const changed = accounts.filter(
      ({ accountId, revision }) =>
        !present.some((one) => one.accountId === accountId && one.revision >= revision),
    );
    for (const account of changed.toReversed()) {
      const row = accountRowOf(account);
      const after = versions.find((one) => one.row?.['account_id'] === account.accountId)?.counters ?? {};
      await seals.update(
        'accounts',
        row,
        (known) => ((known?.revision ?? 0) < account.revision ? row : known),
        { after },
      );
    }
    return this.#withProblems({
      restoredAccounts: changed.length,
      restoredRows,
      laterAccounts: accounts.filter(({ changedWallMs }) => changedWallMs > createdWallMs).length,
      laterHolds: await this.#countLater('legal_holds', 'placed_wall_ms'),
      ...(renamed.length === 0 ? {} : { renamedAccounts: renamed.join(', ') }),
    });
  }

  /**
   * Activates the backup's version of each configuration in one transaction. The replaced versions stay in the history.
   * @param withHistory Also adds the backup's inactive versions.
   */
  async restoreConfiguration(withHistory: boolean, by: string): Promise<Findings> {
    const { backup, clock } = this.#options;
    const ids = await queryRows(
      backup,
      [
        'SELECT kind, version FROM config_versions WHERE is_active OR ? ORDER BY version',
        Number(withHistory),
      ],
      'weak',
      DEADLINE_MS,
    );
    const before = await queryRows(
      this.#store,
      ['SELECT kind, sha256 FROM config_versions WHERE is_active'],
      'weak',
      DEADLINE_MS,
    );
    const changed: string[] = [];
    const activations: Statement[] = [];
    const kinds: string[] = [];
    for (const { kind, version } of ids) {
      const select = 'SELECT * FROM config_versions WHERE kind = ? AND version = ?';
      const [saved = {}] = await backup.query([select, kind, version], 'weak', DEADLINE_MS);
      // The column sha256 only identifies a version. It stays as it is, so that a second restore adds nothing.
      const row = this.#convert(saved);
      const columns = Object.keys(row).filter((name) => name !== 'version' && name !== 'is_active');
      const add = `INSERT INTO config_versions (version, ${columns.join(', ')})
        SELECT COALESCE(MAX(version), 0) + 1, ${columns.map(() => '?').join(', ')} FROM config_versions WHERE kind = ?
        ON CONFLICT (kind, sha256) DO NOTHING`;
      await this.#store.execute([[add, ...columns.map((name) => row[name] as SqlValue), kind]], DEADLINE_MS);
      if (row['is_active'] !== 1) continue;
      const text = await this.#findActivatable(kind, row);
      if (text === undefined) {
        this.#unreadable += 1;
        continue;
      }
      const sha256 = String(row['sha256']);
      kinds.push(kind);
      if (!before.some((one) => one.kind === kind && one.sha256 === sha256)) changed.push(kind);
      activations.push(
        // The store's copy of this version may have been altered.
        [
          'UPDATE config_versions SET json = ?, proof = ? WHERE kind = ? AND sha256 = ?',
          text.json,
          text.proof,
          kind,
          sha256,
        ],
        [
          'UPDATE config_versions SET is_active = 0 WHERE kind = ? AND is_active AND sha256 <> ?',
          kind,
          sha256,
        ],
        // Even a version that is active is activated again, or a node that has run a later one would write that back.
        [
          `UPDATE config_versions SET is_active = 1, activated_by = ?, activated_wall_ms = ${NEXT_ACTIVATION},
            rolled_back_wall_ms = NULL WHERE kind = ? AND sha256 = ?`,
          by,
          Math.floor(clock.wallMs()),
          kind,
          sha256,
        ],
      );
    }
    if (activations.length > 0) await this.#store.execute(activations, DEADLINE_MS);
    await this.#dropUnfinished();
    const restoredRows = await this.#copyTables('settings');
    const others = before.map((row) => row.kind).filter((kind) => !kinds.includes(kind));
    return this.#withProblems({
      ...(changed.length === 0 ? {} : { restoredConfigs: changed.toSorted().join(', ') }),
      restoredRows,
      ...(others.length === 0 ? {} : { keptConfigs: others.join(', ') }),
    });
  }

  /** Adds the CDRs, audit entries and other records that the store lacks. */
  async restoreRecords(isStoreLost = false): Promise<Findings> {
    const { backup, store, createdWallMs, clock } = this.#options;
    await this.#dropUnfinished();
    if (store.archive !== undefined) await dropArchived(store.archive, new Store(backup, clock, DEADLINE_MS));
    await dropErased(this.#store, backup, createdWallMs - CLOCK_MARGIN_MS);
    await dropRemoved(this.#store, backup, createdWallMs - CLOCK_MARGIN_MS);
    await dropRemoved(backup, this.#store, 0);
    await dropOtherPeople(backup, this.#store, 0);
    // A callback that was waiting at the time of the backup must not ring the patient days later.
    const open = "queue_entries WHERE state IN ('waiting', 'calling')";
    const waiting = await queryRows(backup, [`SELECT entry_id FROM ${open}`], 'weak', DEADLINE_MS);
    const [known] = await queryRows(
      this.#store,
      [
        'SELECT COUNT(*) AS count FROM queue_entries WHERE entry_id IN (SELECT value FROM json_each(?))',
        JSON.stringify(waiting.map((row) => row.entry_id)),
      ],
      'weak',
      DEADLINE_MS,
    );
    const close = `UPDATE queue_entries SET state = 'givenUp', revision = 0, generation = 0, changed_wall_ms = ?
      WHERE entry_id IN (SELECT entry_id FROM ${open})`;
    await backup.execute([[close, createdWallMs]], DEADLINE_MS);
    const closedCallbacks = waiting.length - Number(known?.count);
    // The features work on the rows as they arrive, so they are told both before and afterwards.
    if (isStoreLost) {
      await this.#store.execute([planNoteBackup(createdWallMs)], DEADLINE_MS);
      await this.#runRules(this.#store, AFTER_LOSS);
    }
    const restoredRows = await this.#copyTables('records');
    if (isStoreLost) await this.#runRules(this.#store, AFTER_LOSS);
    await flattenMerges(this.#store);
    // The restored values may be in the other cryptography profile.
    await this.#store.execute([RESTART_REENCRYPTION], DEADLINE_MS);
    return this.#withProblems({
      restoredRows,
      laterCalls: await this.#countLater('calls', 'opened_wall_ms'),
      ...(closedCallbacks > 0 ? { closedCallbacks } : {}),
    });
  }

  /** Returns a version of the backup with a proof that makes it the latest, or undefined if it is forged or unreadable. */
  async #findActivatable(
    kind: string,
    row: Row,
  ): Promise<{ readonly json: string; readonly proof: string | null } | undefined> {
    const { dataKey, seals, clock } = this.#options;
    const stored = { json: String(row['json']), proof: String(row['proof']) };
    if (
      kind === 'devices' &&
      unlessUnknownKey(() => dataKey.findDecrypted(CONFIG_FIELD, stored.json)) === undefined
    )
      return undefined;
    if (CALL_KINDS.includes(kind)) return { json: stored.json, proof: null };
    const json = unlessUnknownKey(() => findProvenText(dataKey, kind, stored)?.json);
    if (json === undefined) return undefined;
    const active = await new Store(this.#store, clock).configVersions.readActive(kind, 'weak');
    const sealed = (await seals.read('active_settings', 'latest')).find((one) => one.kind === kind);
    const present = active && unlessUnknownKey(() => findProvenText(dataKey, kind, active));
    const sequence = Math.max(
      Math.floor(clock.wallMs()),
      (present?.sequence ?? 0) + 1,
      (sealed?.sequence ?? 0) + 1,
    );
    return proveSettings(dataKey, kind, { json, sequence });
  }

  #withProblems(findings: Findings): Findings {
    return this.#unreadable === 0 ? findings : { ...findings, unreadableValues: this.#unreadable };
  }

  async #countLater(table: string, column: string): Promise<number> {
    const sql = `SELECT COUNT(*) AS count FROM ${table} WHERE ${column} > ?` as const;
    const [row] = await queryRows(this.#store, [sql, this.#options.createdWallMs], 'weak', DEADLINE_MS);
    return Number(row?.count);
  }

  #dropUnfinished(): Promise<void> {
    return this.#runRules(this.#options.backup, BEFORE_RESTORE);
  }

  #runRules(store: StorePort, rules: readonly string[]): Promise<void> {
    return store.execute(atTime(rules, Math.floor(this.#options.clock.wallMs())), DEADLINE_MS);
  }

  /** @returns The number of rows that were added or changed. */
  async #copySealed(group: TableRules['restore']): Promise<number> {
    const { sealed, seals, clock, signal } = this.#options;
    let count = 0;
    for (const { table, id, counters, row } of sealed) {
      signal.throwIfAborted();
      if (row === null || findTable(table)?.restore !== group || isHistory(table, row, clock.wallMs()))
        continue;
      const isSuperseded = (): boolean =>
        includes(seals.options.ledger.entries(table).get(id)?.version.counters ?? {}, counters);
      const isSettings = group === 'settings';
      if (!isSettings && isSuperseded()) continue;
      const { findRestorable = (same: Row): Row => same } = SEAL_RULES[table];
      const saved = findRestorable(this.#convert(row), clock.wallMs());
      if (saved === undefined) continue;
      let before: Row | undefined;
      const change = (known: Row | undefined): Row => {
        before = known;
        if (known === undefined || isSettings) return saved;
        return isSuperseded() ? known : (mergeRows(table, known, saved) ?? known);
      };
      if ((await seals.update(table, saved, change, { after: counters })) !== before) count += 1;
    }
    return count;
  }

  /** @returns The number of rows that were added or changed. */
  async #copyTables(group: TableRules['restore']): Promise<number> {
    const stores = { outdated: this.#options.backup, current: this.#store };
    let count = await this.#copySealed(group);
    const present = await readTables(stores.current);
    for (const saved of await readTables(stores.outdated)) {
      const { name } = saved;
      // A backup may have the tables and columns of a release that was rolled back.
      const columns = saved.columns.filter((column) =>
        present.some((one) => one.name === name && one.columns.includes(column)),
      );
      if ((findTable(name)?.restore ?? 'records') !== group || columns.length === 0) continue;
      const table = { ...saved, columns };
      const isSettings = group === 'settings';
      const rule = findMergeRule(name) ?? {};
      // The store may have the same entry under its new hash, and the later of the two must stay.
      const isKeyedByHash = findTable(name)?.hashes?.version !== undefined;
      const isNew = (known: Row | undefined): boolean => known === undefined && !isKeyedByHash;
      for await (const page of comparePages(stores, table)) {
        const differing = page
          .filter(([row]) => !isSealedTable(name) || isHistory(name, row, this.#options.clock.wallMs()))
          .filter(
            ([row, known]) => known === undefined || columns.some((column) => row[column] !== known[column]),
          )
          .map(([row, known]) => [this.#convert(row, name), known] as const);
        const added = differing.flatMap(([row, known]) => (isNew(known) || isSettings ? [row] : []));
        const updates = differing
          .map(([row, known]) => (isNew(known) ? [] : planMerge(table, rule, row, known)))
          .filter((plan) => plan.length > 0);
        for (const statement of planInsert(table, added, isSettings ? 'REPLACE' : 'IGNORE'))
          await this.#store.execute([statement], DEADLINE_MS);
        if (updates.length > 0) await this.#store.execute(updates.flat(), DEADLINE_MS);
        count += added.length + updates.length;
      }
    }
    return count;
  }

  /** Encrypts and hashes a row's fields again if they were written with an earlier data key. */
  #convert(row: Row, table = ''): Row {
    const { dataKey, formerKey } = this.#options;
    const convert = (value: unknown): unknown =>
      typeof value === 'string'
        ? value.replaceAll(CIPHERTEXT, (stored, keyId) =>
            keyId === this.#ownKeyId ? stored : this.#reencrypt(stored),
          )
        : value;
    const converted = Object.fromEntries(Object.entries(row).map(([name, value]) => [name, convert(value)]));
    if (Object.keys(row).every((name) => converted[name] === row[name])) return row;
    return {
      ...converted,
      ...rehash(table, row, dataKey),
      ...(formerKey && rehash(table, row, dataKey, formerKey)),
    };
  }

  #reencrypt(stored: string): string {
    const plain = this.#findPlain(stored);
    if (plain === undefined) {
      this.#unreadable += 1;
      return stored;
    }
    this.#fields = [...new Set([plain.field, ...this.#fields])];
    return this.#options.dataKey.encrypt(plain.field, plain.text);
  }

  /** A ciphertext does not name its field, but only the right one authenticates. */
  #findPlain(stored: string): { readonly field: EncryptedField; readonly text: string } | undefined {
    const { dataKey, formerKey } = this.#options;
    for (const key of [formerKey, dataKey])
      for (const field of this.#fields) {
        const found = unlessUnknownKey(() => ({ text: key?.findDecrypted(field, stored) }));
        if (found === undefined) break;
        if (found.text !== undefined) return { field, text: found.text };
      }
    return undefined;
  }
}
