/**
 * Writes the segments that this node records. While the disk refuses them they wait in a bounded buffer; what does not
 * fit is stated as a gap in the manifest.
 */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { PartHeader } from '#cluster/contracts/recorder-replication.js';
import type { PartManifest, SegmentEntry } from '#cluster/contracts/recorder.js';
import type { ArchivePort, NewPart, PartWriter, EncryptedSegment } from './archive-port.js';
import { segmentsName } from './call-store.js';
import type { DiskSpace } from './disk-space.js';
import { Lanes } from './keyed-mutex.js';
import type { OpenPart, OpenParts } from './open-parts.js';

/** About 20 s of 100 calls, or half an hour of one. */
const BUFFER_BYTES_MAX = 32 * 2 ** 20;
/** Bounds the memory for ended calls when the disk refuses even their manifests. */
const WRITERS_MAX = 5000;
const BACKLOG_LANES = 2;

interface Writer {
  readonly header: PartHeader;
  readonly queue: { readonly entry: SegmentEntry; readonly data: Uint8Array }[];
  part?: OpenPart;
  /** The audio dropped since the last queued segment. */
  lost?: PartManifest['lostTail'];
  endReason?: NonNullable<PartManifest['endReason']>;
  storedAtMs?: number;
  flush?: Promise<void> | undefined;
  /** Why the last write failed. */
  problem?: string | undefined;
}

export interface PartWritersOptions {
  readonly nodeId: string;
  readonly openParts: OpenParts;
  readonly disk: DiskSpace;
  readonly clock: Clock;
  readonly log: Log;
}

export class PartWriters implements ArchivePort {
  readonly #options: PartWritersOptions;
  readonly #writers = new Set<Writer>();
  readonly #backlog = new Lanes(BACKLOG_LANES);
  #bufferedBytes = 0;
  #loss: { readonly audioMs: number; readonly lastAtMs: number } | undefined;
  #isStopping = false;

  constructor(options: PartWritersOptions) {
    this.#options = options;
  }

  /** Why segments cannot be written at the moment. */
  get problem(): string | undefined {
    return [...this.#writers].find(({ problem }) => problem !== undefined)?.problem;
  }

  /** The audio that has been dropped. It is reported until 24 hours after the last loss. */
  get lostAudioMs(): number {
    const isRecent = this.#options.clock.monotonicMs() - (this.#loss?.lastAtMs ?? 0) < DAY_MS;
    return isRecent ? (this.#loss?.audioMs ?? 0) : 0;
  }

  reportLoss(audioMs: number): void {
    this.#loss = { audioMs: this.lostAudioMs + audioMs, lastAtMs: this.#options.clock.monotonicMs() };
  }

  openPart(part: NewPart): PartWriter {
    const header = { ...part, nodeId: this.#options.nodeId };
    segmentsName(header);
    const writer: Writer = { header, queue: [] };
    this.#writers.add(writer);
    return {
      append: (segment) => {
        if (writer.endReason !== undefined) throw new Error('a segment was appended to a closed part');
        this.#enqueue(writer, segment);
        if (writer.problem === undefined) void this.#flush(writer);
      },
      close: (reason) => {
        writer.endReason ??= reason;
        void this.#flush(writer);
      },
      get storedAtMs() {
        return writer.storedAtMs;
      },
    };
  }

  /** Tries the failed writes again. */
  async retry(): Promise<void> {
    for (const writer of [...this.#writers]) {
      if (writer.problem !== undefined) await this.#flush(writer);
    }
  }

  /** Closes every part. The buffer may use the disk's reserve now, because it would otherwise be lost. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    const finish = async (writer: Writer): Promise<void> => {
      writer.endReason ??= 'interrupted';
      await writer.flush;
      await this.#flush(writer);
    };
    await Promise.all([...this.#writers].map(finish));
    for (const writer of this.#writers) this.#abandon(writer);
  }

  #enqueue(writer: Writer, { seq, startWallMs, durationMs, data, gapBefore, lacks }: EncryptedSegment): void {
    const { log } = this.#options;
    if (this.#bufferedBytes + data.length > BUFFER_BYTES_MAX) {
      if (writer.lost === undefined) {
        log.error({ callId: writer.header.callId }, 'the write buffer is full; dropping audio');
      }
      const fromWallMs = writer.lost?.startWallMs ?? startWallMs;
      writer.lost = { startWallMs: fromWallMs, durationMs: startWallMs + durationMs - fromWallMs };
      this.reportLoss(durationMs);
      return;
    }
    const gap = writer.lost === undefined ? gapBefore : 'diskFull';
    const entry = {
      seq,
      startWallMs,
      durationMs,
      bytes: data.length,
      sha256: sha256Of(data),
      ...(lacks && { lacks }),
    };
    writer.queue.push({ entry: gap === undefined ? entry : { ...entry, gapBefore: gap }, data });
    writer.lost = undefined;
    this.#bufferedBytes += data.length;
  }

  /** Never rejects. */
  #flush(writer: Writer): Promise<void> {
    const run = async (): Promise<void> => {
      try {
        // The check for more work and the end of the flush are in one turn, so that no segment is left waiting.
        do await this.#writeNext(writer);
        while (this.#writers.has(writer) && (writer.queue.length > 0 || writer.endReason !== undefined));
        writer.problem = undefined;
      } catch (error) {
        if (this.problem === undefined) this.#options.log.error({ err: error }, 'cannot write a recording');
        writer.problem = describeErrorChain(error);
        const isOnlyManifest = writer.endReason !== undefined && writer.queue.length === 0;
        if (isOnlyManifest && writer.part === undefined && this.#writers.size > WRITERS_MAX)
          this.#abandon(writer);
      }
      writer.flush = undefined;
    };
    // Decided after the present turn, in which the part may also be closed.
    const start = (): Promise<void> => (this.#mayWait(writer) ? this.#backlog.run(run) : run());
    if (this.#writers.has(writer)) writer.flush ??= Promise.resolve().then(start);
    return writer.flush ?? Promise.resolve();
  }

  /** A call that ended before its first write gives way to the live calls, unless it would use up their buffer. */
  #mayWait({ endReason, part, header }: Writer): boolean {
    const isBacklog = endReason !== undefined && part === undefined && header.isMirrored !== true;
    return isBacklog && !this.#isStopping && this.#bufferedBytes < BUFFER_BYTES_MAX / 2;
  }

  async #writeNext(writer: Writer): Promise<void> {
    const { openParts, disk, clock } = this.#options;
    const { queue, endReason, lost } = writer;
    if (queue.length > 0) {
      if (!this.#isStopping) disk.requireRoom();
      writer.part ??= await openParts.create(writer.header);
      const segments = [...queue];
      await openParts.append(writer.part, segments);
      queue.splice(0, segments.length);
      for (const { data } of segments) this.#bufferedBytes -= data.length;
      writer.storedAtMs = clock.monotonicMs();
    } else if (endReason !== undefined) {
      if (lost !== undefined) writer.part ??= await openParts.create(writer.header);
      const ending = lost === undefined ? { endReason } : { endReason, lostTail: lost };
      if (writer.part !== undefined) await openParts.close(writer.part, ending);
      this.#writers.delete(writer);
    }
  }

  #abandon(writer: Writer): void {
    const { header, queue, problem } = writer;
    this.#options.log.error(
      { callId: header.callId, segments: queue.length, problem },
      'giving up on the unwritten end of a recording',
    );
    this.#writers.delete(writer);
  }
}
