/**
 * The parts that are still growing: those that this node records, and its copies of those that other nodes record. Each
 * has a journal `open/<part ID>.jsonl`, with the header and key packets on the first line and one line per segment.
 * These journals are all that start-up has to read.
 */
import { readdir, readFile, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ifMissing, syncPath } from '#cluster/base/durable-file.js';
import { findJson } from '#cluster/base/json.js';
import type { Log } from '#cluster/base/log.js';
import type { PartHeader } from '#cluster/contracts/recorder-replication.js';
import type { PartManifest, SegmentEntry } from '#cluster/contracts/recorder.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { signManifest } from '#cluster/recording/manifest.js';
import { findPart, rangeOf, type CallStore } from './call-store.js';
import { ensureFolder, GrowingFile, writeAt } from './files.js';
import { Lanes } from './keyed-mutex.js';
import { bytesOf, mergeKeyPackets, mergePart } from './merge-parts.js';

/** Half of Node's file threads, so that the segments of live calls never queue behind a backlog of ended ones. */
const CLOSING_MAX = 2;
/** The most segments at the end of this node's own part that may not be on its disk yet. Recovery verifies that many. */
const UNSYNCED_MAX = 8;

export interface OpenPart {
  readonly header: PartHeader;
  /** Only segments that have been written. */
  readonly segments: SegmentEntry[];
  /** True for a part that this node was recording before it restarted. */
  readonly isAbandoned: boolean;
  journalBytes: number;
  /** How many of `segments` are known to be on this node's disk. */
  syncedCount: number;
  /** The most segments that another node has confirmed. Undefined until one has started a copy. */
  copiedCount?: number;
  files?: { readonly segments: GrowingFile; readonly journal: GrowingFile };
  /** The last of `segments` while this node records the part. It is all that a peer normally asks for. */
  newest?: Uint8Array | undefined;
}

export type Ending = Pick<PartManifest, 'endReason' | 'lostTail'>;

export function manifestOf({ header, segments }: OpenPart): PartManifest {
  const { partId, callId, nodeId, generation, retentionClass, isMirrored, isTranscript, mailbox } = header;
  const manifest = {
    partId,
    callId,
    nodeId,
    generation,
    retentionClass,
    ...(mailbox === undefined ? {} : { mailbox }),
    ...(isTranscript === undefined ? {} : { isTranscript }),
    segments: [...segments],
  };
  return isMirrored === undefined ? manifest : { ...manifest, isMirrored };
}

function linesOf(values: readonly object[]): Buffer {
  return Buffer.from(values.map((value) => `${JSON.stringify(value)}\n`).join(''));
}

/**
 * Returns whether the next segments of this node's own part may wait for a later sync, because another node is copying
 * the part. A confirmation comes with the request after the copy, so it may be one segment behind.
 */
function maySyncLater(
  { segments: { length }, syncedCount, copiedCount }: OpenPart,
  addedCount: number,
): boolean {
  return (
    copiedCount !== undefined &&
    copiedCount >= length - 1 &&
    length + addedCount - syncedCount <= UNSYNCED_MAX
  );
}

async function sync(part: OpenPart): Promise<void> {
  const count = part.segments.length;
  if (part.files === undefined || part.syncedCount >= count) return;
  await part.files.segments.sync();
  await part.files.journal.sync();
  part.syncedCount = Math.max(part.syncedCount, count);
}

async function release(part: OpenPart): Promise<void> {
  part.newest = undefined;
  await Promise.all([part.files?.segments.close(), part.files?.journal.close()]);
}

export interface OpenPartsOptions {
  readonly folder: string;
  readonly nodeId: string;
  readonly calls: CallStore;
  readonly credentials: Credentials | undefined;
  readonly log: Log;
}

export class OpenParts {
  readonly #options: OpenPartsOptions;
  readonly #parts = new Map<string, OpenPart>();
  readonly #closing = new Lanes(CLOSING_MAX);

  private constructor(options: OpenPartsOptions) {
    this.#options = options;
  }

  /** Recovers each journal up to its last whole segment. */
  static async open(options: OpenPartsOptions): Promise<OpenParts> {
    const parts = new OpenParts(options);
    await ensureFolder(options.folder);
    const names = await readdir(options.folder);
    const recover = (name: string): Promise<void> =>
      parts.#recover(`${options.folder}/${name}`).catch((error: unknown) => {
        options.log.error({ err: error, journal: name }, 'cannot recover an open part; keeping its journal');
      });
    await Promise.all(names.map(recover));
    return parts;
  }

  all(): readonly OpenPart[] {
    return [...this.#parts.values()];
  }

  find(partId: string): OpenPart | undefined {
    return this.#parts.get(partId);
  }

  /**
   * Starts a journal. For this node's own parts, the key packets are durable when it returns.
   * @param segments Segments that are already stored.
   */
  async create(header: PartHeader, segments: readonly SegmentEntry[] = []): Promise<OpenPart> {
    const segmentsPath = this.#options.calls.segmentsPath(header);
    const lines = linesOf([header, ...segments]);
    const isOwn = this.#isOwn(header);
    await ensureFolder(dirname(segmentsPath));
    await writeAt(this.#journalPath(header), 0, lines, isOwn);
    if (isOwn) await syncPath(this.#options.folder);
    const part = {
      header,
      segments: [...segments],
      isAbandoned: false,
      journalBytes: lines.length,
      syncedCount: 0,
    };
    this.#parts.set(header.partId, part);
    return part;
  }

  /**
   * Safe to retry. Calls for one part must not overlap. A copy is not synced until it is closed, and this
   * node's own part is synced at once unless another node is copying it.
   */
  async append(
    part: OpenPart,
    segments: readonly { entry: SegmentEntry; data: Uint8Array }[],
  ): Promise<void> {
    const { calls } = this.#options;
    const isOwn = this.#isOwn(part.header);
    const entries = segments.map(({ entry }) => entry);
    const lines = linesOf(entries);
    const isDurable = isOwn && !maySyncLater(part, segments.length);
    part.files ??= {
      segments: new GrowingFile(calls.segmentsPath(part.header)),
      journal: new GrowingFile(this.#journalPath(part.header)),
    };
    if (isDurable) await sync(part);
    const data =
      (segments.length === 1 ? segments[0]?.data : undefined) ??
      Buffer.concat(segments.map((one) => one.data));
    await part.files.segments.writeAt(bytesOf(part.segments), data, isDurable);
    if (isOwn && part.segments.length === 0) await syncPath(dirname(calls.segmentsPath(part.header)));
    await part.files.journal.writeAt(part.journalBytes, lines, isDurable);
    if (isOwn) part.newest = segments.at(-1)?.data;
    part.journalBytes += lines.length;
    part.segments.push(...entries);
    if (isDurable) part.syncedCount = part.segments.length;
  }

  /** Syncs the parts that this node records, one at a time, so that the file threads stay free for new segments. */
  async syncOwn(): Promise<void> {
    const failures: unknown[] = [];
    for (const part of this.all())
      if (this.#isOwn(part.header)) await sync(part).catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw failures[0];
  }

  /** Signs the part and adds it to its call record, unless that has a better version. Safe to retry. */
  async close(part: OpenPart, ending: Ending): Promise<void> {
    await release(part);
    await this.#closing.run(() => this.#sign(part, ending));
  }

  /** Closes the files of the parts that stay open on disk. */
  async stop(): Promise<void> {
    await Promise.all(this.all().map(release));
  }

  async #sign(part: OpenPart, ending: Ending): Promise<void> {
    const { calls, credentials, nodeId } = this.#options;
    // Without a certificate the part stays open on disk, and is signed after the next start.
    if (credentials === undefined) return;
    const { header } = part;
    const manifest = { ...manifestOf(part), ...ending };
    const isEmpty = manifest.segments.length === 0 && manifest.lostTail === undefined;
    if (part.syncedCount < part.segments.length) await syncPath(calls.segmentsPath(header)).catch(ifMissing);
    const record = await calls.update(header.callId, (known) => {
      if (isEmpty || known.erased !== undefined) return known;
      const parts = mergePart(known.parts, {
        manifest,
        signature: signManifest(credentials, manifest),
        closedBy: nodeId,
        keyPackets: mergeKeyPackets(header.keyPackets.map((packet) => ({ ...packet, wallMs: 0 }))),
        isInS3: false,
      });
      return { parts };
    });
    if (record.erased !== undefined || findPart(record, header.partId)?.isInS3 === true) {
      await calls.removeSegments(header);
    }
    await rm(this.#journalPath(header), { force: true });
    this.#parts.delete(header.partId);
  }

  #isOwn({ nodeId }: PartHeader): boolean {
    return nodeId === this.#options.nodeId;
  }

  #journalPath({ partId }: PartHeader): string {
    return `${this.#options.folder}/${partId}.jsonl`;
  }

  async #isIntact(part: OpenPart, index: number): Promise<boolean> {
    return (await this.#options.calls.findLocalSegments(rangeOf(manifestOf(part), index, 1))) !== undefined;
  }

  async #recover(path: string): Promise<void> {
    const lines = (await readFile(path, 'utf8')).split('\n').slice(0, -1).map(findJson);
    const torn = lines.indexOf(undefined);
    const [header, ...segments] = lines.slice(0, torn < 0 ? undefined : torn) as [
      PartHeader?,
      ...SegmentEntry[],
    ];
    if (header === undefined) {
      // Without a whole first line, no segment was written. With more lines, the disk has damaged the key packets.
      if (lines.length > 1) throw new Error('the header of the journal is damaged');
      await rm(path);
      return;
    }
    const part: OpenPart = {
      header,
      segments,
      isAbandoned: this.#isOwn(header),
      journalBytes: 0,
      syncedCount: 0,
    };
    // After a power cut, any unsynced segment may be missing, also one before an intact one.
    for (let index = Math.max(0, segments.length - UNSYNCED_MAX); index < segments.length - 1; index += 1)
      if (!(await this.#isIntact(part, index))) segments.length = index;
    while (segments.length > 0 && !(await this.#isIntact(part, segments.length - 1))) segments.pop();
    part.journalBytes = linesOf([header, ...segments]).length;
    this.#parts.set(header.partId, part);
  }
}
