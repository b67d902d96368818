/**
 * The recordings on this node's disk. The time in a call's ID gives its folder, so a lookup needs no index:
 *
 *     calls/2026/12/26/<call ID>.json             the call record on one line, and its SHA-256 on the next
 *     calls/2026/12/26/<call ID>.<part ID>.rec    the SEIPD packets of a part, back to back
 */
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { ifMissing, replaceFile } from '#cluster/base/durable-file.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { idTimeMs } from '#cluster/base/ids.js';
import type { Log } from '#cluster/base/log.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { CallRecord, ClosedPart } from '#cluster/contracts/recorder-replication.js';
import type { PartManifest, SegmentEntry } from '#cluster/contracts/recorder.js';
import { matchesEntry } from '#cluster/recording/manifest.js';
import type { ChangeLog, Totals } from './change-log.js';
import { archiveErrors } from './errors.js';
import { ensureFolder, readAt } from './files.js';
import { bytesOf } from './merge-parts.js';
import type { Progress } from './progress.js';
import { KeyedMutex } from './keyed-mutex.js';

export type PartIds = Pick<PartManifest, 'callId' | 'partId'>;

/** Consecutive segments of a part, and where they are in its file. */
export interface SegmentRange extends PartIds {
  readonly entries: readonly SegmentEntry[];
  readonly offset: number;
  readonly bytes: number;
}

export function rangeOf(manifest: PartManifest, fromIndex: number, count: number): SegmentRange {
  const { callId, partId, segments } = manifest;
  const entries = segments.slice(fromIndex, fromIndex + count);
  return { callId, partId, entries, offset: bytesOf(segments.slice(0, fromIndex)), bytes: bytesOf(entries) };
}

/** Divides a whole part into ranges of `count` segments. */
export function rangesOf(manifest: PartManifest, count: number): readonly SegmentRange[] {
  const length = Math.ceil(manifest.segments.length / count);
  return Array.from({ length }, (_, index) => rangeOf(manifest, index * count, count));
}

/** Splits the bytes of a range into segments. Returns undefined if any of them does not match its hash. */
export function findSegments({ entries }: SegmentRange, data: Buffer): readonly Buffer[] | undefined {
  const segments: Buffer[] = [];
  let offset = 0;
  for (const entry of entries) {
    const segment = data.subarray(offset, offset + entry.bytes);
    if (!matchesEntry(entry, segment)) return undefined;
    segments.push(segment);
    offset += entry.bytes;
  }
  return segments;
}

export function findPart({ parts }: CallRecord, partId: string): ClosedPart | undefined {
  return parts.find(({ manifest }) => manifest.partId === partId);
}

/** @throws RECORDING_BAD_PARAM, which keeps any other text out of a path. */
function parseIdTimeMs(field: string, id: string): number {
  try {
    return idTimeMs(id);
  } catch {
    throw archiveErrors.RECORDING_BAD_PARAM({ field, expected: 'a Wardline ID of 29 characters' });
  }
}

function callName(callId: string): string {
  const [day = ''] = new Date(parseIdTimeMs('callId', callId)).toISOString().split('T');
  return `calls/${day.replaceAll('-', '/')}/${callId}`;
}

/**
 * Returns the path of a part's segments within the archive folder, which is also their key in S3.
 * @throws RECORDING_BAD_PARAM
 */
export function segmentsName({ callId, partId }: PartIds): string {
  parseIdTimeMs('partId', partId);
  return `${callName(callId)}.${partId}.rec`;
}

function deltaOf(before: CallRecord, after: CallRecord): Totals {
  const growth = (measure: (part: ClosedPart) => number): number =>
    after.parts.reduce((sum, part) => sum + measure(part), 0) -
    before.parts.reduce((sum, part) => sum + measure(part), 0);
  return {
    parts: Math.max(0, after.parts.length - before.parts.length),
    bytes: Math.max(
      0,
      growth(({ manifest }) => bytesOf(manifest.segments)),
    ),
    localBytes: growth(({ manifest, isInS3 }) => (isInS3 ? 0 : bytesOf(manifest.segments))),
    s3Parts: growth(({ isInS3 }) => Number(isInS3)),
  };
}

/** A bad sector is damage that another copy can repair. */
function ifUnreadable(error: unknown): Buffer {
  if ((error as NodeJS.ErrnoException).code === 'EIO') return Buffer.alloc(0);
  throw error;
}

export interface CallStoreOptions {
  readonly folder: string;
  readonly changes: ChangeLog;
  readonly progress: Progress;
  readonly clock: Clock;
  readonly log: Log;
}

export class CallStore {
  /** Held for a call while its segments cross the network. Closing a part and reading never wait for it. */
  readonly transfers = new KeyedMutex();
  readonly #records = new KeyedMutex();
  readonly #options: CallStoreOptions;

  constructor(options: CallStoreOptions) {
    this.#options = options;
  }

  segmentsPath(ids: PartIds): string {
    return `${this.#options.folder}/${segmentsName(ids)}`;
  }

  /** Returns undefined if a segment is missing or damaged. */
  async findLocalSegments(range: SegmentRange): Promise<readonly Buffer[] | undefined> {
    const data = await readAt(this.segmentsPath(range), range.offset, range.bytes).catch(ifUnreadable);
    return findSegments(range, data);
  }

  removeSegments(ids: PartIds): Promise<void> {
    return rm(this.segmentsPath(ids), { force: true });
  }

  /** Queues a call for repair, and returns the error to throw. */
  reportDamage(callId: string, problem: string): Error {
    const { progress, log } = this.#options;
    if (!progress.damagedCallIds.has(callId)) log.error({ callId, problem }, 'recording is damaged');
    progress.damagedCallIds.add(callId);
    return archiveErrors.RECORDING_CORRUPT({ callId, problem });
  }

  /**
   * Returns a record without parts for an unknown call.
   * @throws RECORDING_BAD_PARAM, RECORDING_CORRUPT
   */
  read(callId: string): Promise<CallRecord> {
    return this.#records.run(callId, () => this.#read(callId));
  }

  /** Returns undefined if the record is damaged. Its repair adds the call to the change log again. */
  find(callId: string): Promise<CallRecord | undefined> {
    return this.read(callId).catch((error: unknown) => {
      if (isOperatingError(error, 'RECORDING_CORRUPT')) return undefined;
      throw error;
    });
  }

  /**
   * Changes a record and adds the call to the change log, unless the record stays the same.
   * @returns The new record.
   */
  update(
    callId: string,
    change: (record: CallRecord) => CallRecord | Promise<CallRecord>,
  ): Promise<CallRecord> {
    const { changes, clock } = this.#options;
    return this.#records.run(callId, async () => {
      const before = await this.#read(callId);
      const after = await change(before);
      const json = JSON.stringify(after);
      if (json === JSON.stringify(before)) return before;
      const path = this.#recordPath(callId);
      await ensureFolder(dirname(path));
      // The log is written first, so that a crash cannot hide a change from its readers. They wait for the lock.
      await replaceFile(path, `${json}\n${sha256Of(json)}\n`, {
        beforeCommit: () => changes.append(callId, clock.wallMs(), deltaOf(before, after)),
      });
      return after;
    });
  }

  /** Moves a damaged record out of the way of its replacement. It is kept, because its key packets may be intact. */
  setAsideIfDamaged(callId: string): Promise<void> {
    return this.#records.run(callId, async () => {
      const path = this.#recordPath(callId);
      await this.#read(callId).catch(async (error: unknown) => {
        if (!isOperatingError(error, 'RECORDING_CORRUPT')) throw error;
        await writeFile(`${path}.damaged`, await readFile(path).catch(ifUnreadable), { mode: 0o600 });
        await rm(path);
      });
    });
  }

  /**
   * Deletes the segments and key packets of a call, and records the erasure.
   * @param otherPartIds Parts that the record may not list, such as those that only another node had.
   * @returns The IDs of all erased parts.
   */
  async erase(callId: string, otherPartIds: readonly string[]): Promise<readonly string[]> {
    await this.setAsideIfDamaged(callId);
    const { erased } = await this.update(callId, async (record) => {
      const ownPartIds = record.parts.map(({ manifest }) => manifest.partId);
      const partIds = [...new Set([...(record.erased?.partIds ?? []), ...ownPartIds, ...otherPartIds])];
      for (const partId of partIds) await this.removeSegments({ callId, partId });
      await rm(`${this.#recordPath(callId)}.damaged`, { force: true });
      return {
        parts: [],
        erased: { wallMs: record.erased?.wallMs ?? this.#options.clock.wallMs(), partIds },
      };
    });
    this.#options.progress.damagedCallIds.delete(callId);
    return erased?.partIds ?? [];
  }

  #recordPath(callId: string): string {
    return `${this.#options.folder}/${callName(callId)}.json`;
  }

  async #read(callId: string): Promise<CallRecord> {
    const content = await readFile(this.#recordPath(callId)).catch(ifUnreadable).catch(ifMissing);
    if (content === undefined) return { parts: [] };
    const [json = '', sha256] = content.toString().split('\n');
    if (sha256Of(json) !== sha256) throw this.reportDamage(callId, 'its record does not match its checksum');
    return JSON.parse(json) as CallRecord;
  }
}
