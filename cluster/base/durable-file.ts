/** Small files that must survive a power loss. */
import { constants, mkdir, open, readFile, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { findJson } from './json.js';

interface ReplaceOptions {
  /** Applies whatever the umask is. By default only the owner has access. */
  readonly mode?: number | undefined;
  /** Runs when the new content is on disk but not yet visible. */
  readonly beforeCommit?: () => Promise<void>;
}

const WRITE_FLAGS = constants.O_WRONLY | constants.O_CREAT | constants.O_TRUNC | constants.O_NOFOLLOW;
/** The latest unfinished replacement of each path. Replacements share a temporary file, so they must take turns. */
const replacing = new Map<string, Promise<void>>();

/** Turns a missing file into undefined: `await readFile(path).catch(ifMissing)`. */
export function ifMissing(error: unknown): undefined {
  if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
  throw error;
}

/** Returns undefined if the file does not exist. */
export function findFileText(path: string): Promise<string | undefined> {
  return readFile(path, 'utf8').catch(ifMissing);
}

/** Returns undefined if the file is missing or is not JSON. */
export async function findJsonFile(path: string): Promise<unknown> {
  return findJson((await findFileText(path)) ?? '');
}

/** Flushes a file, or the entries of a folder, to the disk. */
export async function syncPath(path: string): Promise<void> {
  const file = await open(path, 'r');
  await file.sync().finally(() => file.close());
}

async function replace(path: string, content: string | Uint8Array, options: ReplaceOptions): Promise<void> {
  const temporary = `${path}.new`;
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const file = await open(temporary, WRITE_FLAGS, 0o600);
  try {
    if (options.mode !== undefined) await file.chmod(options.mode);
    await file.writeFile(content);
    await file.sync();
  } catch (error) {
    // A partial file would keep a full disk full.
    await rm(temporary, { force: true });
    throw error;
  } finally {
    await file.close();
  }
  await options.beforeCommit?.();
  await rename(temporary, path);
  await syncPath(dirname(path));
}

/** Replaces a file atomically and durably, creating its folder if needed. Calls for one path apply in order. */
export function replaceFile(
  path: string,
  content: string | Uint8Array,
  options: ReplaceOptions = {},
): Promise<void> {
  const run = (): Promise<void> => replace(path, content, options);
  const done = replacing.get(path)?.then(run, run) ?? run();
  replacing.set(path, done);
  return done.finally(() => {
    if (replacing.get(path) === done) replacing.delete(path);
  });
}
