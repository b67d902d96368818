/**
 * Holds a process's pending store writes on its local disk until they are in the store.
 *
 * - `put` accepts an entry into memory. Within `FLUSH_MS` it is written to disk together with the other new entries,
 *   with one fdatasync. A killed process loses only the entries of that window.
 * - The writer takes and acknowledges entries in order, oldest first, and only those that are on disk. The next process
 *   therefore knows everything that the store knows, and does not close a CDR twice.
 * - Entries beyond `memoryBytesMax` are held on disk only and read back when needed, so the store can be unavailable
 *   for a day.
 * - If the disk is full or broken, entries stay in memory up to `undurableBytesMax` and still reach the store. The disk
 *   is retried every `RETRY_MS`, and `isJournalFailing` reports the condition.
 *
 * `put` must never throw or block, and an entry must never reach the store before an older one.
 */
import type { Clock, Timer } from '../base/clock.js';
import { describeErrorChain } from '../base/errors.js';
import type { Log } from '../base/log.js';
import { Journal, type EncodedEntry, type JournalFindings } from './journal.js';
import type { JournalFiles } from './journal-files.js';
import { encodePut, type JournalledEntry, type OutboxEntry } from './journal-line.js';
import type { OutboxPort, OutboxStatus } from './outbox-port.js';

export interface OutboxOptions {
  /** Must belong to this process alone. */
  readonly files: JournalFiles;
  readonly clock: Clock;
  readonly log: Log;
  /** Default 4 MiB. */
  readonly segmentBytesMax?: number;
  /** Default 16 MiB. */
  readonly memoryBytesMax?: number;
  /** Default 64 MiB. */
  readonly undurableBytesMax?: number;
}

const MIB = 2 ** 20;
const DEFAULTS = {
  segmentBytesMax: 4 * MIB,
  memoryBytesMax: 16 * MIB,
  undurableBytesMax: 64 * MIB,
};

/** Interval between disk writes. */
const FLUSH_MS = 50;
/** Delay of the `done` checkpoint if there is nothing else to write. A lost checkpoint only causes repeated writes. */
const CHECKPOINT_MS = 1000;
/** Retry interval while the disk is failing. */
const RETRY_MS = 1000;
/** A disk write that takes this long counts as a failure. */
const STALLED_MS = 5000;

interface Waiter {
  readonly seq: number;
  readonly resolve: (isDurable: boolean) => void;
}

export class Outbox implements OutboxPort {
  readonly inherited: ReadonlyMap<string, object>;
  readonly inheritedWallMs: number;
  readonly #options: OutboxOptions & typeof DEFAULTS;
  readonly #journal: Journal;
  readonly #findings: JournalFindings;
  /** The oldest unacknowledged entries, without gaps. Entries after `#queuedUpTo` are on disk or in `#undurable`. */
  readonly #queue: JournalledEntry[] = [];
  #queueBytes = 0;
  #queuedUpTo: number;
  /** Entries that are not on disk yet, ordered by `seq`. */
  #undurable: EncodedEntry[] = [];
  #undurableBytes = 0;
  #lastSeq: number;
  #done: number;
  #entries: number;
  #bytes: number;
  #lost = 0;
  #problem: string | undefined;
  #timer: { readonly dueMs: number; readonly timer: Timer } | undefined;
  #flushing: Promise<void> | undefined;
  #flushStartMs = 0;
  #isClosed = false;
  readonly #waiters: Waiter[] = [];
  #onReady: () => void = () => undefined;

  private constructor(options: OutboxOptions, journal: Journal, findings: JournalFindings) {
    this.#options = { ...DEFAULTS, ...options };
    this.#journal = journal;
    this.#findings = findings;
    this.inherited = new Map(journal.kept);
    this.inheritedWallMs = findings.lastPutWallMs;
    this.#done = this.#queuedUpTo = journal.done;
    this.#lastSeq = journal.lastSeq;
    this.#entries = findings.entries;
    this.#bytes = findings.bytes;
  }

  /** Reads the journal left by earlier processes. Never throws; read errors appear in the status. */
  static async open(options: OutboxOptions): Promise<Outbox> {
    const { files, log } = options;
    const segmentBytesMax = options.segmentBytesMax ?? DEFAULTS.segmentBytesMax;
    const { journal, findings } = await Journal.open({ files, log, segmentBytesMax });
    return new Outbox(options, journal, findings);
  }

  put(entry: OutboxEntry): void {
    const { clock, log, undurableBytesMax, memoryBytesMax } = this.#options;
    const encoded = this.#encode(entry, clock.wallMs());
    if (encoded === undefined) return;
    if (this.#isClosed || this.#undurableBytes + encoded.line.length > undurableBytesMax) {
      this.#lost += 1;
      if (this.#lost === 1) log.error({ kind: entry.kind }, 'the outbox is full or closed; entries are lost');
      return;
    }
    const { seq, bytes } = encoded.entry;
    const isAllQueued = this.#queuedUpTo === this.#lastSeq;
    this.#lastSeq = seq;
    this.#undurable.push(encoded);
    this.#undurableBytes += bytes;
    this.#entries += 1;
    this.#bytes += bytes;
    if (isAllQueued && this.#queueBytes + bytes <= memoryBytesMax) this.#enqueue(encoded.entry);
    this.#flushWithin(this.#problem === undefined ? FLUSH_MS : RETRY_MS);
    if (this.#isFailing()) this.#onReady();
  }

  /** Sets the single listener, the writer, which is called when more entries may be available. */
  onReady(listener: () => void): void {
    this.#onReady = listener;
  }

  /**
   * Returns the oldest unacknowledged entries without removing them. Only durable entries are returned, unless the disk
   * is failing.
   * @param bytesMax Limit on the total line length. The first entry is returned even if it is longer.
   * @throws The file system error.
   */
  async take(entriesMax: number, bytesMax: number): Promise<readonly JournalledEntry[]> {
    while (this.#queue.length === 0 && this.#queuedUpTo < this.#lastSeq) await this.#load();
    // Entries that were corrupted on disk can never be delivered, so stop counting them.
    if (this.#queue.length === 0) this.#entries = this.#bytes = 0;
    const upTo = this.#isFailing() ? Infinity : this.#journal.lastSeq;
    let bytes = 0;
    const first = this.#queue.slice(0, entriesMax);
    const count = first.findIndex(({ seq, bytes: size }) => seq > upTo || (bytes += size) > bytesMax);
    if (count < 0) return first;
    return first.slice(0, count === 0 && (first[0]?.seq ?? Infinity) <= upTo ? 1 : count);
  }

  /** Records that the entries up to `seq`, all of which were taken, are in the store. */
  acknowledge(seq: number): void {
    const first = this.#queue.findIndex((entry) => entry.seq > seq);
    const done = this.#queue.splice(0, first < 0 ? this.#queue.length : first);
    const bytes = done.reduce((sum, entry) => sum + entry.bytes, 0);
    this.#queueBytes -= bytes;
    this.#bytes -= bytes;
    this.#entries -= done.length;
    this.#done = Math.max(this.#done, seq);
    this.#flushWithin(CHECKPOINT_MS);
  }

  /** Resolves to true once all entries so far are on disk, or to false if the write fails. */
  whenDurable(): Promise<boolean> {
    if (this.#undurable.length === 0) return Promise.resolve(true);
    return new Promise((resolve) => {
      this.#waiters.push({ seq: this.#lastSeq, resolve });
    });
  }

  status(): OutboxStatus {
    const { clock } = this.#options;
    const { tornLines, damagedLines, unreadable } = this.#findings;
    const oldestWallMs = this.#oldestWallMs();
    return {
      entries: this.#entries,
      bytes: this.#bytes,
      oldestAgeMs: oldestWallMs === undefined ? 0 : Math.max(0, clock.wallMs() - oldestWallMs),
      undurableEntries: this.#undurable.length,
      isJournalFailing: this.#isFailing(),
      journalError: this.#problem,
      lost: this.#lost,
      tornLines,
      damagedLines,
      unreadableSegments: unreadable.length,
    };
  }

  /** Makes one attempt to flush the remaining entries. Later entries are rejected. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#flushing;
    // The last flush may have scheduled the timer again.
    this.#timer?.timer.cancel();
    this.#timer = undefined;
    do await this.#flush();
    while (this.#hasWork() && this.#problem === undefined);
    await this.#journal.close();
  }

  #encode(entry: OutboxEntry, wallMs: number): EncodedEntry | undefined {
    const seq = this.#lastSeq + 1;
    try {
      const line = encodePut(seq, wallMs, entry);
      return { line, entry: { ...entry, seq, putWallMs: wallMs, bytes: line.length } };
    } catch (error) {
      this.#lost += 1;
      this.#options.log.error(
        { err: error, kind: entry.kind },
        'an outbox entry cannot be serialised as JSON and is lost',
      );
      return undefined;
    }
  }

  #enqueue(entry: JournalledEntry): void {
    this.#queuedUpTo = entry.seq;
    if (entry.seq <= this.#done) return;
    this.#queue.push(entry);
    this.#queueBytes += entry.bytes;
  }

  /** Loads the next entries into the queue: first from disk, then those that are not durable yet. */
  async #load(): Promise<void> {
    const { lastSeq } = this.#journal;
    const entries = this.#queuedUpTo < lastSeq ? await this.#journal.readAfter(this.#queuedUpTo) : [];
    for (const entry of entries) this.#enqueue(entry);
    if (entries.length > 0) return;
    // A corrupt line leaves a gap in the sequence numbers.
    this.#queuedUpTo = Math.max(this.#queuedUpTo, lastSeq);
    if (this.#queuedUpTo < this.#journal.lastSeq) return;
    for (const { entry } of this.#undurable) if (entry.seq > this.#queuedUpTo) this.#enqueue(entry);
    this.#queuedUpTo = this.#lastSeq;
  }

  #oldestWallMs(): number | undefined {
    if (this.#entries === 0) return undefined;
    return (
      this.#queue[0]?.putWallMs ??
      this.#journal.firstWallMsAfter(this.#queuedUpTo) ??
      this.#undurable[0]?.entry.putWallMs
    );
  }

  #hasWork(): boolean {
    return this.#undurable.length > 0 || this.#done > this.#journal.done;
  }

  /** Schedules a flush within `delayMs`, unless an earlier one is already scheduled. */
  #flushWithin(delayMs: number): void {
    if (this.#isClosed || this.#flushing !== undefined) return;
    const { clock } = this.#options;
    const dueMs = clock.monotonicMs() + delayMs;
    if (this.#timer !== undefined && this.#timer.dueMs <= dueMs) return;
    this.#timer?.timer.cancel();
    const timer = clock.schedule(delayMs, () => {
      this.#timer = undefined;
      this.#flushing = this.#flush().finally(() => {
        this.#flushing = undefined;
        this.#flushAgain();
      });
    });
    this.#timer = { dueMs, timer };
  }

  #flushAgain(): void {
    if (!this.#hasWork()) return;
    if (this.#problem !== undefined) this.#flushWithin(RETRY_MS);
    else this.#flushWithin(this.#undurable.length > 0 ? FLUSH_MS : CHECKPOINT_MS);
  }

  #isFailing(): boolean {
    if (this.#problem !== undefined) return true;
    return (
      this.#flushing !== undefined && this.#options.clock.monotonicMs() - this.#flushStartMs > STALLED_MS
    );
  }

  /** Never rejects. */
  async #flush(): Promise<void> {
    if (!this.#hasWork()) return;
    this.#flushStartMs = this.#options.clock.monotonicMs();
    if (this.#problem !== undefined) this.#skipDone();
    const batch = this.#nextBatch();
    const done = this.#done;
    try {
      await this.#journal.append(batch, done);
      this.#onWritten(batch);
    } catch (error) {
      this.#onWriteFailed(error);
    }
  }

  /** While the disk is failing, drops entries that are already in the store, to keep memory for the others. */
  #skipDone(): void {
    const done = this.#undurable.filter(({ entry }) => entry.seq <= this.#done);
    this.#journal.skip(done.map(({ entry }) => entry));
    this.#drop(done);
  }

  #nextBatch(): readonly EncodedEntry[] {
    let bytes = 0;
    const { segmentBytesMax } = this.#options;
    const count = this.#undurable.findIndex(({ line }) => (bytes += line.length) > segmentBytesMax);
    return this.#undurable.slice(0, count < 0 ? this.#undurable.length : Math.max(count, 1));
  }

  #drop(first: readonly EncodedEntry[]): void {
    this.#undurable = this.#undurable.slice(first.length);
    this.#undurableBytes -= first.reduce((sum, { line }) => sum + line.length, 0);
  }

  #onWritten(batch: readonly EncodedEntry[]): void {
    this.#drop(batch);
    if (this.#problem !== undefined) this.#options.log.warn('the outbox journal is writable again');
    this.#problem = undefined;
    const durable = this.#waiters.filter(({ seq }) => seq <= this.#journal.lastSeq);
    this.#settle(durable, true);
    this.#onReady();
  }

  #onWriteFailed(error: unknown): void {
    const { log } = this.#options;
    if (this.#problem === undefined)
      log.error({ err: error }, 'cannot write the outbox journal; entries stay in memory');
    this.#problem = describeErrorChain(error);
    this.#settle([...this.#waiters], false);
    this.#onReady();
  }

  #settle(waiters: readonly Waiter[], isDurable: boolean): void {
    for (const waiter of waiters) {
      this.#waiters.splice(this.#waiters.indexOf(waiter), 1);
      waiter.resolve(isDurable);
    }
  }
}
