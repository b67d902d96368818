/** Stores this node's recordings by content hash, with the index from which call control plays them. */
import { chmod, open, readdir, readFile, rename, rm, stat } from 'node:fs/promises';

export interface RecordingFolderPort {
  /** Returns the SHA-256 of every stored recording. */
  list(): Promise<ReadonlySet<string>>;
  find(sha256: string): Promise<Buffer | undefined>;
  put(sha256: string, wav: Buffer): Promise<void>;
  remove(sha256: string): Promise<void>;
  /** Returns when the recording was stored, in wall-clock milliseconds. */
  storedAtMs(sha256: string): Promise<number>;
  /** Returns the SHA-256 of the recording for each prompt, such as `zh-CN/greeting`. */
  readIndex(): Promise<Readonly<Record<string, string>>>;
  writeIndex(index: Readonly<Record<string, string>>): Promise<void>;
}

/** The paths are defined in firmware-config/paths/panel-files.ts. */
export interface RecordingFiles {
  readonly recordings: string;
  readonly recordingsIndex: string;
}

/**
 * World-readable, because call control and rtpengine run as other users. Prompts are not secret: every caller hears
 * them.
 */
const READABLE = 0o644;

export class RecordingFolder implements RecordingFolderPort {
  readonly #files: RecordingFiles;

  constructor(files: RecordingFiles) {
    this.#files = files;
  }

  async list(): Promise<ReadonlySet<string>> {
    const names = await readdir(this.#files.recordings);
    return new Set(names.flatMap((name) => /^([0-9a-f]{64})\.wav$/.exec(name)?.[1] ?? []));
  }

  async find(sha256: string): Promise<Buffer | undefined> {
    return readFile(this.#pathOf(sha256)).catch(() => undefined);
  }

  put(sha256: string, wav: Buffer): Promise<void> {
    return writeAtomically(this.#pathOf(sha256), wav);
  }

  remove(sha256: string): Promise<void> {
    return rm(this.#pathOf(sha256), { force: true });
  }

  async storedAtMs(sha256: string): Promise<number> {
    return (await stat(this.#pathOf(sha256))).mtimeMs;
  }

  async readIndex(): Promise<Readonly<Record<string, string>>> {
    try {
      return JSON.parse(await readFile(this.#files.recordingsIndex, 'utf8')) as Readonly<
        Record<string, string>
      >;
    } catch {
      // No prompt has been replaced, or the file is lost. It is rebuilt from the store.
      return {};
    }
  }

  writeIndex(index: Readonly<Record<string, string>>): Promise<void> {
    return writeAtomically(this.#files.recordingsIndex, Buffer.from(JSON.stringify(index)));
  }

  #pathOf(sha256: string): string {
    return `${this.#files.recordings}/${sha256}.wav`;
  }
}

/** Replaces a file atomically. */
async function writeAtomically(path: string, content: Buffer): Promise<void> {
  const file = await open(`${path}.new`, 'w', READABLE);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
  // The service's umask would otherwise make the file unreadable to other users.
  await chmod(`${path}.new`, READABLE);
  await rename(`${path}.new`, path);
}
