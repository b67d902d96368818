/** Where a node keeps the archive: for each file `<SHA-256>.sqlite`, its lookup `.index`, and a `.json` note. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { access } from 'node:fs/promises';
import type { ArchiveManifest } from '../store/archive/archive-port.js';
import { archiveErrors } from './errors.js';
import { dateOf } from './register.js';

/** Returns undefined if the file cannot be read. */
export async function findFileHash(path: string): Promise<string | undefined> {
  const hash = createHash('sha256');
  try {
    for await (const chunk of createReadStream(path, { highWaterMark: 1024 * 1024 }))
      hash.update(chunk as Buffer);
  } catch {
    return undefined;
  }
  return hash.digest('hex');
}

export function unavailable(file: ArchiveManifest, problem: string, cause?: unknown): Error {
  return archiveErrors.ARCHIVE_UNAVAILABLE({ day: dateOf(file), problem }, cause);
}

/** Only reads. The panel keeps the folder complete and intact (local-copies.ts). */
export class ArchiveFolder {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  pathOf(sha256: string, kind: 'sqlite' | 'index' | 'json' = 'sqlite'): string {
    return `${this.path}/${sha256}.${kind}`;
  }

  isOnDisk({ sha256 }: ArchiveManifest): Promise<boolean> {
    return access(this.pathOf(sha256)).then(
      () => true,
      () => false,
    );
  }

  /**
   * Returns the path of a copy that can be queried.
   * @param isSuspect A query has failed, so the copy must be verified again.
   * @throws ARCHIVE_UNAVAILABLE
   */
  async open(file: ArchiveManifest, isSuspect = false): Promise<string> {
    const path = this.pathOf(file.sha256);
    const isUsable = isSuspect ? (await findFileHash(path)) === file.sha256 : await this.isOnDisk(file);
    if (!isUsable) throw unavailable(file, 'its file is missing or damaged');
    return path;
  }
}
