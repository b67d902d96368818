/** File operations of the archive. None of them blocks the event loop. */
import { constants, mkdir, open, readFile, rename, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';

const FILE_MODE = 0o600;

/** Turns a missing file into undefined: `await readFile(path).catch(ifMissing)`. */
export function ifMissing(error: unknown): undefined {
  if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
  throw error;
}

async function withFile<T>(path: string, flags: number, use: (file: FileHandle) => Promise<T>): Promise<T> {
  const file = await open(path, flags, FILE_MODE);
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

/** Flushes a file, or the entries of a folder, to the disk. */
export function syncPath(path: string): Promise<void> {
  return withFile(path, constants.O_RDONLY, (file) => file.sync());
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

/** Writes at a fixed offset, so that a retry overwrites whatever a failed attempt left behind. */
export function writeAt(path: string, offset: number, data: Uint8Array, isDurable: boolean): Promise<void> {
  const flags = constants.O_WRONLY | constants.O_CREAT | (isDurable ? constants.O_DSYNC : 0);
  return withFile(path, flags, (file) => writeFully(file, data, offset));
}

/** Returns fewer bytes if the file is shorter or missing. */
export async function readAt(path: string, offset: number, length: number): Promise<Buffer> {
  const read = async (file: FileHandle): Promise<Buffer> => {
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, offset);
    return buffer.subarray(0, bytesRead);
  };
  return (await withFile(path, constants.O_RDONLY, read).catch(ifMissing)) ?? Buffer.alloc(0);
}

/**
 * Replaces a file atomically and durably. Calls for the same path must not overlap.
 * @param beforeCommit Runs when the new content is on disk but not yet visible.
 */
export async function replaceFile(
  path: string,
  text: string,
  beforeCommit?: () => Promise<void>,
): Promise<void> {
  const flags = constants.O_WRONLY | constants.O_CREAT | constants.O_TRUNC | constants.O_DSYNC;
  await withFile(`${path}.new`, flags, (file) => writeFully(file, Buffer.from(text), 0));
  await beforeCommit?.();
  await rename(`${path}.new`, path);
  await syncPath(dirname(path));
}

/** Returns undefined if the text is not JSON. */
export function findJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns undefined if the file is missing or is not JSON. */
export async function findJsonFile(path: string): Promise<unknown> {
  return findJson((await readFile(path, 'utf8').catch(ifMissing)) ?? '');
}
