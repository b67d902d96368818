/** Stores the cached identity data in a file that only the panel can read. The file is replaced atomically. */
import { readFile } from 'node:fs/promises';
import { replaceFile } from '#cluster/base/durable-file.js';
import type { IdentitySnapshot } from '#cluster/store/identity/identity-port.js';
import type { CacheFilePort } from './identity-cache.js';

export class IdentityCacheFile implements CacheFilePort {
  readonly #path: string;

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

  write(snapshot: IdentitySnapshot): Promise<void> {
    return replaceFile(this.#path, JSON.stringify(snapshot));
  }
}
