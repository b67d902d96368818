/** Reports the archive's usage, backlogs and alarms. */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { ArchiveAlarmCode, RecorderStatus, ServiceAlarm } from '#cluster/contracts/recorder.js';
import { JobRunner } from '#cluster/jobs/job.js';
import type { ChangeLog } from './change-log.js';
import { predictFullWallMs, type DailyUsage, type DiskSpace } from './disk-space.js';
import type { PartWriters } from './part-writers.js';
import type { Progress } from './progress.js';
import type { Repair } from './repair.js';
import { confirmedBy, type Puller } from './replication.js';
import type { S3Config } from './s3-config.js';
import { S3_READER } from './s3-tier.js';

const FAILING_ALARM_MS = 60_000;
const INDEX_ALARM_MS = 5 * 60_000;
const BEHIND_ALARM_MS = 15 * 60_000;
const LOW_SHARE = 0.1;
const LOW_DAYS = 30;

type Backlog = RecorderStatus['backlog'][number];

export interface StatusSources {
  readonly changes: ChangeLog;
  readonly progress: Progress;
  readonly disk: DiskSpace;
  readonly usage: DailyUsage;
  readonly writers: PartWriters;
  readonly repair: Repair;
  readonly s3Config: S3Config;
  readonly jobs: {
    readonly index: JobRunner;
    readonly s3: readonly JobRunner[];
    /** Keyed by node ID. */
    readonly peers: ReadonlyMap<string, { readonly job: JobRunner; readonly puller: Puller }>;
  };
  readonly clock: Clock;
}

/** Sums up the changes from a reader's position to `dueWallMs`. */
async function readBacklog(
  { changes, progress }: StatusSources,
  target: string,
  reader: string,
  dueWallMs: number,
): Promise<Backlog> {
  const from = progress.position(reader);
  const to = target === 's3' ? await changes.positionOf((wallMs) => wallMs > dueWallMs) : changes.length;
  const [oldest] = await changes.read(from, Math.min(1, to - from));
  if (oldest === undefined) return { target, parts: 0, bytes: 0, oldestAgeMs: 0 };
  const [before, after] = [await changes.totalsBefore(from), await changes.totalsBefore(to)];
  return {
    target,
    parts: after.parts - before.parts,
    bytes: after.bytes - before.bytes,
    oldestAgeMs: Math.max(0, dueWallMs - oldest.wallMs),
  };
}

function findDiskLow({ disk, clock }: StatusSources, usage: RecorderStatus['disk']): string | undefined {
  const { freeBytes, fullWallMs, daily } = usage;
  const daysLeft = Math.floor(((fullWallMs ?? Infinity) - clock.wallMs()) / DAY_MS);
  // A forecast from less than one whole day is too uncertain for an alarm.
  const isSoonFull = daysLeft < LOW_DAYS && daily.length > 2;
  if (freeBytes === 0 || (freeBytes >= disk.totalBytes * LOW_SHARE && !isSoonFull)) return undefined;
  const left = `${(freeBytes / 2 ** 30).toFixed(1)} GiB left for recordings`;
  return isSoonFull ? `${left}, enough for ${String(daysLeft)} days` : left;
}

function findPeerProblems(
  { jobs }: StatusSources,
  backlog: readonly Backlog[],
): { readonly unreachable: string; readonly behind: string } {
  const unreachable: string[] = [];
  const behind: string[] = [];
  for (const { target, parts, oldestAgeMs } of backlog) {
    const peer = jobs.peers.get(target);
    // An idle peer is seldom asked, so its outage counts from its last answer.
    const problem = peer?.job.findFailure(peer.puller.silenceMs >= FAILING_ALARM_MS ? 0 : FAILING_ALARM_MS);
    if (problem !== undefined) unreachable.push(`node ${target}: ${problem}`);
    if (target === 's3' || oldestAgeMs < BEHIND_ALARM_MS) continue;
    const minutes = Math.floor(oldestAgeMs / 60_000);
    behind.push(`node ${target} is ${String(minutes)} minutes and ${String(parts)} parts behind`);
  }
  return { unreachable: unreachable.join('; '), behind: behind.join('; ') };
}

export async function readArchiveStatus(
  sources: StatusSources,
): Promise<Pick<RecorderStatus, 'disk' | 'backlog' | 'alarms'>> {
  const { changes, progress, writers, repair, jobs } = sources;
  const nowWallMs = sources.clock.wallMs();
  const ageDays = sources.s3Config.current.settings?.ageDays;
  const s3Problem = jobs.s3
    .map((job) => job.findFailure(FAILING_ALARM_MS))
    .find((problem) => problem !== undefined);

  const backlog = await Promise.all([
    ...[...jobs.peers.keys()].map((nodeId) => readBacklog(sources, nodeId, confirmedBy(nodeId), nowWallMs)),
    ...(ageDays === undefined ? [] : [readBacklog(sources, 's3', S3_READER, nowWallMs - ageDays * DAY_MS)]),
  ]);
  const usage = {
    usedBytes: changes.totals.localBytes,
    freeBytes: sources.disk.freeBytes,
    daily: await sources.usage.read(nowWallMs),
  };
  const fullWallMs = predictFullWallMs(usage, s3Problem === undefined ? ageDays : undefined, nowWallMs);
  const disk = { ...usage, fullWallMs };

  const { unreachable, behind } = findPeerProblems(sources, backlog);
  const [damagedCallId] = progress.damagedCallIds;
  const details: Record<ArchiveAlarmCode, string | false | undefined> = {
    recordingDiskFull: writers.problem ?? (disk.freeBytes === 0 && 'only the reserve of the disk is left'),
    recordingDiskLow: findDiskLow(sources, disk),
    recordingAudioLost:
      writers.lostAudioMs > 0 && `${String(Math.ceil(writers.lostAudioMs / 1000))} s of audio`,
    recordingPeerUnreachable: unreachable,
    recordingReplicationBehind: behind,
    recordingCorrupt:
      damagedCallId && `call ${damagedCallId} (${String(progress.damagedCallIds.size)} in total)`,
    recordingRepaired: repair.repairedCallId && `call ${repair.repairedCallId}`,
    recordingS3Failing: s3Problem,
    recordingIndexBehind: jobs.index.findFailure(INDEX_ALARM_MS),
  };
  const alarms = Object.entries(details).flatMap(([code, detail]): ServiceAlarm<ArchiveAlarmCode>[] =>
    typeof detail === 'string' && detail !== '' ? [{ code: code as ArchiveAlarmCode, detail }] : [],
  );
  return { disk, backlog, alarms };
}
