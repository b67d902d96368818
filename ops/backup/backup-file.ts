/**
 * Writes and opens backup files. A backup is a signed and encrypted OpenPGP message that holds a gzipped tar archive of
 * `manifest.json`, `sealed-rows.json`, `settings.json`, `prompts/<SHA-256>.wav` and `store.sqlite`, in that order.
 * The manifest says which of them a backup lacks, because an earlier release has made it or it is a converted store.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createReadStream, createWriteStream } from 'node:fs';
import { mkdir, rm, stat, writeFile } from 'node:fs/promises';
import { buffer, text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain, errorChain, isOperatingError } from '#cluster/base/errors.js';
import { findJson } from '#cluster/base/json.js';
import * as schema from '#cluster/base/params.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { BackupKey } from '#cluster/openpgp/backup.js';
import { allCasOf } from '#cluster/base/ca-file.js';
import { downloadDatabase } from '#cluster/store/database-file.js';
import { readLogin } from '#cluster/store/open-store.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import { exportSealed } from '#cluster/store/seals/seal-upkeep.js';
import type { RowVersion } from '#cluster/store/seals/row-version.js';
import { ID_PATTERN, type BackupFolder } from './backup-folder.js';
import type { BackupHost } from './backup-host.js';
import { backupErrors } from './errors.js';
import { loadOpenPgp } from './recovery-kit.js';
import type { SettingsBackup, SettingsBackupPort } from './settings-backup-port.js';
import { startTrialStore, type TrialStore } from './trial-store.js';

/** The custom prompts on this node, by SHA-256. */
export interface PromptFiles {
  list(): Promise<ReadonlySet<string>>;
  find(sha256: string): Promise<Buffer | undefined>;
  put(sha256: string, wav: Buffer): Promise<void>;
}

export interface BackupFileOptions {
  readonly host: BackupHost;
  readonly folder: BackupFolder;
  readonly prompts: PromptFiles;
  readonly seals: Seals;
  readonly siteSettings: SettingsBackupPort;
  readonly release: string;
  readonly clock: Clock;
}

const MANIFEST = {
  format: schema.integer(1),
  backupId: schema.text(64),
  siteId: schema.text(200),
  release: schema.text(64),
  createdWallMs: schema.number(0, 8e15),
  /** The SHA-256 of the cluster CA's certificate. */
  ca: schema.text(64),
  storeBytes: schema.integer(0),
  /** Absent in a backup of release 1.0, and in a converted store. */
  sealedBytes: schema.optional(schema.integer(0)),
  /** True unless the store may hold rows from before release 1.2, which have no proof. */
  hasProofs: schema.optional(schema.boolean),
  /** Absent before release 1.4. */
  hasSettings: schema.optional(schema.boolean),
  prompts: schema.array(schema.text(64)),
};
type Manifest = schema.ObjectOf<typeof MANIFEST>;

export interface OpenedBackup {
  readonly manifest: Manifest;
  readonly keyId: string;
  readonly isOfOtherCa: boolean;
  /** A copy with this release's schema, which may be changed. */
  readonly store: StorePort;
  /** The rows that grant authority, as the panel had verified them. The copy's own may be forged. */
  readonly sealed: readonly RowVersion[] | undefined;
  readonly settings: SettingsBackup | undefined;
  readonly calls: number;
  readonly accounts: number;
  readonly readPrompt: (sha256: string) => Promise<Buffer>;
  readonly close: () => Promise<void>;
}

const FORMAT = 1;
/** rqlited holds the loaded file, its database and a snapshot. */
export const STORE_COPIES = 3;
const SMALL_MEMBER_BYTES_MAX = 4 * 1024 * 1024;
const QUERY_TIMEOUT_MS = 3_600_000;
/** It needs half the CPU time of the default level, for a file that is 12% larger (measured). */
const COMPRESSOR = 'gzip -1';

const damaged = (problem: string, cause?: unknown): Error => backupErrors.BACKUP_DAMAGED({ problem }, cause);

/** Yields what tar prints. Archives are only read this way, so that a forged one cannot create files. */
async function* tar(
  args: readonly string[],
  signal: AbortSignal,
  bytesMax = Infinity,
): AsyncGenerator<Buffer> {
  const child = spawn('tar', args, { stdio: ['ignore', 'pipe', 'pipe'], signal });
  const ended = Promise.all([text(child.stderr), once(child, 'close')]);
  ended.catch(() => undefined);
  try {
    let bytes = 0;
    for await (const chunk of child.stdout as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > bytesMax) throw new Error('a part is larger than it should be');
      yield chunk;
    }
    const [problem] = await ended;
    if (child.exitCode !== 0) throw new Error(problem.trim().split('\n')[0]);
  } finally {
    child.kill();
  }
}

/** Returns the SHA-256 of each of the site's CAs, the current one first. */
async function readCas({ login }: BackupHost): Promise<readonly string[]> {
  return allCasOf((await readLogin(login)).tls.ca).map((ca) => sha256Of(ca.trim()));
}

/**
 * Adds the manifest to the files in the work folder, and encrypts them.
 * @param request.members The files between the manifest and `store.sqlite`.
 * @returns The path of the backup.
 */
export async function packBackup(
  request: {
    readonly work: string;
    readonly key: BackupKey;
    readonly manifest: Omit<Manifest, 'format'>;
    readonly members: readonly string[];
  },
  signal: AbortSignal,
): Promise<string> {
  const { work, key, manifest, members } = request;
  await writeFile(`${work}/manifest.json`, `${JSON.stringify({ format: FORMAT, ...manifest }, null, 2)}\n`);
  const archive = tar(
    ['-I', COMPRESSOR, '-cf', '-', '-C', work, 'manifest.json', ...members, 'store.sqlite'],
    signal,
  );
  const file = createWriteStream(`${work}/backup`, { mode: 0o600, flush: true });
  await pipeline((await loadOpenPgp()).encryptBackup(archive, key), file, { signal });
  await rm(`${work}/store.sqlite`);
  return `${work}/backup`;
}

/**
 * Writes a backup of this node's replica into the work folder.
 * @returns The path of the file.
 * @throws STORE_UNAVAILABLE
 */
export async function writeBackupFile(
  { host, prompts, seals, siteSettings, release }: BackupFileOptions,
  request: Pick<Manifest, 'backupId' | 'createdWallMs'> & { readonly key: BackupKey; readonly work: string },
  signal: AbortSignal,
): Promise<string> {
  const { backupId, createdWallMs, key, work } = request;
  const database = await downloadDatabase(
    { ...host.replica, credentials: await readLogin(host.login) },
    signal,
  );
  await pipeline(database, createWriteStream(`${work}/store.sqlite`, { mode: 0o600 }), { signal });
  await mkdir(`${work}/prompts`);
  const included: string[] = [];
  for (const sha256 of await prompts.list()) {
    const wav = await prompts.find(sha256);
    if (wav === undefined || sha256Of(wav) !== sha256) continue;
    await writeFile(`${work}/prompts/${sha256}.wav`, wav);
    included.push(sha256);
  }
  const sealed = JSON.stringify(await exportSealed(seals));
  await writeFile(`${work}/sealed-rows.json`, sealed, { mode: 0o600 });
  await writeFile(`${work}/settings.json`, JSON.stringify(await siteSettings.read()), { mode: 0o600 });
  const manifest = {
    backupId,
    siteId: host.siteId,
    release,
    createdWallMs,
    ca: (await readCas(host))[0] ?? '',
    storeBytes: (await stat(`${work}/store.sqlite`)).size,
    sealedBytes: Buffer.byteLength(sealed),
    hasProofs: true,
    hasSettings: true,
    prompts: included,
  };
  return packBackup(
    { work, key, manifest, members: ['sealed-rows.json', 'settings.json', 'prompts'] },
    signal,
  );
}

function parseManifest(json: string, { host, release }: BackupFileOptions): Manifest {
  const value = findJson(json);
  const { format = 0, release: made = '' } = (value ?? {}) as Partial<Manifest>;
  if (format > FORMAT || made.localeCompare(release, 'en', { numeric: true }) > 0)
    throw backupErrors.BACKUP_NEWER_RELEASE({ release: made });
  const manifest = value as Manifest;
  if (
    schema.findInvalidParam(schema.object(MANIFEST), value) !== undefined ||
    !ID_PATTERN.test(manifest.backupId)
  )
    throw damaged('its manifest is invalid');
  if (manifest.siteId !== host.siteId)
    throw backupErrors.BACKUP_OTHER_SITE({ siteId: manifest.siteId, ownSiteId: host.siteId });
  return manifest;
}

/** Checks every page and index, upgrades the schema, and counts the calls and accounts. */
async function checkDatabase(
  store: StorePort,
  clock: Clock,
): Promise<Pick<OpenedBackup, 'calls' | 'accounts'>> {
  const read = async (sql: string): Promise<unknown> =>
    Object.values((await store.query([sql], 'weak', QUERY_TIMEOUT_MS))[0] ?? {})[0];
  const verdict = await read('SELECT * FROM pragma_integrity_check');
  if (verdict !== 'ok') throw damaged(`its database is inconsistent: ${String(verdict).slice(0, 200)}`);
  // The earlier migrations are large, and only needed here.
  const { migrateCopy } = await import('./earlier/migrate-copy.js');
  // The schema may also be newer than this release's: an upgrade that was rolled back leaves its migrations.
  await migrateCopy(store, { nowWallMs: clock.wallMs(), deadlineMs: QUERY_TIMEOUT_MS });
  return {
    calls: Number(await read('SELECT COUNT(*) FROM calls')),
    accounts: Number(await read('SELECT COUNT(*) FROM accounts')),
  };
}

/** Keeps the errors that say more than that the file could not be read. */
function explain(error: unknown): unknown {
  const isSpecific = (one: unknown): boolean =>
    isOperatingError(one) ? !one.code.startsWith('STORE_') : (one as { code?: unknown }).code === 'ENOSPC';
  return errorChain(error).find(isSpecific) ?? damaged(describeErrorChain(error), error);
}

/**
 * Decrypts a backup, verifies its signature and restores it into a temporary store. The caller must close it.
 * @throws BACKUP_DAMAGED, BACKUP_UNKNOWN_KEY, BACKUP_OTHER_SITE, BACKUP_NEWER_RELEASE, BACKUP_DISK_FULL,
 *   BACKUP_TRIAL_FAILED
 */
export async function openBackupFile(
  options: BackupFileOptions,
  path: string,
  keys: readonly BackupKey[],
  signal: AbortSignal,
): Promise<OpenedBackup> {
  const { host, folder, clock } = options;
  await folder.assertSpace((await stat(path)).size);
  const work = await folder.createWork();
  const archive = `${work}/archive`;
  const lifetime = new AbortController();
  const member = (name: string, bytesMax = SMALL_MEMBER_BYTES_MAX): AsyncIterable<Buffer> =>
    tar(['-xzOf', archive, '--occurrence=1', '--', name], lifetime.signal, bytesMax);
  const readPrompt = async (sha256: string): Promise<Buffer> => {
    const wav = await buffer(member(`prompts/${sha256}.wav`));
    if (sha256Of(wav) !== sha256) throw damaged('a prompt does not match its checksum');
    return wav;
  };
  const file = createReadStream(path);
  let trial: TrialStore | undefined;
  const close = async (): Promise<void> => {
    lifetime.abort();
    file.destroy();
    await trial?.stop();
    await folder.removeWork(work);
  };
  const interrupt = (): void => void close().catch(() => undefined);
  signal.addEventListener('abort', interrupt);
  try {
    let keyId = '';
    const content = (await loadOpenPgp()).decryptBackup(file, (wanted) => {
      const key = keys.find((one) => one.keyId === wanted);
      if (key === undefined) throw backupErrors.BACKUP_UNKNOWN_KEY({ keyId: wanted });
      ({ keyId } = key);
      return key;
    });
    await pipeline(content, createWriteStream(archive, { mode: 0o600 }), { signal });
    const manifest = parseManifest(await text(member('manifest.json')), options);
    for (const sha256 of manifest.prompts) await readPrompt(sha256);
    await folder.assertSpace(STORE_COPIES * manifest.storeBytes);
    trial = await startTrialStore(host, work, clock);
    await trial.load(member('store.sqlite', manifest.storeBytes), signal);
    const counts = await checkDatabase(trial.store, clock);
    const sealed =
      manifest.sealedBytes === undefined
        ? undefined
        : (JSON.parse(await text(member('sealed-rows.json', manifest.sealedBytes))) as readonly RowVersion[]);
    const settings =
      manifest.hasSettings === true
        ? (JSON.parse(await text(member('settings.json'))) as SettingsBackup)
        : undefined;
    const isOfOtherCa = !(await readCas(host)).includes(manifest.ca);
    signal.throwIfAborted();
    return {
      ...counts,
      manifest,
      keyId,
      isOfOtherCa,
      store: trial.store,
      sealed,
      settings,
      readPrompt,
      close,
    };
  } catch (error) {
    await close();
    throw explain(error);
  } finally {
    signal.removeEventListener('abort', interrupt);
  }
}
