/**
 * The latest valid version of every sealed row that this panel has seen, in memory and on its own disk. Nothing in the
 * store can take it back to an earlier version.
 */
import type { Log } from '../../base/log.js';
import { findFileText, replaceFile } from '../../base/durable-file.js';
import { decideVersion, type RowVersion } from './row-version.js';
import { isHistory, SEALED_TABLES, type SealedTable } from './sealed-tables.js';

export interface LedgerFiles {
  /** Returns undefined if the file does not exist. */
  read(name: string): Promise<string | undefined>;
  /** Replaces the file atomically and durably. */
  write(name: string, text: string): Promise<void>;
}

export function ledgerFilesIn(folder: string): LedgerFiles {
  return {
    read: (name) => findFileText(`${folder}/${name}.json`),
    write: (name, text) => replaceFile(`${folder}/${name}.json`, text),
  };
}

export interface LedgerEntry {
  readonly version: RowVersion;
  /** The version as JSON, which is the text that is sealed. */
  readonly body: string;
  /** The epoch in which the store was seen to have this version. Only a promotion can lose it innocently. */
  storedEpoch?: number | undefined;
}

export interface SealFinding {
  readonly table: string;
  readonly id: string;
  readonly problem: 'forged' | 'older' | 'missing' | 'unknownKey';
  readonly wallMs: number;
}

export interface LedgerState {
  readonly epoch: number;
  /** They stay until a security administrator clears them. */
  readonly findings: readonly SealFinding[];
}

const STATE = 'state';

export class Ledger {
  readonly #files: LedgerFiles;
  readonly #log: Log;
  readonly #tables = new Map<SealedTable, Map<string, LedgerEntry>>();
  #state: LedgerState = { epoch: 0, findings: [] };
  readonly #unsaved = new Set<SealedTable | typeof STATE>();
  #saving = Promise.resolve();

  constructor(files: LedgerFiles, log: Log) {
    this.#files = files;
    this.#log = log;
  }

  /** Never rejects. A damaged file is replaced from the store. */
  async load(): Promise<void> {
    for (const table of SEALED_TABLES)
      for (const entry of (await this.#read<readonly Omit<LedgerEntry, 'body'>[]>(table)) ?? [])
        this.#entries(table).set(entry.version.id, { ...entry, body: JSON.stringify(entry.version) });
    this.change((await this.#read<LedgerState>(STATE)) ?? {});
    await this.save();
  }

  get state(): LedgerState {
    return this.#state;
  }

  change(fields: Partial<LedgerState>): void {
    this.#state = { ...this.#state, ...fields };
    this.#touch(STATE);
  }

  /** Keyed by row ID. */
  entries(table: SealedTable): ReadonlyMap<string, LedgerEntry> {
    return this.#entries(table);
  }

  /** Takes in an authentic version, unless the ledger has a later one. */
  accept(seen: RowVersion, body = JSON.stringify(seen)): void {
    const entries = this.#entries(seen.table);
    const known = entries.get(seen.id);
    if (known?.body === body) return;
    const version = known === undefined ? seen : decideVersion(known.version, seen, this.#state.epoch);
    if (version === known?.version) return;
    entries.set(seen.id, { version, body: JSON.stringify(version) });
    this.#touch(seen.table);
  }

  markStored(entry: LedgerEntry): void {
    if (entry.storedEpoch === this.#state.epoch) return;
    entry.storedEpoch = this.#state.epoch;
    this.#touch(entry.version.table);
  }

  dropHistory(table: SealedTable, nowWallMs: number): void {
    const entries = this.#entries(table);
    for (const [id, { version }] of entries) if (isHistory(table, version.row, nowWallMs)) entries.delete(id);
  }

  /** Writes the changed files. Never rejects; the next call repeats what has failed. */
  save(): Promise<void> {
    this.#saving = this.#saving.then(async () => {
      for (const name of Array.from(this.#unsaved)) {
        this.#unsaved.delete(name);
        const content =
          name === STATE
            ? this.#state
            : [...this.#entries(name).values()].map(({ version, storedEpoch }) => ({ version, storedEpoch }));
        await this.#files.write(name, JSON.stringify(content)).catch((error: unknown) => {
          this.#unsaved.add(name);
          this.#log.warn({ err: error, name }, 'cannot write the sealed rows to disk');
        });
      }
    });
    return this.#saving;
  }

  #touch(name: SealedTable | typeof STATE): void {
    if (this.#unsaved.has(name)) return;
    this.#unsaved.add(name);
    void this.save();
  }

  #entries(table: SealedTable): Map<string, LedgerEntry> {
    const entries = this.#tables.get(table) ?? new Map<string, LedgerEntry>();
    this.#tables.set(table, entries);
    return entries;
  }

  /** Returns undefined if the file is missing or damaged. */
  async #read<T>(name: string): Promise<T | undefined> {
    try {
      const text = await this.#files.read(name);
      return text === undefined ? undefined : (JSON.parse(text) as T);
    } catch (error) {
      this.#log.error({ err: error, name }, 'cannot read the sealed rows on disk; using those in the store');
      return undefined;
    }
  }
}
