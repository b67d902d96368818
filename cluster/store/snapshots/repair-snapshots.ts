/** Carries out the repair of a stopped rqlited's snapshots. It can be interrupted at any point, and run again. */
import { cp, mkdir, open, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { DAY_MS } from '../../base/durations.js';
import { findJsonFile, ifMissing, replaceFile, syncPath } from '../../base/durable-file.js';
import { describeErrorChain } from '../../base/errors.js';
import { FULL_SNAPSHOT_FLAG } from '../../base/snapshot-fault.js';
import type { SnapshotReport } from '../../contracts/node-service.js';
import { decideSnapshotRepair, type Snapshot, type SnapshotMetadata } from './decide-repair.js';
import { readRaftLog, type RaftLog, type RaftServer } from './raft-log.js';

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
const WAL_HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 24;

const list = async (folder: string): Promise<string[]> => (await readdir(folder).catch(ifMissing)) ?? [];
const byNumbers = (one: string, other: string): number => one.localeCompare(other, 'en', { numeric: true });

async function readAt(path: string, position: number, length: number): Promise<Buffer> {
  const file = await open(path);
  return (await file.read(Buffer.alloc(length), 0, length, position).finally(() => file.close())).buffer;
}

async function readData(path: string): Promise<Pick<Snapshot, 'data' | 'bytes'>> {
  const [database, wal] = await Promise.all([path, `${path}-wal`].map((one) => stat(one).catch(ifMissing)));
  if (database === undefined) return { data: 'none', bytes: 0 };
  if (String(await readAt(path, 0, 15)) !== 'SQLite format 3') return { data: 'broken', bytes: 0 };
  if (wal === undefined || wal.size <= WAL_HEADER_BYTES) return { data: 'whole', bytes: database.size };
  // The last frame has the size of the database in pages (SQLite file format, section 4.1).
  const pageBytes = (await readAt(`${path}-wal`, 8, 4)).readUInt32BE();
  const frame = await readAt(`${path}-wal`, wal.size - pageBytes - FRAME_HEADER_BYTES, 8);
  return { data: 'pending', bytes: pageBytes * frame.readUInt32BE(4) };
}

async function readSnapshot(folder: string, id: string): Promise<Snapshot> {
  const [term = 0, index = 0] = id.split('-').map(Number);
  const found = (await findJsonFile(`${folder}/${id}/meta.json`)) as SnapshotMetadata | null | undefined;
  const metadata = found?.ID === id ? found : undefined;
  return { id, term, index, metadata, ...(await readData(`${folder}/${id}.db`)) };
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
