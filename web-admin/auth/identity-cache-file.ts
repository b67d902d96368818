/** Stores the cached identity data in a file that only the panel can read. The file is replaced atomically. */
import { open, readFile, rename } from 'node:fs/promises';
import type { IdentitySnapshot } from '../../cluster/store/identity/identity-port.js';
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

  /** Writes are serialised because they share one temporary file. */
  write(snapshot: IdentitySnapshot): Promise<void> {
    const next = this.#last.then(() => this.#replace(JSON.stringify(snapshot)));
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
