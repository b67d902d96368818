/** Measures this node's data disk, and keeps one sample for each node and day in the store. */
import { lstat, opendir, stat, statfs } from 'node:fs/promises';
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { sum } from '#cluster/base/lists.js';
import type { Store } from '#cluster/store/store.js';
import type { Parts } from './feature.js';
import type { DiskSample } from './model/forecast.js';

/** Enough for the forecast's longest period. */
const SAMPLES_MAX = 120;
/** The unit of `stat.blocks`. */
const BLOCK_BYTES = 512;
const DATABASE_SIZE =
  'SELECT page_count * page_size AS bytes /* number */ FROM pragma_page_count(), pragma_page_size()';

/** A feature creates its folder on first use, and may delete a file at any time. */
function ignoreMissing(error: unknown): undefined {
  if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  return undefined;
}

/** Reads one entry at a time, which leaves the thread pool to the panel's requests. */
async function measureFolder(path: string): Promise<number> {
  let bytes = 0;
  for await (const entry of (await opendir(path).catch(ignoreMissing)) ?? []) {
    const entryPath = `${path}/${entry.name}`;
    if (entry.isDirectory()) bytes += await measureFolder(entryPath);
    else bytes += ((await lstat(entryPath).catch(ignoreMissing))?.blocks ?? 0) * BLOCK_BYTES;
  }
  return bytes;
}

/**
 * @param previous Supplies the recorder's figures while it does not respond.
 * @throws STORE_..., and the errors of the file system.
 */
export async function measureDisk(parts: Parts, previous: DiskSample | undefined): Promise<DiskSample> {
  const { storageFolders: folders, archives, store, settings, clock } = parts;
  const [database] = await store.readReplica([DATABASE_SIZE]);
  const own = {
    database: database?.bytes ?? 0,
    archive: await measureFolder(folders.archive),
    attachments: await measureFolder(folders.attachments),
    backups: await measureFolder(folders.backups),
    audit: await measureFolder(folders.audit),
  };
  const { dev } = await stat(folders.data);
  const hasRecordingVolume = ((await stat(folders.recordings).catch(ignoreMissing))?.dev ?? dev) !== dev;
  const { bsize, blocks, bfree, bavail } = await statfs(folders.data);
  const usedBytes = (blocks - bfree) * bsize;
  const disk = archives.all.find(({ id }) => id === settings.node)?.status?.disk;
  const recordings = disk?.usedBytes ?? previous?.bytes.recordings ?? 0;
  const other = usedBytes - sum(Object.values(own)) - (hasRecordingVolume ? 0 : recordings);
  const wallMs = nowOf(clock);
  return {
    day: dayOf(wallMs, settings.zone),
    wallMs,
    totalBytes: usedBytes + bavail * bsize,
    freeBytes: bavail * bsize,
    bytes: { recordings, ...own, other: Math.max(0, other) },
    recorder: disk
      ? { freeBytes: disk.freeBytes, fullWallMs: disk.fullWallMs }
      : (previous?.recorder ?? null),
    hasRecordingVolume,
  };
}

/**
 * Returns a node's latest samples, oldest first. Those after `today` were taken under a wrong clock, and are left out.
 * @throws STORE_...
 */
export async function listSamples(
  store: Store,
  nodeId: string,
  today: string,
): Promise<readonly DiskSample[]> {
  const rows = await store.readReplica([
    'SELECT json FROM storage_samples WHERE node = ? AND day <= ? ORDER BY day DESC LIMIT ?',
    nodeId,
    today,
    SAMPLES_MAX,
  ]);
  return rows.map(({ json }) => JSON.parse(json) as DiskSample).toReversed();
}

/**
 * Replaces the node's sample of that day.
 * @throws STORE_...
 */
export function saveSample(store: Store, nodeId: string, sample: DiskSample): Promise<void> {
  const sql = 'INSERT OR REPLACE INTO storage_samples (node, day, json) VALUES (?, ?, ?)';
  return store.write([[sql, nodeId, sample.day, JSON.stringify(sample)]]);
}
