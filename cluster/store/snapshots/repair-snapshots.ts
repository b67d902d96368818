/** Carries out the repair of a stopped rqlited's snapshots. It can be interrupted at any point, and run again. */
import { cp, mkdir, open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { DAY_MS } from '../../base/durations.js';
import { findJsonFile, ifMissing, replaceFile, syncPath } from '../../base/durable-file.js';
import { describeErrorChain } from '../../base/errors.js';
import { FULL_SNAPSHOT_FLAG } from '../../base/snapshot-fault.js';
import type { SnapshotReport } from '../../contracts/node-service.js';
import { decideSnapshotRepair, type Snapshot, type SnapshotMetadata } from './decide-repair.js';
import { readRaftLog, type RaftLog, type RaftServer } from './raft-log.js';
import { hasFrames, parseWal } from './wal.js';

export interface RepairOptions {
  /** The Raft directory. */
  readonly folder: string;
  /** Gets a folder with the damaged files of each repair, which is named after its time. */
  readonly keptFolder: string;
  readonly self: RaftServer;
  /** The snapshot for which an operator has confirmed that this node is the only voter. */
  readonly confirmedId: string | undefined;
  readonly nowWallMs: number;
  readonly say: (line: string) => void;
}

/** The damaged files may include a copy of the database. */
const KEPT = { repairs: 3, ms: 30 * DAY_MS };
const SNAPSHOT_ID = /^\d+-\d+-\d+$/;
const SIGNATURE = 'SQLite format 3';

const list = async (folder: string): Promise<string[]> => (await readdir(folder).catch(ifMissing)) ?? [];
const byNumbers = (one: string, other: string): number => one.localeCompare(other, 'en', { numeric: true });

/**
 * Applies the changes that lie beside a snapshot's database. rqlited does that at its start only if an older snapshot
 * remains. On a full disk it fails to apply them without noticing, and may already have deleted that snapshot.
 */
async function completeData(path: string): Promise<Pick<Snapshot, 'data' | 'bytes'>> {
  const file = await open(path, 'r+').catch(ifMissing);
  if (file === undefined) return { data: 'none', bytes: 0 };
  try {
    const { buffer: start } = await file.read(Buffer.alloc(SIGNATURE.length), 0, SIGNATURE.length, 0);
    if (String(start) !== SIGNATURE) return { data: 'broken', bytes: 0 };
    const wal = await readFile(`${path}-wal`).catch(ifMissing);
    if (wal !== undefined && hasFrames(wal.length)) {
      const changes = parseWal(wal);
      if (changes === undefined) return { data: 'broken', bytes: 0 };
      for (const { position, content } of changes.pages) {
        const { bytesWritten } = await file.write(content, 0, content.length, position);
        if (bytesWritten < content.length) throw new Error(`no room for the changes of ${path}`);
      }
      await file.truncate(changes.bytes);
      await file.sync();
    }
    for (const suffix of ['-shm', '-wal']) await rm(`${path}${suffix}`, { force: true });
    return { data: 'whole', bytes: (await file.stat()).size };
  } finally {
    await file.close();
  }
}

async function readSnapshot(folder: string, id: string): Promise<Snapshot> {
  const [term = 0, index = 0] = id.split('-').map(Number);
  const found = (await findJsonFile(`${folder}/${id}/meta.json`)) as SnapshotMetadata | null | undefined;
  const metadata = found?.ID === id ? found : undefined;
  return { id, term, index, metadata, ...(await completeData(`${folder}/${id}.db`)) };
}

function findLog({ folder, say }: RepairOptions): RaftLog | undefined {
  try {
    return readRaftLog(`${folder}/raft.db`);
  } catch (error) {
    say(`cannot read the Raft log: ${describeErrorChain(error)}`);
    return undefined;
  }
}

/** Returns the report of a refusal. */
async function repair(options: RepairOptions): Promise<SnapshotReport | undefined> {
  const { keptFolder, self, confirmedId, nowWallMs, say } = options;
  const [folder, kept] = [`${options.folder}/rsnapshots`, `${keptFolder}/${String(nowWallMs)}`];
  const names = (await list(folder)).toSorted(byNumbers);
  const ids = names.filter((name) => SNAPSHOT_ID.test(name));
  const snapshots = await Promise.all(ids.map((id) => readSnapshot(folder, id)));
  const newest = snapshots.at(-1);
  if (newest === undefined) return undefined;
  const soleVoter = confirmedId === newest.id ? self : undefined;
  const plan = decideSnapshotRepair({ snapshots, log: findLog(options), soleVoter });
  if ('refusal' in plan) {
    say(`snapshot ${newest.id} is damaged (${plan.refusal}); see Recovery > Store at the console`);
    return { state: plan.refusal, snapshotId: newest.id };
  }
  const filesOf = (id: string): string[] => names.filter((name) => name.startsWith(`${id}.db`));
  for (const id of plan.setAsideIds) {
    await mkdir(kept, { recursive: true });
    // The folder goes last, so that an interrupted repair is repeated.
    for (const name of [...filesOf(id), id]) await rename(`${folder}/${name}`, `${kept}/${name}`);
    say(`moved the damaged snapshot ${id} to ${kept}`);
  }
  if (plan.metadata !== undefined) {
    if (newest.metadata === undefined) {
      await cp(`${folder}/${newest.id}`, `${kept}/${newest.id}`, { recursive: true });
      await writeFile(`${options.folder}/${FULL_SNAPSHOT_FLAG}`, '');
      say(`rebuilding the metadata of snapshot ${newest.id}; the damaged file is in ${kept}`);
    }
    await replaceFile(`${folder}/${newest.id}/meta.json`, JSON.stringify(plan.metadata));
  }
  // rqlited never deletes the database of an earlier snapshot whose folder it has deleted already.
  for (const name of names.slice(0, names.indexOf(newest.id)))
    if (/^[\d-]+\.db/.test(name) && !ids.includes(name.replace(/\..*/, ''))) await rm(`${folder}/${name}`);
  await syncPath(folder);
  return undefined;
}

/** Returns the damage that is left, or else the last repair whose files are still kept. */
export async function repairSnapshots(options: RepairOptions): Promise<SnapshotReport | undefined> {
  const { keptFolder, nowWallMs } = options;
  const refusal = await repair(options);
  if (refusal !== undefined) return refusal;
  const names = (await list(keptFolder)).toSorted(byNumbers);
  const kept = names.slice(-KEPT.repairs).filter((name) => nowWallMs - Number(name) < KEPT.ms);
  for (const name of names) if (!kept.includes(name)) await rm(`${keptFolder}/${name}`, { recursive: true });
  if (kept.length > 0) return { state: 'repaired', wallMs: Number(kept.at(-1)) };
  await rm(keptFolder, { recursive: true, force: true });
  return undefined;
}
