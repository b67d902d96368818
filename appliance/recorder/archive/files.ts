/** File operations of the archive. None of them blocks the event loop. */
import { constants, mkdir, open, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ifMissing, syncPath } from '#cluster/base/durable-file.js';

const FILE_MODE = 0o600;

async function withFile<T>(path: string, flags: number, use: (file: FileHandle) => Promise<T>): Promise<T> {
  const file = await open(path, flags, FILE_MODE);
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

/** Creates a folder and its parents so that they survive a power cut. */
export async function ensureFolder(folder: string): Promise<void> {
  const first = await mkdir(folder, { recursive: true, mode: 0o700 });
  if (first === undefined) return;
  for (let made = folder; made.length >= first.length; made = dirname(made)) await syncPath(dirname(made));
}

async function writeFully(file: FileHandle, data: Uint8Array, offset: number): Promise<void> {
  for (let done = 0; done < data.length;) {
    done += (await file.write(data, done, data.length - done, offset + done)).bytesWritten;
  }
}

/** A file that stays open between writes, because opening and closing it costs more CPU than a write. */
export class GrowingFile {
  readonly #path: string;
  #file: FileHandle | undefined;
  #isDurable = false;

  constructor(path: string) {
    this.#path = path;
  }

  /**
   * Writes at a fixed offset, so that a retry overwrites whatever a failed attempt left behind. Calls must not overlap.
   * @param isDurable Waits until this data is on the disk. Earlier writes need `sync`.
   */
  async writeAt(offset: number, data: Uint8Array, isDurable: boolean): Promise<void> {
    if (isDurable !== this.#isDurable) await this.close();
    this.#isDurable = isDurable;
    const flags = constants.O_WRONLY | constants.O_CREAT | (isDurable ? constants.O_DSYNC : 0);
    this.#file ??= await open(this.#path, flags, FILE_MODE);
    try {
      await writeFully(this.#file, data, offset);
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Flushes the finished writes to the disk. It may overlap with the other methods. */
  async sync(): Promise<void> {
    await (this.#file?.datasync() ?? syncPath(this.#path).catch(ifMissing));
  }

  /** A later write opens the file again. */
  async close(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    await file?.close();
  }
}

export async function writeAt(
  path: string,
  offset: number,
  data: Uint8Array,
  isDurable: boolean,
): Promise<void> {
  const file = new GrowingFile(path);
  await file.writeAt(offset, data, isDurable);
  await file.close();
}

/** Returns fewer bytes if the file is shorter or missing. */
export async function readAt(path: string, offset: number, length: number): Promise<Buffer> {
  const read = async (file: FileHandle): Promise<Buffer> => {
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, offset);
    return buffer.subarray(0, bytesRead);
  };
  return (await withFile(path, constants.O_RDONLY, read).catch(ifMissing)) ?? Buffer.alloc(0);
}
