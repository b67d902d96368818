/** Regularly reads every file and recording back from the target, and rewrites what is missing or damaged. */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { idTimeMs } from '#cluster/base/ids.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { DIGITS, downloadFile, fileFolderOf, listFileObjects, uploadFile } from './file-objects.js';
import { RecordingSync, START } from './recording-sync.js';
import { falseIfUnreadable, type Target } from './target-port.js';
import { withScratch, type TargetServices } from './target-services.js';
import { findSetting, openTarget, type TargetSetting } from './target-setting.js';
import { findProgress, saveProgress, type ScrubResult, type ScrubStatus } from './target-status.js';

const INTERVAL_MS = 30 * DAY_MS;
/** Reading a bucket may cost money. */
const BUCKET_INTERVAL_MS = 90 * DAY_MS;
const FILES_PER_BATCH = 20;

interface Batch {
  readonly results: readonly ScrubResult[];
  readonly next: Partial<ScrubStatus>;
}

/** Anything newer may still be on its way to the target. */
const isSettled = (wallMs: number, { startedWallMs }: ScrubStatus): boolean =>
  wallMs < startedWallMs - DAY_MS;

async function scrubFiles(services: TargetServices, target: Target, scrub: ScrubStatus): Promise<Batch> {
  const folders = services.collections.flatMap((collection) =>
    DIGITS.map((digit) => ({ collection, digit })),
  );
  const { collection, digit = '' } = folders[scrub.foldersDone] ?? {};
  if (collection === undefined) return { results: [], next: { cursor: START } };
  const files = (await collection.list(digit))
    .filter((file) => file.removedWallMs === null && isSettled(file.addedWallMs, scrub))
    .filter(({ sha256 }) => sha256 > scrub.lastFile)
    .toSorted((a, b) => (a.sha256 < b.sha256 ? -1 : 1))
    .slice(0, FILES_PER_BATCH);
  const present = await listFileObjects(target, fileFolderOf(collection, digit));
  const [key, keys] = [await services.keyring.getOwn(), await services.keyring.list()];
  const results: ScrubResult[] = [];
  for (const file of files) {
    const stored = { sha256: file.sha256, versions: present.get(file.sha256) ?? [], keys };
    const read = withScratch(services, (path) => downloadFile(services, target, stored, path));
    if (await read.catch(falseIfUnreadable)) results.push('intact');
    else results.push((await uploadFile(services, target, { collection, key }, file)) ? 'repaired' : 'lost');
  }
  const lastFile = files[FILES_PER_BATCH - 1]?.sha256;
  return {
    results,
    next: lastFile === undefined ? { foldersDone: scrub.foldersDone + 1, lastFile: '' } : { lastFile },
  };
}

/** Every recorder has every call, so the nearest one's change log is the list of what the target must have. */
async function scrubRecordings(
  services: TargetServices,
  setting: TargetSetting,
  target: Target,
  scrub: ScrubStatus,
): Promise<Batch> {
  const [recorder] = services.recorders();
  if (recorder === undefined) return { results: [], next: {} };
  const { logId, callIds, nextPosition } = await recorder.ask('changedCalls', scrub.cursor ?? START);
  const recordings = new RecordingSync(services, setting);
  const results: ScrubResult[] = [];
  for (const callId of callIds.filter((id) => isSettled(idTimeMs(id), scrub)))
    results.push(await recordings.scrubCall(target, recorder, callId));
  const isAtEnd = logId === scrub.cursor?.logId && nextPosition === scrub.cursor.position;
  return {
    results,
    next: isAtEnd ? { endedWallMs: nowOf(services.clock) } : { cursor: { logId, position: nextPosition } },
  };
}

/**
 * Checks the next few objects, if a pass is due or under way. Any node can continue the pass.
 * @returns `AGAIN` while the pass is unfinished.
 * @throws The errors of the target, of the recorder and of the store.
 */
export async function continueScrub(services: TargetServices): Promise<number> {
  const { tables, clock } = services;
  const setting = await findSetting(services);
  if (setting === undefined) return IDLE;
  // The copy job reports a target that cannot be used, and its backlog is not damage.
  const status = await findProgress(tables, 'status');
  const isBehind = status?.kinds.some(
    ({ oldestWallMs, problem }) => problem === null && (oldestWallMs ?? Infinity) < nowOf(clock) - DAY_MS,
  );
  if (status?.failure !== null || isBehind === true) return IDLE;

  const saved = await findProgress(tables, 'scrub');
  let scrub = saved !== undefined && saved.startedWallMs >= setting.savedWallMs ? saved : undefined;
  if (scrub?.endedWallMs !== null) {
    const intervalMs = setting.location.kind === 's3' ? BUCKET_INTERVAL_MS : INTERVAL_MS;
    if (clock.wallMs() < (scrub?.endedWallMs ?? setting.savedWallMs) + intervalMs) return IDLE;
    const counts = { intact: 0, repaired: 0, lost: 0 };
    scrub = {
      startedWallMs: nowOf(clock),
      endedWallMs: null,
      foldersDone: 0,
      lastFile: '',
      cursor: null,
      counts,
    };
  }
  const target = await openTarget(services, setting);
  const { results, next } = await (scrub.cursor === null
    ? scrubFiles(services, target, scrub)
    : scrubRecordings(services, setting, target, scrub));
  // A share that was unmounted meanwhile looks empty and accepts writes.
  await openTarget(services, setting);
  const counts = { ...scrub.counts };
  for (const result of results) counts[result] += 1;
  await saveProgress(tables, 'scrub', { ...scrub, ...next, counts });
  return next.endedWallMs === undefined ? AGAIN : IDLE;
}
