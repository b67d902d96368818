/** Fills a machine's disk to the last block, and frees it again. */
import { rm, stat, statfs } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { run } from '../shell.js';

/** Name of the filler file in the node's data folder, chosen to be self-explanatory. */
const FILLER = 'filled-by-the-lab';

function isFull(error: unknown): boolean {
  return error instanceof Error && error.message.includes('No space left on device');
}

/**
 * Allocates every free block, including those reserved for root. The blocks are not written, so the image on the host
 * does not grow.
 * @returns The number of bytes allocated.
 */
export async function fillDisk(folder: string, clock: Clock): Promise<number> {
  const path = `${folder}/${FILLER}`;
  const { bsize, bfree } = await statfs(folder);
  let size = await stat(path).then(
    (stats) => stats.size,
    () => 0,
  );
  // The file system reserves some blocks without reporting them, so halve the request whenever it fails.
  for (let blocks = bfree; blocks >= 1;) {
    try {
      const length = blocks * bsize;
      await run(['fallocate', '--offset', String(size), '--length', String(length), path], { clock });
      size += length;
    } catch (error) {
      if (!isFull(error)) throw error;
      blocks = Math.floor(blocks / 2);
    }
  }
  return size;
}

/** Deletes the filler file. Idempotent. */
export async function freeDisk(folder: string): Promise<void> {
  await rm(`${folder}/${FILLER}`, { force: true });
}
