/** Wires the archive together and starts its background loops. See docs/developer/recording.md. */
import { setMaxListeners } from 'node:events';
import type { Clock } from '#cluster/base/clock.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import type { Log } from '#cluster/base/log.js';
import { implement } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import type { InvalidParam } from '#cluster/base/params.js';
import { REPLICATION_CONTRACT, S3_BACKUP_CONTRACT } from '#cluster/contracts/recorder-replication.js';
import { ARCHIVE_CONTRACT, type PartManifest, type RecorderStatus } from '#cluster/contracts/recorder.js';
import { JobRunner } from '#cluster/jobs/job.js';
import type { Connector } from '#cluster/outbound/connector.js';
import type { Credentials, ServiceName } from '#cluster/pki/credentials.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { ArchivePort } from './archive-port.js';
import { readArchiveStatus, type StatusSources } from './archive-status.js';
import { CallStore } from './call-store.js';
import { ChangeLog } from './change-log.js';
import { CallCopier, type Peer } from './copy-call.js';
import { DailyUsage, DiskSpace, type DiskSize } from './disk-space.js';
import { archiveErrors } from './errors.js';
import { ensureFolder } from './files.js';
import { KeyedMutex } from './keyed-mutex.js';
import { OpenParts } from './open-parts.js';
import { panelHandlers } from './panel-handlers.js';
import { PartReader } from './part-reader.js';
import { PartWriters } from './part-writers.js';
import { Progress } from './progress.js';
import { forgetCopies, indexCalls } from './recording-index.js';
import { Repair } from './repair.js';
import { Puller, Supplier } from './replication.js';
import { S3Config } from './s3-config.js';
import { S3Tier } from './s3-tier.js';

const POLL_MS = 1000;
const SAVE_MS = 5000;
/** A power cut of every node loses this much more of each open part (docs/developer/recording.md). */
const SYNC_MS = 10_000;
const RETRY_MS = 30_000;
const S3_PROBE_MS = 60_000;
const BATCH_CALLS = 100;

export interface ArchiveOptions {
  readonly folder: string;
  readonly nodeId: string;
  /** The other full nodes, nearest first. */
  readonly peers: readonly Peer[];
  readonly store: StorePort;
  /** Undefined if the cluster certificate cannot be read. Parts are then stored, but not signed or copied. */
  readonly credentials: Credentials | undefined;
  readonly timeZone: string;
  readonly measureDisk: () => Promise<DiskSize>;
  /** What the capture side adds to the `status` method. */
  readonly captureStatus: () => Pick<
    RecorderStatus,
    'activeCalls' | 'cryptoProfile' | 'compression' | 'alarms'
  >;
  readonly connector: Connector;
  readonly clock: Clock;
  readonly log: Log;
}

export interface Archive {
  readonly port: ArchivePort;
  /** Returns the parts of a call that are on this node, open or closed. */
  readonly readManifests: (callId: string) => Promise<readonly PartManifest[]>;
  /** Returns the methods for a panel, for another recorder of the site or for this node's host service, or else none. */
  methodsFor(peer: ServiceName): RpcMethods;
  /** Writes what is buffered, closes the parts that are still open as `interrupted`, and ends the loops. */
  stop(): Promise<void>;
}

export function invalidParam({ field, expected }: InvalidParam): Error {
  return archiveErrors.RECORDING_BAD_PARAM({ field, expected });
}

/** Waits for the local disk, but never for the store, a peer or S3. */
export async function startArchive(options: ArchiveOptions): Promise<Archive> {
  const { folder, nodeId, peers, store, credentials, connector, clock, log } = options;
  await ensureFolder(folder);
  const stopping = new AbortController();
  const { signal } = stopping;
  // Each loop and each sleeping step listens to it.
  setMaxListeners(0, signal);
  const sleep = (delayMs: number): Promise<void> => clock.sleep(delayMs, signal);
  /** Keyed by interval. The loops of one interval share a timer, so that an idle recorder seldom wakes up. */
  const runners = new Map<number, readonly JobRunner[]>();
  /** @param step Resolves to true if there is more to do at once. */
  const repeat = (name: string, intervalMs: number, step: () => Promise<unknown>): JobRunner => {
    const run = async (): Promise<void> => {
      if ((await step()) === true) void runner.run();
    };
    const runner = new JobRunner({ clock, log }, { name, run, pauseMs: Infinity });
    runners.set(intervalMs, [...(runners.get(intervalMs) ?? []), runner]);
    return runner;
  };
  const disk = new DiskSpace(options.measureDisk);
  await disk.refresh();
  const changes = await ChangeLog.open(`${folder}/changes.log`);
  const progress = await Progress.open(`${folder}/progress.json`, changes);
  const s3Config = await S3Config.open(`${folder}/s3.json`, clock);
  const calls = new CallStore({ folder, changes, progress, clock, log });
  const openParts = await OpenParts.open({ folder: `${folder}/open`, nodeId, calls, credentials, log });
  const writers = new PartWriters({ nodeId, openParts, disk, clock, log });
  const s3 = new S3Tier({ nodeId, s3Config, calls, changes, progress, connector, clock });
  const reader = new PartReader({ calls, openParts, s3 });
  const getCa = (): string => credentials?.ca ?? '';
  const copier = new CallCopier({ calls, disk, getCa });
  const repair = new Repair({ calls, changes, progress, reader, copier, peers, sleep, clock, log });
  const replication = {
    nodeId,
    calls,
    changes,
    progress,
    openParts,
    reader,
    copier,
    disk,
    s3Config,
    sleep,
    clock,
  };
  // A write that read a record before its erasure or key change must not reach the store after the write for that change.
  const indexing = new KeyedMutex();
  const index = (callIds: readonly string[]): Promise<void> =>
    indexing.runAll(callIds, () => indexCalls({ store, calls, nodeId }, callIds));
  const indexFromLog = async (callIds: readonly string[]): Promise<void> => {
    if (progress.position('index') === 0) await forgetCopies(store, nodeId);
    await index(callIds);
  };

  // No other loop closes the parts that this node recorded before a crash, or those of a node that has left the site.
  const closeAbandoned = async (): Promise<void> => {
    const nodeIds = [nodeId, ...peers.map((peer) => peer.nodeId)];
    const parts = openParts.all().filter((part) => part.isAbandoned || !nodeIds.includes(part.header.nodeId));
    await Promise.all(parts.map((part) => openParts.close(part, { endReason: 'interrupted' })));
  };
  const peerMethods = new Map<string, RpcMethods>();
  const replicateWith = (peer: Peer) => {
    const puller = new Puller(replication, peer);
    const supplier = new Supplier(replication, peer);
    const ended = repeat(`finish copies from ${peer.nodeId}`, RETRY_MS, () => puller.finishCopies());
    const open = repeat(`copy open parts from ${peer.nodeId}`, POLL_MS, () =>
      puller.pullOpenParts().finally(() => void ended.run()),
    );
    const job = repeat(`copy from ${peer.nodeId}`, POLL_MS, () => puller.pullChanges());
    repeat(`wake ${peer.nodeId}`, POLL_MS, () => supplier.announce());
    const served = supplier.handlers(() => {
      puller.wake();
      void open.run();
    });
    peerMethods.set(peer.nodeId, implement(REPLICATION_CONTRACT, served, invalidParam));
    return [peer.nodeId, { job, puller }] as const;
  };
  repeat('close interrupted parts', RETRY_MS, closeAbandoned);
  repeat('measure the disk', POLL_MS, () => disk.refresh());
  repeat('retry writes', POLL_MS, () => writers.retry());
  repeat('sync open parts', SYNC_MS, () => openParts.syncOwn());
  repeat('save progress', SAVE_MS, () => progress.save());
  repeat('repair', RETRY_MS, () => repair.repairAll());
  repeat('scrub', RETRY_MS, () => repair.scrubNext().then(() => true));
  const sources: StatusSources = {
    changes,
    progress,
    disk,
    usage: new DailyUsage(changes, options.timeZone),
    writers,
    repair,
    s3Config,
    jobs: {
      index: repeat('index', POLL_MS, () => progress.consume('index', BATCH_CALLS, indexFromLog)),
      s3: [
        repeat('move to S3', RETRY_MS, () => s3.moveNext()),
        repeat('erase in S3', RETRY_MS, () =>
          progress.consume('s3Erase', BATCH_CALLS, (callIds) => s3.removeErased(callIds)),
        ),
        repeat('probe S3', S3_PROBE_MS, () => s3.probe()),
      ],
      peers: new Map(peers.map(replicateWith)),
    },
    clock,
  };
  for (const [intervalMs, group] of runners) {
    every(intervalMs, { clock, signal, startsNow: true }, () => {
      for (const runner of group) if (!runner.isBusy) void runner.run();
    });
  }
  const status = async (): Promise<RecorderStatus> => {
    const capture = options.captureStatus();
    const archive = await readArchiveStatus(sources);
    return { ...archive, ...capture, nodeId, alarms: [...capture.alarms, ...archive.alarms] };
  };

  const handlers = panelHandlers({
    calls,
    changes,
    disk,
    getCa,
    reader,
    repair,
    s3,
    s3Config,
    index,
    status,
    clock,
    log,
  });
  const panelMethods = implement(ARCHIVE_CONTRACT, handlers, invalidParam);
  const hostMethods = implement(S3_BACKUP_CONTRACT, s3Config.backupHandlers, invalidParam);
  return {
    port: writers,
    readManifests: async (callId) => (await reader.parts(callId)).map(({ manifest }) => manifest),
    methodsFor: ({ service, hostId }) => {
      if (service === 'admin' && (hostId === nodeId || peerMethods.has(hostId))) return panelMethods;
      if (service === 'host' && hostId === nodeId) return hostMethods;
      return (service === 'recorder' ? peerMethods.get(hostId) : undefined) ?? {};
    },
    stop: async () => {
      await writers.stop();
      stopping.abort();
      await Promise.all([...runners.values()].flat().map((runner) => runner.stop()));
      await openParts.stop();
      await progress.save().catch((error: unknown) => {
        log.warn({ err: error }, 'cannot save the progress of the archive; some work will be repeated');
      });
    },
  };
}
