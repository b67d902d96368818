/** The storage page's route. It reads only the local replica, so it also shows a node that is down. */
import { dayOf } from '#cluster/base/calendar.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { findProgress, type Coverage } from '#ops/backup/target/target-status.js';
import { routeWith } from '#web-admin/http/route.js';
import { STORAGE_VIEWERS } from '../../recording/recording-storage/model/roles.js';
import type { Parts } from './feature.js';
import { forecastStorage } from './model/forecast.js';
import { listSamples } from './samples.js';
import { StorageView, type BackupGap, type DiskUse } from './schemas.js';
import { StorageWatch } from './storage-watch.js';

/** The status of the target is written at least once an hour. */
const STATUS_AGE_MS_MAX = 3 * HOUR_MS;

async function findDiskUse({ store, clock, settings }: Parts, nodeId: string): Promise<DiskUse | null> {
  const samples = await listSamples(store, nodeId, dayOf(clock.wallMs(), settings.zone));
  const latest = samples.at(-1);
  if (latest === undefined) return null;
  return {
    measuredWallMs: latest.wallMs,
    totalBytes: latest.totalBytes,
    freeBytes: latest.freeBytes,
    recordingVolumeFreeBytes: latest.hasRecordingVolume ? (latest.recorder?.freeBytes ?? null) : null,
    bytes: latest.bytes,
    ...forecastStorage(samples.slice(0, -1), latest),
    history: samples.map(({ day, bytes }) => ({ day, bytes })),
  };
}

function decideGap(kind: string, coverage: Coverage | undefined, isCurrent: boolean): BackupGap {
  if (coverage === undefined) return { kind, state: 'none', pending: 0, pendingBytes: 0, oldestWallMs: null };
  const { pending, pendingBytes, oldestWallMs, problem } = coverage;
  const isCopied = isCurrent && problem === null;
  const state = pending > 0 ? 'waiting' : isCopied ? 'copied' : 'unknown';
  return { kind, state, pending, pendingBytes, oldestWallMs };
}

async function readBackupGaps(
  { store, clock }: Parts,
  kinds: readonly string[],
): Promise<Omit<StorageView, 'nodes'>> {
  const status = await findProgress(store, 'status');
  const isWorking = status?.failure === null && clock.wallMs() - status.checkedWallMs < STATUS_AGE_MS_MAX;
  return {
    backupTarget: status === undefined ? 'none' : isWorking ? 'working' : 'failing',
    backups: kinds.map((kind) =>
      decideGap(
        kind,
        status?.kinds.find((one) => one.kind === kind),
        isWorking,
      ),
    ),
  };
}

export function setUp(parts: Parts) {
  const { schedule, live, backupHost, hooks } = parts;
  const watch = new StorageWatch(parts);
  schedule({ name: 'storage-watch', topics: [], run: () => watch.run() });
  live.addAlarms(() => watch.alarms);
  const nodeIds = [backupHost.nodeId, ...backupHost.peerIds].toSorted();
  const files = hooks.flatMap(({ backedUpFiles }) => backedUpFiles?.() ?? []);
  const kinds = ['store', 'keys', 'recordings', ...files.map(({ kind }) => kind)];
  return { nodeIds, kinds };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/storage': route({
    summary:
      "Get each node's disk use by kind, its growth and forecast, and what has no backup off the nodes",
    access: STORAGE_VIEWERS,
    response: StorageView,
    handle: async ({ parts, nodeIds, kinds }) => ({
      nodes: await Promise.all(
        nodeIds.map(async (nodeId) => ({ nodeId, disk: await findDiskUse(parts, nodeId) })),
      ),
      ...(await readBackupGaps(parts, kinds)),
    }),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
