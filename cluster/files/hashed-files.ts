/** Files that fit in memory and are named by their SHA-256. */
import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { ifMissing, replaceFile } from '../base/durable-file.js';
import { sha256Of } from '../base/sha256.js';
import type { Collection } from './replicate.js';

interface FileFormat {
  readonly suffix?: string;
  readonly mode?: number;
}

export interface FilePeers {
  readonly nodeIds: () => readonly string[];
  readonly fetch: (nodeId: string, sha256: string) => Promise<Buffer | undefined>;
}

/** This node's copies. It does not verify them, because a re-encrypted file keeps its name. */
export class HashedFolder {
  readonly #path: string;
  readonly #format: FileFormat;

  constructor(path: string, format: FileFormat = {}) {
    this.#path = path;
    this.#format = format;
  }

  pathOf(sha256: string): string {
    return `${this.#path}/${sha256}${this.#format.suffix ?? ''}`;
  }

  async list(): Promise<ReadonlySet<string>> {
    const names = (await readdir(this.#path).catch(ifMissing)) ?? [];
    return new Set(
      names.flatMap((name) => {
        const [, sha256 = '', suffix] = /^([0-9a-f]{64})(.*)$/.exec(name) ?? [];
        return suffix === (this.#format.suffix ?? '') ? sha256 : [];
      }),
    );
  }

  find(sha256: string): Promise<Buffer | undefined> {
    return readFile(this.pathOf(sha256)).catch(() => undefined);
  }

  put(sha256: string, content: Buffer): Promise<void> {
    return replaceFile(this.pathOf(sha256), content, { mode: this.#format.mode });
  }

  remove(sha256: string): Promise<void> {
    return rm(this.pathOf(sha256), { force: true });
  }

  /** Returns when the file was stored, in wall-clock milliseconds. */
  async storedAtMs(sha256: string): Promise<number> {
    return (await stat(this.pathOf(sha256))).mtimeMs;
  }
}

export function hashedCollection(
  folder: Pick<HashedFolder, 'put' | 'remove'>,
  peers: FilePeers,
): Collection<string> {
  return {
    sourcesOf: peers.nodeIds,
    copy: async (sha256, nodeId) => {
      const content = await peers.fetch(nodeId, sha256).catch(() => undefined);
      if (content === undefined || sha256Of(content) !== sha256) return false;
      await folder.put(sha256, content);
      return true;
    },
    remove: (sha256) => folder.remove(sha256),
  };
}
