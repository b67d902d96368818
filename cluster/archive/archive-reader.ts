/** Answers the queries of cluster/store/archive/history.ts from this node's files. */
import { nowOf, type Clock } from '../base/clock.js';
import type { ArchiveManifest, ArchivePort, Scope } from '../store/archive/archive-port.js';
import { dayOfKey, type RecordKey, type SeriesName } from '../store/archive/series.js';
import type { Row, Statement, StorePort } from '../store/store-port.js';
import { Store } from '../store/store.js';
import { ArchiveFolder } from './archive-folder.js';
import { FileWorker } from './file-worker.js';
import { insertRows, readShapes, rowTextOf, type TableShape } from './record-sql.js';
import { Register, type Listing } from './register.js';

export interface ReaderOptions {
  readonly store: Store;
  readonly register: Register;
  readonly folder: ArchiveFolder;
  readonly worker: FileWorker;
  readonly clock: Clock;
}

/** A write blocks all others. */
const RECALL_ROWS = 500;
const TRIGGERS =
  "SELECT name /* string */, sql /* string */ FROM sqlite_master WHERE type = 'trigger' AND tbl_name = ?";
const PAUSE = `INSERT INTO archive_pauses (series, until_wall_ms) VALUES (?, ?)
  ON CONFLICT DO UPDATE SET until_wall_ms = excluded.until_wall_ms`;

export class ArchiveReader implements ArchivePort {
  readonly #options: ReaderOptions;
  readonly #worker: FileWorker;

  constructor(options: ReaderOptions) {
    this.#options = options;
    this.#worker = options.worker;
  }

  async list(scope: Scope): Promise<readonly ArchiveManifest[]> {
    return this.#select(await this.#options.register.read(), scope);
  }

  findKeys(file: ArchiveManifest, lookups: readonly string[]): Promise<readonly RecordKey[] | undefined> {
    const index = this.#options.folder.pathOf(file.sha256, 'index');
    return this.#use(file, (path) => this.#worker.run('findKeys', path, index, file.series, lookups));
  }

  query(file: ArchiveManifest, statement: Statement): Promise<readonly Row[]> {
    return this.#use(file, (path) => this.#worker.run('query', path, statement));
  }

  async queryMerged(
    scope: Scope & Record<'fromWallMs' | 'toWallMs', number>,
    statement: Statement,
  ): Promise<readonly Row[]> {
    const { store, folder } = this.#options;
    const tables = await readShapes(store, scope.series);
    const rows: string[] = [];
    for (const table of tables) {
      const sql =
        `SELECT json_group_array(${rowTextOf(table)}) AS list /* string */ FROM ${table.name} WHERE ${table.key} BETWEEN ? AND ?` as const;
      const [row] = await store.scan([sql, scope.fromWallMs, scope.toWallMs]);
      rows.push(row?.list ?? '[]');
    }
    const paths: string[] = [];
    for (const file of await this.list(scope)) paths.push(await folder.open(file));
    return this.#worker.run('queryMerged', tables, paths, rows, statement);
  }

  async recall(scope: Scope, conditions: Readonly<Record<string, Statement>>, forMs: number): Promise<void> {
    const { store, register, clock } = this.#options;
    // Whatever has left the store before the pause is in a file that the leader lists after it.
    await store.write([[PAUSE, scope.series, nowOf(clock) + forMs]]);
    const files = await this.#select(await register.read('strong'), scope);
    if (files.length === 0) return;
    const tables = await readShapes(store, scope.series);
    // If a day has two files, the later one's rows must arrive first.
    for (const file of files.toSorted((a, b) => b.writtenWallMs - a.writtenWallMs))
      for (const [name, condition] of Object.entries(conditions)) {
        const table = tables.find((one) => one.name === name);
        if (table === undefined) throw new TypeError(`${name} is not in the series ${scope.series}`);
        await this.#insert(
          table,
          await this.#use(file, (path) => this.#worker.run('readRows', path, table, condition)),
        );
      }
  }

  resume(series: SeriesName): Promise<void> {
    return this.#options.store.write([['DELETE FROM archive_pauses WHERE series = ?', series]]);
  }

  /** The rows are not new, so no trigger may fire. SQLite cannot disable one, so the transaction recreates them. */
  async #insert(table: TableShape, rows: readonly string[]): Promise<void> {
    const { store } = this.#options;
    const triggers = await store.read([TRIGGERS, table.name]);
    for (let at = 0; at < rows.length; at += RECALL_ROWS)
      await store.write([
        ...triggers.map(({ name }): Statement => [`DROP TRIGGER "${name}"`]),
        [`${insertRows(table)} ON CONFLICT DO NOTHING`, `[${rows.slice(at, at + RECALL_ROWS).join(',')}]`],
        ...triggers.map(({ sql }): Statement => [sql]),
      ]);
  }

  /** SQLite notices most damage that the file's modification time does not show. */
  async #use<T>(file: ArchiveManifest, read: (path: string) => Promise<T>): Promise<T> {
    const { folder } = this.#options;
    return read(await folder.open(file)).catch(async () => read(await folder.open(file, true)));
  }

  async #select({ current }: Listing, scope: Scope): Promise<readonly ArchiveManifest[]> {
    const { folder } = this.#options;
    const { series, fromWallMs = 0, toWallMs = Infinity, keys, lookups, isWanted } = scope;
    const days = keys && new Set(keys.map((key) => dayOfKey(series, key)));
    let files = current.filter(
      (file) =>
        file.series === series &&
        file.records > 0 &&
        file.toWallMs >= fromWallMs &&
        file.fromWallMs <= toWallMs &&
        days?.has(file.day) !== false &&
        isWanted?.(file) !== false,
    );
    if (lookups !== undefined && files.length > 0) {
      const paths = files.map(({ sha256 }) => folder.pathOf(sha256, 'index'));
      const matches = await this.#worker.run('searchIndexes', paths, lookups);
      files = files.filter((_, index) => matches[index]);
    }
    if (scope.isLocalOnly !== true) return files;
    const areOnDisk = await Promise.all(files.map((file) => folder.isOnDisk(file)));
    return files.filter((_, index) => areOnDisk[index]);
  }
}

export function withArchive(store: StorePort, archive: ArchivePort): StorePort {
  return {
    execute: (...request) => store.execute(...request),
    query: (...request) => store.query(...request),
    archive,
  };
}

/** Returns the store with the archive, for a process that only reads the files that its node's panel keeps. */
export function withArchiveFolder(port: StorePort, path: string, clock: Clock): StorePort {
  const store = new Store(port, clock);
  const folder = new ArchiveFolder(path);
  const reader = new ArchiveReader({
    store,
    register: new Register(store, folder),
    folder,
    worker: new FileWorker(clock),
    clock,
  });
  return withArchive(port, reader);
}
