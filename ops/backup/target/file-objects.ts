/** The features' immutable files on the target: `files/<kind>/<first digit>/<SHA-256>.gpg`, encrypted like a backup. */
import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { isOperatingError } from '#cluster/base/errors.js';
import { hashFile } from '#cluster/base/sha256.js';
import type { BackupKey } from '#cluster/openpgp/backup.js';
import { backupErrors } from '../errors.js';
import { loadOpenPgp } from '../recovery-kit.js';
import type { ImmutableFile, ImmutableFiles } from './immutable-files-port.js';
import type { Target, TargetObject } from './target-port.js';
import { withScratch, type TargetServices } from './target-services.js';

export const DIGITS = Array.from('0123456789abcdef');

export const fileFolderOf = ({ kind }: ImmutableFiles, digit: string): string => `files/${kind}/${digit}`;

/** Returns the versions of each file in a folder, keyed by its SHA-256. */
export async function listFileObjects(
  target: Target,
  folder: string,
): Promise<ReadonlyMap<string, readonly TargetObject[]>> {
  const versions = new Map<string, TargetObject[]>();
  for (const object of (await target.list(folder)).objects) {
    const sha256 = object.name.replace(/\.gpg$/, '');
    versions.set(sha256, [...(versions.get(sha256) ?? []), object]);
  }
  return versions;
}

/**
 * @returns False if the site has no intact copy of the file.
 * @throws BACKUP_DISK_FULL, and the target's errors.
 */
export async function uploadFile(
  services: TargetServices,
  target: Target,
  { collection, key }: { readonly collection: ImmutableFiles; readonly key: BackupKey },
  { sha256, bytes }: ImmutableFile,
): Promise<boolean> {
  await services.folder.assertSpace(bytes);
  const { encryptBackup } = await loadOpenPgp();
  const chunks = await collection.open(sha256).catch(() => undefined);
  if (chunks === undefined) return false;
  const hash = createHash('sha256');
  async function* read(): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks ?? []) {
      hash.update(chunk);
      yield chunk;
    }
  }
  return withScratch(services, async (path) => {
    await pipeline(encryptBackup(read(), key), createWriteStream(path, { mode: 0o600 }));
    if (hash.digest('hex') !== sha256) return false;
    await target.write(fileFolderOf(collection, sha256.charAt(0)), `${sha256}.gpg`, { path });
    return true;
  });
}

/**
 * Decrypts the first intact version of a file to `path`.
 * @returns False if there is none.
 * @throws BACKUP_DISK_FULL, and the target's errors.
 */
export async function downloadFile(
  { folder }: TargetServices,
  target: Target,
  file: {
    readonly sha256: string;
    readonly versions: readonly TargetObject[];
    readonly keys: readonly BackupKey[];
  },
  path: string,
): Promise<boolean> {
  const { decryptBackup } = await loadOpenPgp();
  const getKey = (keyId: string): BackupKey => {
    const key = file.keys.find((one) => one.keyId === keyId);
    if (key === undefined) throw backupErrors.BACKUP_UNKNOWN_KEY({ keyId });
    return key;
  };
  for (const object of file.versions) {
    await folder.assertSpace(2 * object.bytes);
    await target.download(object, `${path}.gpg`);
    const encrypted = createReadStream(`${path}.gpg`);
    try {
      await pipeline(decryptBackup(encrypted, getKey), createWriteStream(path, { mode: 0o600, flush: true }));
      if ((await hashFile(path)) === file.sha256) return true;
    } catch (error) {
      // Any other error means that this version is damaged.
      if (!isOperatingError(error) && (error as NodeJS.ErrnoException).syscall !== undefined) throw error;
    } finally {
      encrypted.destroy();
    }
  }
  return false;
}
