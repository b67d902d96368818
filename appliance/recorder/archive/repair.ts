/** Finds damaged recordings by reading all of them slowly, and repairs them from the other nodes. */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { ClosedPart } from '#cluster/contracts/recorder-replication.js';
import { rangeOf, rangesOf, type CallStore, type SegmentRange } from './call-store.js';
import type { ChangeLog } from './change-log.js';
import type { CallCopier, Peer } from './copy-call.js';
import type { PartReader } from './part-reader.js';
import type { Progress } from './progress.js';

const SCRUB_READER = 'scrub';
/** Reads 3 TB in about 18 days. */
const SCRUB_BYTES_PER_MS = 2000;
const SCRUB_PAUSE_MS = 50;
const VERIFY_SEGMENTS = 30;

/** For a part in S3, the scrub reads only the last segment, which shows that the object exists and is whole. */
function scrubRangesOf({ manifest, isInS3 }: ClosedPart): readonly SegmentRange[] {
  return isInS3 ? [rangeOf(manifest, manifest.segments.length - 1, 1)] : rangesOf(manifest, VERIFY_SEGMENTS);
}

export interface RepairOptions {
  readonly calls: CallStore;
  readonly changes: ChangeLog;
  readonly progress: Progress;
  readonly reader: PartReader;
  readonly copier: CallCopier;
  readonly peers: readonly Peer[];
  /** Rejects when the archive stops, which ends the current step. */
  readonly sleep: (delayMs: number) => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

export class Repair {
  readonly #options: RepairOptions;
  #lastRepair: { readonly callId: string; readonly atMs: number } | undefined;

  constructor(options: RepairOptions) {
    this.#options = options;
  }

  /** The call that was repaired last, if that was within 24 hours. */
  get repairedCallId(): string | undefined {
    const isRecent = this.#options.clock.monotonicMs() - (this.#lastRepair?.atMs ?? 0) < DAY_MS;
    return isRecent ? this.#lastRepair?.callId : undefined;
  }

  /** Verifies the next call in the change log. After the last one, it rests for a day and starts again. */
  async scrubNext(): Promise<void> {
    const { progress, changes, sleep } = this.#options;
    const position = progress.position(SCRUB_READER);
    if (position >= changes.length) {
      progress.setPosition(SCRUB_READER, 0);
      await sleep(DAY_MS);
      return;
    }
    const [change] = await changes.read(position, 1);
    // A call has several lines in the log. Only those that added a part count.
    if (change !== undefined && change.parts > (await changes.totalsBefore(position)).parts) {
      await this.#scrub(change.callId).catch((error: unknown) => {
        // Damage has been queued for repair, and a failing S3 server has its own alarm.
        if (!isOperatingError(error)) throw error;
      });
      await sleep(SCRUB_PAUSE_MS);
    }
    progress.setPosition(SCRUB_READER, position + 1);
  }

  async repairAll(): Promise<void> {
    const { progress, sleep } = this.#options;
    for (const callId of [...progress.damagedCallIds]) {
      await this.repair(callId);
      await sleep(SCRUB_PAUSE_MS);
    }
  }

  /** Tries each peer in turn. Never rejects: a call that cannot be repaired stays in the queue and in the alarm. */
  async repair(callId: string): Promise<void> {
    const { peers, progress, changes, copier, clock, log } = this.#options;
    // The last attempt needs no peer. It succeeds if an administrator has restored the files.
    for (const peer of [...peers, undefined]) {
      try {
        if (peer !== undefined) await copier.copy(peer, callId);
        await this.#restoreSegments(callId, peer);
        // The readers of the change log have skipped the call while it was damaged.
        await changes.append(callId, clock.wallMs(), { parts: 0, bytes: 0, localBytes: 0, s3Parts: 0 });
      } catch (error) {
        log.debug({ callId, peer: peer?.nodeId, err: error }, 'repair attempt failed');
        continue;
      }
      progress.damagedCallIds.delete(callId);
      this.#lastRepair = { callId, atMs: clock.monotonicMs() };
      log.warn({ callId, peer: peer?.nodeId }, 'damaged recording has been repaired');
      return;
    }
  }

  async #readParts(callId: string): Promise<readonly ClosedPart[]> {
    const { calls } = this.#options;
    const { parts, erased } = await calls.read(callId);
    if (parts.length === 0 && erased === undefined) throw calls.reportDamage(callId, 'its record is missing');
    return parts;
  }

  async #scrub(callId: string): Promise<void> {
    const { reader, sleep } = this.#options;
    for (const range of (await this.#readParts(callId)).flatMap(scrubRangesOf)) {
      await reader.read(range);
      await sleep(range.bytes / SCRUB_BYTES_PER_MS);
    }
  }

  /** @throws An error unless every segment of the call is intact afterwards. */
  #restoreSegments(callId: string, peer: Peer | undefined): Promise<void> {
    const { calls, reader, copier } = this.#options;
    return calls.transfers.run(callId, async () => {
      for (const { manifest } of await this.#readParts(callId)) {
        try {
          for (const range of rangesOf(manifest, VERIFY_SEGMENTS)) await reader.read(range);
        } catch (error) {
          if (peer === undefined || !isOperatingError(error, 'RECORDING_CORRUPT')) throw error;
          await copier.fetchSegments(peer, manifest);
          // A part that was damaged in S3 is local again, and will be uploaded again.
          await calls.update(callId, (record) => ({
            ...record,
            parts: record.parts.map((part) =>
              part.manifest.partId === manifest.partId ? { ...part, isInS3: false } : part,
            ),
          }));
        }
      }
    });
  }
}
