/**
 * Brings the files and recordings back from the target after a rebuild, newest recordings first. It is a job and not a step
 * of the plan, because it may take weeks, during which backups, drills and a promotion must remain possible.
 */
import { nowOf } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { sum } from '#cluster/base/lists.js';
import type { ClosedPart } from '#cluster/contracts/recorder-replication.js';
import type { BackupKey } from '#cluster/openpgp/backup.js';
import { addArchived } from '#cluster/store/archive/history.js';
import { LISTED } from '#cluster/store/store.js';
import { DIGITS, downloadFile, fileFolderOf, listFileObjects } from './file-objects.js';
import type { ImmutableFiles } from './immutable-files-port.js';
import { RecordingFolder, RECORDINGS } from './recording-objects.js';
import type { Target } from './target-port.js';
import { withScratch, type TargetServices } from './target-services.js';
import { getTarget } from './target-setting.js';
import { findProgress, saveProgress, type HistoryStatus } from './target-status.js';

/** The number of bytes that were restored, 0 if the site needed nothing, or undefined if the target's copy is unusable. */
type Outcome = number | undefined;

interface Source {
  readonly services: TargetServices;
  readonly target: Target;
  readonly keys: readonly BackupKey[];
}

const WRITE_SEGMENTS = 30;
const SAVE_INTERVAL_MS = 3000;
/** An erased recording stays on the target while it is locked. */
const SELECT_ERASED = `SELECT call_id AS callId FROM expired_recordings WHERE erased_wall_ms IS NOT NULL AND call_id IN ${LISTED}`;
const SELECT_LOCKED = "SELECT call_id FROM backup_retries WHERE state = 'remove'";

/** Makes the site's task runner look for everything that the target has and the site lacks. */
export function startHistory({ tables, clock }: TargetServices): Promise<void> {
  return saveProgress(tables, 'history', {
    startedWallMs: nowOf(clock),
    endedWallMs: null,
    foldersDone: 0,
    folders: 0,
    lastFolder: '',
    restored: 0,
    restoredBytes: 0,
    unreadable: 0,
    problem: null,
  });
}

async function* restoreFiles(
  source: Source,
  collection: ImmutableFiles,
  digit: string,
): AsyncGenerator<Outcome> {
  const { services, target, keys } = source;
  const files = (await collection.list(digit)).filter(({ removedWallMs }) => removedWallMs === null);
  if (files.length === 0) return;
  const present = await listFileObjects(target, fileFolderOf(collection, digit));
  for (const { sha256, bytes } of files) {
    if (await collection.has(sha256)) continue;
    yield await withScratch(services, async (path) => {
      const versions = present.get(sha256) ?? [];
      if (!(await downloadFile(services, target, { sha256, versions, keys }, path))) return undefined;
      await collection.add(sha256, path);
      return bytes;
    });
  }
}

async function restorePart(
  { services }: Source,
  folder: RecordingFolder,
  part: ClosedPart,
): Promise<Outcome> {
  const [recorder] = services.recorders();
  if (recorder === undefined) throw new TypeError('the site has no recorder');
  const send = async (fromIndex: number, segments: readonly Buffer[]): Promise<number | null> => {
    const request = { part, fromIndex, segments: segments.map((segment) => segment.toString('base64')) };
    return (await recorder.ask('restorePart', request)).neededIndex;
  };
  try {
    let index = await send(0, []);
    if (index === null) return 0;
    const isIntact = await folder.withSegments(part.manifest, async (read) => {
      while (index !== null) index = await send(index, await read(index, WRITE_SEGMENTS));
    });
    return isIntact ? sum(part.manifest.segments.map(({ bytes }) => bytes)) : undefined;
  } catch (error) {
    if (isOperatingError(error, 'RECORDING_BAD_PARAM')) return undefined;
    throw error;
  }
}

async function* restoreDay(source: Source, day: string): AsyncGenerator<Outcome> {
  const { services, target, keys } = source;
  const callIds = (await target.list(day)).folders.toSorted().toReversed();
  const listed = JSON.stringify(callIds);
  const stored = await services.tables.read([`${SELECT_ERASED} UNION ${SELECT_LOCKED}`, listed]);
  const erased = await addArchived(services.tables.port, stored, [SELECT_ERASED, listed], {
    series: 'calls',
    keys: callIds,
    idOf: ({ callId }) => callId,
  }).catch((error: unknown) => {
    // A lost archive file has been counted as unreadable, and must not cost the day's recordings too.
    if (isOperatingError(error, 'ARCHIVE_UNAVAILABLE')) return stored;
    throw error;
  });
  const skipped = new Set(erased.map(({ callId }) => callId));
  for (const callId of callIds.filter((id) => !skipped.has(id))) {
    const folder = await RecordingFolder.open(services, target, `${day}/${callId}`);
    const { parts, isIncomplete } = await folder.readParts(keys);
    const outcomes: Outcome[] = [];
    for (const part of parts) outcomes.push(await restorePart(source, folder, part));
    yield isIncomplete || outcomes.includes(undefined) ? undefined : sum(outcomes.map(Number));
  }
}

/** Returns the work by folder, in order. The files come first, because searches and the check for erasures need the archive. */
async function listFolders(
  source: Source,
): Promise<readonly (readonly [string, () => AsyncGenerator<Outcome>])[]> {
  const days = (await source.target.list(RECORDINGS)).folders.toSorted().toReversed();
  return [
    ...source.services.collections.flatMap((collection) =>
      DIGITS.map(
        (digit) => [fileFolderOf(collection, digit), () => restoreFiles(source, collection, digit)] as const,
      ),
    ),
    ...days.map((day) => [`${RECORDINGS}/${day}`, () => restoreDay(source, `${RECORDINGS}/${day}`)] as const),
  ];
}

/**
 * Continues an unfinished restore of the history until it ends, fails, or `mayContinue` returns false. A failure becomes
 * part of the status, and the next call repeats the folder in which it occurred.
 * @throws STORE_...
 */
export async function continueHistory(services: TargetServices, mayContinue: () => boolean): Promise<void> {
  const { tables, keyring, clock } = services;
  const saved = await findProgress(tables, 'history');
  if (saved?.endedWallMs !== null) return;
  let status: HistoryStatus = saved;
  let savedAtMs = -Infinity;
  /** @returns False if the restore was started again meanwhile, or belongs to another node now. */
  const save = async (): Promise<boolean> => {
    savedAtMs = clock.monotonicMs();
    const sql =
      "UPDATE backup_progress SET value = ? WHERE name = 'history' AND value ->> 'startedWallMs' = ?";
    await tables.write([[sql, JSON.stringify(status), status.startedWallMs]]);
    return mayContinue() && (await findProgress(tables, 'history'))?.startedWallMs === status.startedWallMs;
  };
  const saveIfDue = async (): Promise<boolean> =>
    clock.monotonicMs() - savedAtMs < SAVE_INTERVAL_MS || save();
  try {
    const folders = await listFolders({
      services,
      target: await getTarget(services),
      keys: await keyring.list(),
    });
    const first = folders.findIndex(([name]) => name === saved.lastFolder) + 1;
    status = { ...status, folders: folders.length, foldersDone: first };
    for (const [name, restore] of folders.slice(first)) {
      let { unreadable } = status;
      for await (const bytes of restore()) {
        if (bytes === undefined) unreadable += 1;
        else if (bytes > 0)
          status = {
            ...status,
            restored: status.restored + 1,
            restoredBytes: status.restoredBytes + bytes,
            problem: null,
          };
        if (!(await saveIfDue())) return;
      }
      await getTarget(services);
      status = {
        ...status,
        foldersDone: status.foldersDone + 1,
        lastFolder: name,
        unreadable,
        problem: null,
      };
      if (!(await saveIfDue())) return;
    }
    status = { ...status, endedWallMs: nowOf(clock) };
  } catch (error) {
    status = { ...status, problem: describeErrorChain(error) };
  }
  if (JSON.stringify(status) !== JSON.stringify(saved)) await save();
}
