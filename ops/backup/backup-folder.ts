/**
 * The backups on this node's disk. Each is `<ID>.tar.gz.gpg` with its description in `<ID>.json`, so the list needs no
 * store. Only verified files are added. Uploads and decrypted files are in the subfolder `staging`.
 */
import { randomUUID } from 'node:crypto';
import { mkdir, open, readdir, readFile, rename, rm, stat, statfs } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { replaceFile } from '#cluster/base/durable-file.js';
import { hashFile } from '#cluster/base/sha256.js';
import { SPARE_DISK_BYTES } from '#cluster/base/store-reserve.js';
import { CHUNK_BYTES, type BackupInfo } from './contract.js';
import { backupErrors } from './errors.js';

export const ID_PATTERN = /^[0-9a-z][0-9a-z-]{0,63}$/;

const MB = 1024 * 1024;
const UPLOAD_KEPT_MS = 86_400_000;
const UPLOAD_PREFIX = 'upload-';

/** @throws BACKUP_DISK_FULL */
export function assertSpace(node: string, freeBytes: number, neededBytes: number): void {
  const needed = neededBytes + SPARE_DISK_BYTES;
  if (freeBytes >= needed) return;
  const [neededMb, freeMb] = [Math.ceil(needed / MB), Math.floor(freeBytes / MB)];
  throw backupErrors.BACKUP_DISK_FULL({ node, neededMb, freeMb });
}

export async function digestFile(path: string): Promise<Pick<BackupInfo, 'bytes' | 'sha256'>> {
  return { bytes: (await stat(path)).size, sha256: await hashFile(path) };
}

function checked(backupId: string): string {
  if (!ID_PATTERN.test(backupId)) throw backupErrors.BACKUP_NOT_FOUND({ backupId });
  return backupId;
}

export class BackupFolder {
  readonly #path: string;
  readonly #nodeId: string;
  readonly #workInUse = new Set<string>();

  constructor(path: string, nodeId: string) {
    this.#path = path;
    this.#nodeId = nodeId;
  }

  pathOf(backupId: string): string {
    return `${this.#path}/${checked(backupId)}.tar.gz.gpg`;
  }

  uploadPathOf(uploadId: string): string {
    return `${this.#path}/staging/${UPLOAD_PREFIX}${checked(uploadId)}`;
  }

  /** Omits a backup whose file or description is missing or incomplete, so that it is copied again. */
  async list(): Promise<readonly BackupInfo[]> {
    const names = await readdir(this.#path).catch(() => []);
    const read = async (name: string): Promise<BackupInfo[]> => {
      const info = JSON.parse(await readFile(`${this.#path}/${name}`, 'utf8')) as BackupInfo;
      return (await stat(this.pathOf(info.backupId))).size === info.bytes ? [info] : [];
    };
    const found = names.filter((name) => name.endsWith('.json')).map((name) => read(name).catch(() => []));
    return (await Promise.all(found)).flat();
  }

  /** Moves a file from the staging folder into the list. */
  async add(file: string, info: BackupInfo): Promise<void> {
    await rename(file, this.pathOf(info.backupId));
    await replaceFile(`${this.#path}/${info.backupId}.json`, JSON.stringify(info));
  }

  async remove(backupId: string): Promise<void> {
    await rm(this.pathOf(backupId), { force: true });
    await rm(`${this.#path}/${backupId}.json`, { force: true });
  }

  /** @throws BACKUP_NOT_FOUND */
  async readChunk(backupId: string, offset: number): Promise<Buffer> {
    const file = await open(this.pathOf(backupId)).catch((error: unknown) => {
      throw backupErrors.BACKUP_NOT_FOUND({ backupId }, error);
    });
    try {
      const { buffer, bytesRead } = await file.read(Buffer.alloc(CHUNK_BYTES), 0, CHUNK_BYTES, offset);
      return buffer.subarray(0, bytesRead);
    } finally {
      await file.close();
    }
  }

  /**
   * Writes the next chunk of an upload, or the last one again.
   * @throws BACKUP_UPLOAD_INTERRUPTED, BACKUP_DISK_FULL. The upload is then discarded.
   */
  async writeUpload(uploadId: string, offset: number, chunk: Buffer): Promise<void> {
    const path = this.uploadPathOf(uploadId);
    try {
      await this.assertSpace(chunk.length);
      await mkdir(dirname(path), { recursive: true, mode: 0o700 });
      const file = await open(path, 'a', 0o600);
      try {
        if ((await file.stat()).size < offset) throw backupErrors.BACKUP_UPLOAD_INTERRUPTED();
        await file.truncate(offset);
        await file.appendFile(chunk);
        await file.sync();
      } finally {
        await file.close();
      }
    } catch (error) {
      await rm(path, { force: true });
      throw error;
    }
  }

  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(dirname(this.#path));
    return bavail * bsize;
  }

  /** @throws BACKUP_DISK_FULL */
  async assertSpace(neededBytes: number): Promise<void> {
    assertSpace(this.#nodeId, await this.freeBytes(), neededBytes);
  }

  async createWork(): Promise<string> {
    const name = randomUUID();
    this.#workInUse.add(name);
    await mkdir(`${this.#path}/staging/${name}`, { recursive: true, mode: 0o700 });
    return `${this.#path}/staging/${name}`;
  }

  async removeWork(path: string): Promise<void> {
    this.#workInUse.delete(basename(path));
    await rm(path, { recursive: true, force: true });
  }

  /** Removes what a killed process has left behind, and abandoned uploads. */
  async removeLeftovers(nowWallMs: number): Promise<void> {
    for (const name of await readdir(`${this.#path}/staging`).catch(() => [])) {
      const path = `${this.#path}/staging/${name}`;
      const changedWallMs = (await stat(path).catch(() => undefined))?.mtimeMs ?? 0;
      const isUpload = name.startsWith(UPLOAD_PREFIX) && nowWallMs - changedWallMs < UPLOAD_KEPT_MS;
      if (!isUpload && !this.#workInUse.has(name)) await this.removeWork(path);
    }
  }
}
