/**
 * Moves the segments of older recordings to S3. Manifests and key packets stay on the nodes. The nodes do not
 * coordinate: each one reads the whole object back, and uploads it if necessary, before it deletes its own copy.
 */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { idTimeMs } from '#cluster/base/ids.js';
import type { PartManifest } from '#cluster/contracts/recorder.js';
import type { Connector } from '#cluster/outbound/connector.js';
import {
  findSegments,
  rangeOf,
  rangesOf,
  segmentsName,
  type CallStore,
  type SegmentRange,
} from './call-store.js';
import type { ChangeLog } from './change-log.js';
import { archiveErrors } from './errors.js';
import { bytesOf } from './merge-parts.js';
import type { Progress } from './progress.js';
import { S3Bucket, type BucketSettings } from './s3-bucket.js';
import type { S3Config } from './s3-config.js';

export const S3_READER = 's3';
const VERIFY_SEGMENTS = 60;
const SAMPLE_PARTS = 3;
const SCAN_LINES = 5000;
const CHUNK_BYTES_MAX = 4 * 1024 * 1024;
/** The name of an object, and of a cursor, that exist once a panel has moved a file of closed records to the bucket. */
const HAS_CHUNKS = 'records/in-use';

interface ChunkId {
  readonly sha256: string;
  readonly chunk: number;
}

/** @throws RECORDING_BAD_PARAM */
function chunkName({ sha256, chunk }: ChunkId): string {
  if (!/^[0-9a-f]{64}$/.test(sha256))
    throw archiveErrors.RECORDING_BAD_PARAM({ field: 'sha256', expected: 'a SHA-256' });
  return `records/${sha256}/${String(chunk).padStart(6, '0')}`;
}

async function findIn(bucket: S3Bucket, range: SegmentRange): Promise<readonly Buffer[] | undefined> {
  if (range.bytes === 0) return [];
  return findSegments(range, await bucket.read(segmentsName(range), range.offset, range.bytes));
}

async function isIntact(
  manifest: PartManifest,
  find: (range: SegmentRange) => Promise<readonly Buffer[] | undefined>,
): Promise<boolean> {
  for (const range of rangesOf(manifest, VERIFY_SEGMENTS)) {
    if ((await find(range)) === undefined) return false;
  }
  return true;
}

export interface S3TierOptions {
  readonly nodeId: string;
  readonly s3Config: S3Config;
  readonly calls: CallStore;
  readonly changes: ChangeLog;
  readonly progress: Progress;
  readonly connector: Connector;
  readonly clock: Clock;
}

export class S3Tier {
  readonly #options: S3TierOptions;

  constructor(options: S3TierOptions) {
    this.#options = options;
  }

  /**
   * Returns undefined if a segment is missing or damaged.
   * @throws RECORDING_S3_FAILED
   */
  async findSegments(range: SegmentRange): Promise<readonly Buffer[] | undefined> {
    const { settings } = this.#options.s3Config.current;
    return settings === null ? undefined : findIn(this.#bucketOf(settings), range);
  }

  /**
   * Moves the next call in the change log if it is old enough.
   * @returns Whether there may be more to move.
   */
  async moveNext(): Promise<boolean> {
    const { s3Config, changes, progress, calls, clock } = this.#options;
    const { settings } = s3Config.current;
    const position = progress.position(S3_READER);
    if (settings === null || position >= changes.length) return false;
    for (const { callId } of await changes.read(position, 1)) {
      const ageMs = clock.wallMs() - idTimeMs(callId);
      // A call from a clock that was far ahead must not hold up all later ones.
      if (ageMs < settings.ageDays * DAY_MS && ageMs > -DAY_MS) return false;
      await calls.transfers.run(callId, () => this.#moveCall(settings, callId));
    }
    progress.setPosition(S3_READER, position + 1);
    return true;
  }

  /** Moves a call out of turn, if it is old enough. */
  async moveIfOld(callId: string): Promise<void> {
    const { s3Config, calls, clock } = this.#options;
    const { settings } = s3Config.current;
    if (settings === null || clock.wallMs() - idTimeMs(callId) < settings.ageDays * DAY_MS) return;
    await calls.transfers.run(callId, () => this.#moveCall(settings, callId));
  }

  /**
   * Returns whether the bucket has the last segment of a part.
   * @throws RECORDING_S3_FAILED
   */
  async has(manifest: PartManifest): Promise<boolean> {
    return (await this.findSegments(rangeOf(manifest, manifest.segments.length - 1, 1))) !== undefined;
  }

  /** Deletes the objects of those calls that have been erased. */
  async removeErased(callIds: readonly string[]): Promise<void> {
    const { s3Config, calls } = this.#options;
    const { settings } = s3Config.current;
    if (settings === null) return;
    for (const callId of callIds) {
      for (const partId of (await calls.find(callId))?.erased?.partIds ?? []) {
        // The lock puts the deletion after an upload that is under way.
        await calls.transfers.run(callId, () =>
          this.#bucketOf(settings).remove(segmentsName({ callId, partId })),
        );
      }
    }
  }

  /** Returns an empty buffer if there is no such object, or no bucket. */
  async readChunk(id: ChunkId): Promise<Buffer> {
    const { settings } = this.#options.s3Config.current;
    return settings === null
      ? Buffer.alloc(0)
      : this.#bucketOf(settings).read(chunkName(id), 0, CHUNK_BYTES_MAX);
  }

  async writeChunk(id: ChunkId, content: Buffer): Promise<void> {
    const { s3Config, progress } = this.#options;
    const { settings } = s3Config.current;
    if (settings === null) throw archiveErrors.RECORDING_S3_FAILED({ problem: 'no bucket is configured' });
    const bucket = this.#bucketOf(settings);
    await bucket.write(chunkName(id), content, content.length);
    if (id.chunk > 0) return;
    await bucket.write(HAS_CHUNKS, Buffer.from('1'), 1);
    progress.setCursor(HAS_CHUNKS, { logId: '', position: 1 });
  }

  async removeChunk(id: ChunkId): Promise<void> {
    const { settings } = this.#options.s3Config.current;
    if (settings !== null) await this.#bucketOf(settings).remove(chunkName(id));
  }

  /** Checks that the server answers and accepts the credentials, so that a fault shows before it matters. */
  async probe(): Promise<void> {
    const { settings } = this.#options.s3Config.current;
    if (settings !== null) await this.#testAccess(settings, 'probe');
  }

  /**
   * Checks that new settings work, and that they lead to the recordings that this node has already moved.
   * @throws RECORDING_S3_FAILED, RECORDING_S3_IN_USE
   */
  async test(settings: BucketSettings | null): Promise<void> {
    const current = this.#options.s3Config.current.settings;
    if (settings !== null) await this.#testAccess(settings, 'test');
    if (current === null || (settings?.endpoint === current.endpoint && settings.bucket === current.bucket))
      return;
    const hasChunks = this.#options.progress.cursor(HAS_CHUNKS).position > 0;
    if (
      hasChunks &&
      (settings === null || (await this.#bucketOf(settings).read(HAS_CHUNKS, 0, 1)).length === 0)
    )
      throw archiveErrors.RECORDING_S3_IN_USE({ bucket: current.bucket });
    for (const manifest of await this.#newestMoved()) {
      const last = rangeOf(manifest, manifest.segments.length - 1, 1);
      if (settings === null || (await findIn(this.#bucketOf(settings), last)) === undefined) {
        throw archiveErrors.RECORDING_S3_IN_USE({ bucket: current.bucket });
      }
    }
  }

  async #testAccess(settings: BucketSettings, purpose: string): Promise<void> {
    const bucket = this.#bucketOf(settings);
    const key = `tests/${purpose}-${this.#options.nodeId}`;
    const content = Buffer.from('Wardline tests its access to this bucket.');
    await bucket.write(key, content, content.length);
    const range = await bucket.read(key, 9, 5);
    await bucket.remove(key);
    if (!range.equals(content.subarray(9, 14))) {
      throw archiveErrors.RECORDING_S3_FAILED({ problem: 'a range request returned the wrong bytes' });
    }
  }

  /** Returns the last few parts that were moved, which an unfinished copy of the bucket is most likely to lack. */
  async #newestMoved(): Promise<readonly PartManifest[]> {
    const { changes, calls } = this.#options;
    const manifests: PartManifest[] = [];
    if (changes.totals.s3Parts === 0) return manifests;
    for (let end = changes.length; end > 0; end -= SCAN_LINES) {
      const start = Math.max(0, end - SCAN_LINES);
      const before = await changes.totalsBefore(start);
      const lines = await changes.read(start, end - start);
      const moves = lines.filter(({ s3Parts }, index) => s3Parts > (lines[index - 1] ?? before).s3Parts);
      for (const { callId } of moves.toReversed()) {
        const parts = (await calls.find(callId))?.parts ?? [];
        manifests.push(...parts.filter(({ isInS3 }) => isInS3).map(({ manifest }) => manifest));
        if (manifests.length >= SAMPLE_PARTS) return manifests;
      }
    }
    return manifests;
  }

  async #moveCall(settings: BucketSettings, callId: string): Promise<void> {
    const { calls, s3Config } = this.#options;
    for (const { manifest, isInS3 } of (await calls.find(callId))?.parts ?? []) {
      if (!isInS3) {
        if (manifest.segments.length === 0 || !(await this.#upload(this.#bucketOf(settings), manifest)))
          continue;
        await calls.update(callId, (record) => {
          if (s3Config.current.settings !== settings) {
            throw archiveErrors.RECORDING_S3_FAILED({ problem: 'the settings changed during an upload' });
          }
          const parts = record.parts.map((part) => {
            if (part.manifest.partId !== manifest.partId) return part;
            if (part.manifest.segments.length === manifest.segments.length) return { ...part, isInS3: true };
            throw archiveErrors.RECORDING_S3_FAILED({ problem: 'the part grew during its upload' });
          });
          return { ...record, parts };
        });
      }
      await calls.removeSegments(manifest);
    }
  }

  /** @returns False if the local copy is damaged. Its repair adds the call to the change log again. */
  async #upload(bucket: S3Bucket, manifest: PartManifest): Promise<boolean> {
    const { calls } = this.#options;
    if (await isIntact(manifest, (range) => findIn(bucket, range))) return true;
    if (!(await isIntact(manifest, (range) => calls.findLocalSegments(range)))) {
      calls.reportDamage(manifest.callId, 'a segment does not match its hash');
      return false;
    }
    await bucket.write(segmentsName(manifest), calls.segmentsPath(manifest), bytesOf(manifest.segments));
    if (await isIntact(manifest, (range) => findIn(bucket, range))) return true;
    throw archiveErrors.RECORDING_S3_FAILED({
      problem: 'an uploaded object was read back with other content',
    });
  }

  #bucketOf(settings: BucketSettings): S3Bucket {
    return new S3Bucket(settings, this.#options.connector);
  }
}
