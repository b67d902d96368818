/** The recordings of this node, by their content, and the index by which call control plays them. */
import { chmod, open, readdir, readFile, rename, rm, stat } from 'node:fs/promises';

export interface RecordingFolderPort {
  /** SHA-256 of each that is here. */
  list(): Promise<ReadonlySet<string>>;
  find(sha256: string): Promise<Buffer | undefined>;
  put(sha256: string, wav: Buffer): Promise<void>;
  remove(sha256: string): Promise<void>;
  /** When it came, ms of the wall clock. */
  cameAtMs(sha256: string): Promise<number>;
  /** `zh-CN/greeting` to the SHA-256 of what is played for it. */
  readIndex(): Promise<Readonly<Record<string, string>>>;
  writeIndex(index: Readonly<Record<string, string>>): Promise<void>;
}

/** firmware-config/paths/panel-files.ts says where. */
export interface RecordingFiles {
  readonly recordings: string;
  readonly recordingsIndex: string;
}

/** Call control and the relay are other users; whoever calls the hospital hears it anyway. */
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
    return writeWhole(this.#pathOf(sha256), wav);
  }

  remove(sha256: string): Promise<void> {
    return rm(this.#pathOf(sha256), { force: true });
  }

  async cameAtMs(sha256: string): Promise<number> {
    return (await stat(this.#pathOf(sha256))).mtimeMs;
  }

  async readIndex(): Promise<Readonly<Record<string, string>>> {
    try {
      return JSON.parse(await readFile(this.#files.recordingsIndex, 'utf8')) as Readonly<
        Record<string, string>
      >;
    } catch {
      // None was ever replaced, or the disk has lost it: it is made anew from the store.
      return {};
    }
  }

  writeIndex(index: Readonly<Record<string, string>>): Promise<void> {
    return writeWhole(this.#files.recordingsIndex, Buffer.from(JSON.stringify(index)));
  }

  #pathOf(sha256: string): string {
    return `${this.#files.recordings}/${sha256}.wav`;
  }
}

/** Either the file from before is there after it, or all of this one. */
async function writeWhole(path: string, content: Buffer): Promise<void> {
  const file = await open(`${path}.new`, 'w', READABLE);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
  // The umask of the service would keep it from them.
  await chmod(`${path}.new`, READABLE);
  await rename(`${path}.new`, path);
}
