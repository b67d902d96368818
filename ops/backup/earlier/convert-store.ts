/** Makes a backup from the database on a stopped node's disk, whichever release has written it (docs/adr/0191). */
import { existsSync } from 'node:fs';
import { copyFile, mkdtemp, rename, rm, stat } from 'node:fs/promises';
import { SqliteDatabase } from '#cluster/archive/sqlite-database.js';
import { issuingCaOf } from '#cluster/base/ca-file.js';
import { dateTimeText } from '#cluster/base/calendar.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { BASELINE_VERSION, MIGRATIONS } from '#cluster/store/migrations.js';
import { packBackup } from '../backup-file.js';
import type { KitFiles } from '../contract.js';
import { backupErrors } from '../errors.js';
import { kitKeysOf, loadOpenPgp } from '../recovery-kit.js';

export interface ConvertRequest {
  /** The path of rqlited's `db.sqlite`. It is only read. */
  readonly database: string;
  /** Its first backup key encrypts the backup. */
  readonly kit: KitFiles;
  readonly out: string;
  /** The installed release. */
  readonly release: string;
  readonly nowWallMs: number;
}

/** Every release has these columns. */
const SELECT_STATE = `SELECT MAX(version) AS version,
  MAX(MAX(applied_wall_ms), (SELECT IFNULL(MAX(opened_wall_ms), 0) FROM calls)) AS last_wall_ms FROM schema_version`;

/** Checks the database, and moves the writes in its WAL file into it. */
function settle(path: string): { readonly version: number; readonly lastWallMs: number } {
  let database: SqliteDatabase | undefined;
  try {
    database = new SqliteDatabase(path);
    const verdict = database.all('PRAGMA integrity_check')[0]?.['integrity_check'];
    if (verdict !== 'ok') throw new Error(String(verdict).slice(0, 200));
    database.exec('PRAGMA journal_mode = DELETE');
    const [state] = database.all(SELECT_STATE);
    return { version: Number(state?.['version']), lastWallMs: Number(state?.['last_wall_ms']) };
  } catch (error) {
    throw backupErrors.BACKUP_STORE_UNREADABLE({ problem: describeErrorChain(error) }, error);
  } finally {
    database?.close();
  }
}

/**
 * The backup has no sealed rows, because only the old panels could verify them.
 * @returns The backup's ID.
 * @throws BACKUP_STORE_UNREADABLE, BACKUP_NEWER_STORE, KIT_DAMAGED
 */
export async function convertStore(request: ConvertRequest): Promise<string> {
  const { database, kit, out, release, nowWallMs } = request;
  const { siteId, backupKeys } = kitKeysOf(kit);
  const key = await (await loadOpenPgp()).readBackupKey(backupKeys[0] ?? '');
  const work = await mkdtemp(`${out}.`);
  const copy = `${work}/store.sqlite`;
  try {
    if (!existsSync(database))
      throw backupErrors.BACKUP_STORE_UNREADABLE({ problem: `${database} does not exist` });
    await copyFile(database, copy);
    if (existsSync(`${database}-wal`)) await copyFile(`${database}-wal`, `${copy}-wal`);
    const { version, lastWallMs } = settle(copy);
    if (MIGRATIONS.every((known) => known.version < version))
      throw backupErrors.BACKUP_NEWER_STORE({ version });
    const backupId = `${dateTimeText(nowWallMs, 'UTC').replaceAll(/[-:]/g, '').replace(' ', '-')}-store`;
    const manifest = {
      backupId,
      siteId,
      release,
      createdWallMs: lastWallMs,
      ca: sha256Of(issuingCaOf(kit['ca.pem'] ?? '').trim()),
      storeBytes: (await stat(copy)).size,
      hasProofs: version >= BASELINE_VERSION,
      prompts: [],
    };
    await rename(await packBackup({ work, key, manifest, members: [] }, new AbortController().signal), out);
    return backupId;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
