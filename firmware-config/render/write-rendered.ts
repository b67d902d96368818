/** Writes rendered files to their paths, optionally below another root directory. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { RenderedFile } from './render-node.js';

/**
 * Writes the files. An existing file keeps its group and mode, so that its service can still read it.
 * @param root The directory below which the files are written. Default: the root of this host.
 * @throws The file system error.
 */
export async function writeRendered(files: readonly RenderedFile[], root = '/'): Promise<void> {
  for (const { path, content, isSecret = false } of files) {
    const target = join(root, path);
    await mkdir(dirname(target), { recursive: true });
    await writeFile(target, content, { mode: isSecret ? 0o600 : 0o644 });
  }
}
