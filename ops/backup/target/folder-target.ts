/** A backup target in a folder: an SMB or NFS share, or one that the administrator has mounted on every node. */
import { createReadStream, createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { describeErrorChain } from '#cluster/base/errors.js';
import { toBuffer } from '#cluster/base/params.js';
import { CHUNK_BYTES } from '../contract.js';
import { backupErrors } from '../errors.js';
import { PAGE_ENTRIES, type FolderFiles } from './folder-files.js';
import type { Listing, Target, TargetObject } from './target-port.js';

/** Only an error's message crosses a socket. Node.js has no name for 122, which is EDQUOT. */
const NO_SPACE = /^(ENOSPC|EDQUOT|Unknown system error -122)\b/;

export interface FolderTargetOptions {
  readonly files: FolderFiles;
  readonly siteId: string;
  readonly nodeId: string;
}

function chunksOf(source: Buffer | { readonly path: string }): Iterable<Buffer> | AsyncIterable<Buffer> {
  if ('path' in source) return createReadStream(source.path, { highWaterMark: CHUNK_BYTES });
  return Array.from({ length: Math.ceil(source.length / CHUNK_BYTES) }, (_, index) =>
    source.subarray(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES),
  );
}

export class FolderTarget implements Target {
  readonly #options: FolderTargetOptions;

  constructor(options: FolderTargetOptions) {
    this.#options = options;
  }

  async probe(): Promise<null> {
    await this.readFreePercent();
    return null;
  }

  readFreePercent(): Promise<number | null> {
    return this.#attempt(async () => (await this.#options.files('probe')).freePercent);
  }

  list(folder: string): Promise<Listing> {
    return this.#attempt(async () => {
      const objects: TargetObject[] = [];
      const folders: string[] = [];
      const request = { path: this.#pathOf(folder), after: '' };
      for (;;) {
        const page = await this.#options.files('list', request);
        for (const { name, size } of page) {
          if (size === null) folders.push(name);
          else objects.push({ folder, name, bytes: size });
          request.after = name;
        }
        if (page.length < PAGE_ENTRIES) return { objects, folders };
      }
    });
  }

  read(object: TargetObject): Promise<Buffer> {
    return this.#attempt(async () => {
      const chunks: Buffer[] = [];
      for await (const chunk of this.#readChunks(object)) chunks.push(chunk);
      return Buffer.concat(chunks);
    });
  }

  download(object: TargetObject, path: string): Promise<void> {
    const copy = (): Promise<void> =>
      pipeline(this.#readChunks(object), createWriteStream(path, { mode: 0o600 }));
    return this.#attempt(copy, false);
  }

  write(folder: string, name: string, source: Buffer | { readonly path: string }): Promise<void> {
    const { files, nodeId } = this.#options;
    const path = this.#pathOf(folder, `.${name}.${nodeId}`);
    return this.#attempt(async () => {
      let offset = 0;
      let data: Buffer = Buffer.alloc(0);
      // The last chunk is held back, so that a small file takes one request.
      for await (const next of chunksOf(source)) {
        if (data.length > 0) await files('append', { path, offset, data });
        offset += data.length;
        data = next;
      }
      await files('append', { path, offset, data, finalPath: this.#pathOf(folder, name) });
    });
  }

  async remove({ folder, name }: TargetObject): Promise<undefined> {
    await this.#attempt(() => this.#options.files('remove', { path: this.#pathOf(folder, name) }));
    return undefined;
  }

  async *#readChunks({ folder, name, bytes }: TargetObject): AsyncGenerator<Buffer> {
    const path = this.#pathOf(folder, name);
    for (let offset = 0; ; offset += CHUNK_BYTES) {
      const chunk = toBuffer((await this.#options.files('read', { path, offset })).data);
      // Callers limit the listed size, but a server could send data until the memory or the disk is full.
      if (offset + chunk.length > bytes) throw new Error(`${path} is larger than it was listed`);
      yield chunk;
      if (chunk.length < CHUNK_BYTES) return;
    }
  }

  #pathOf(...names: readonly string[]): string {
    return [this.#options.siteId, ...names].join('/');
  }

  /** @param isWriting If false, a full disk is this node's. */
  async #attempt<T>(work: () => Promise<T>, isWriting = true): Promise<T> {
    try {
      return await work();
    } catch (error) {
      if (isWriting && error instanceof Error && NO_SPACE.test(error.message))
        throw backupErrors.BACKUP_TARGET_FULL({}, error);
      throw backupErrors.BACKUP_TARGET_FAILED({ problem: describeErrorChain(error) }, error);
    }
  }
}
