/** Stores the cached identity data in a file that only the panel can read. The file is replaced atomically. */
import { open, readFile, rename } from 'node:fs/promises';
import type { IdentitySnapshot } from '#cluster/store/identity/identity-port.js';
import type { CacheFilePort } from './identity-cache.js';

export class IdentityCacheFile implements CacheFilePort {
  readonly #path: string;
  #last: Promise<unknown> = Promise.resolve();

  constructor(path: string) {
    this.#path = path;
  }

  async read(): Promise<IdentitySnapshot | undefined> {
    try {
      return JSON.parse(await readFile(this.#path, 'utf8')) as IdentitySnapshot;
    } catch {
      // The file is missing on first start, or corrupt. The store has all the data.
      return undefined;
    }
  }

  /** Returns the content if release 1.0 wrote it. That release drops the marker, also after a rollback. */
  async findUnsealed(): Promise<IdentitySnapshot | undefined> {
    const snapshot = await this.read();
    return snapshot === undefined || 'hasSeals' in snapshot ? undefined : snapshot;
  }

  /** Writes are serialised because they share one temporary file. */
  write(snapshot: IdentitySnapshot): Promise<void> {
    const next = this.#last.then(() => this.#replace(JSON.stringify({ ...snapshot, hasSeals: true })));
    this.#last = next.catch(() => undefined);
    return next;
  }

  async #replace(text: string): Promise<void> {
    const file = await open(`${this.#path}.new`, 'w', 0o600);
    try {
      await file.writeFile(text);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(`${this.#path}.new`, this.#path);
  }
}
