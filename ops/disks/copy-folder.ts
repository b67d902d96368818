/** Makes one folder equal to another that is in use. An older appliance has no rsync, and cannot install it. */
import { copyFileSync, lstatSync, mkdirSync, readdirSync, rmSync, utimesSync } from 'node:fs';
import { ifMissing } from '#cluster/base/durable-file.js';

/**
 * Copies the files whose size or time differs, and deletes what the source no longer has.
 * @param settledWallMs A file that is newer could change again within its timestamp, so the next pass copies it again.
 *   Infinity says that nothing writes to the source.
 */
export function copyFolder(from: string, to: string, settledWallMs: number): void {
  const names = new Set(readdirSync(from));
  for (const name of readdirSync(to)) if (!names.has(name)) rmSync(`${to}/${name}`, { recursive: true });
  for (const name of names) {
    try {
      copyEntry(`${from}/${name}`, `${to}/${name}`, settledWallMs);
    } catch (error) {
      if (settledWallMs === Infinity) throw error;
      ifMissing(error);
    }
  }
}

function copyEntry(from: string, to: string, settledWallMs: number): void {
  const [source, copy] = [lstatSync(from), lstatSync(to, { throwIfNoEntry: false })];
  if (source.isDirectory()) {
    mkdirSync(to, { recursive: true, mode: source.mode & 0o777 });
    copyFolder(from, to, settledWallMs);
    return;
  }
  if (!source.isFile()) throw new Error(`${from} is neither a file nor a folder`);
  if (copy?.size === source.size && Math.abs(copy.mtimeMs - source.mtimeMs) < 1) return;
  rmSync(to, { force: true });
  copyFileSync(from, to);
  const seconds = source.mtimeMs < settledWallMs ? source.mtimeMs / 1000 : 0;
  utimesSync(to, seconds, seconds);
}
