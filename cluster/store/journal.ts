/**
 * The on-disk journal, in segments named `journal-<number>`. Each segment starts with a head that records the stored
 * entries and the kept values. A segment can be deleted once all its entries are in the store and a later segment's
 * head is durable.
 *
 * Invariant: a durable entry stays readable until it is in the store. After a write failure the segment is abandoned
 * and the pending entries are rewritten to a new one, because a retried fsync can report success for lost pages
 * (PostgreSQL's fsync errors of 2018) and nothing may be appended to a torn line. An entry can therefore appear twice;
 * its sequence number identifies the duplicate.
 */
import { sum } from '../base/lists.js';
import type { Log } from '../base/log.js';
import type { AppendableFile, JournalFiles } from './journal-files.js';
import {
  decodeJournal,
  encodeDone,
  encodeHead,
  type JournalledEntry,
  type JournalRecord,
  type Keep,
} from './journal-line.js';

/** An entry waiting to be written to disk. */
export interface EncodedEntry {
  readonly entry: JournalledEntry;
  readonly line: Buffer;
}

export interface JournalOptions {
  readonly files: JournalFiles;
  readonly log: Log;
  /** A new segment is started when the current one reaches this size. */
  readonly segmentBytesMax: number;
}

interface Segment {
  readonly number: number;
  bytes: number;
  /** 0 if the segment has no entries. */
  lastSeq: number;
  /** When the segment's first entry was added. */
  firstWallMs: number | undefined;
}

/** The result of reading the journal at start-up. */
export interface JournalFindings {
  /** Number of entries that are not in the store yet. */
  readonly entries: number;
  readonly bytes: number;
  readonly tornLines: number;
  readonly damagedLines: number;
  /** Segments that could not be read. They are left in place. */
  readonly unreadable: readonly string[];
  /** When the last entry was added, or 0 if there is none. The previous process ran at least until then. */
  readonly lastPutWallMs: number;
}

const NAME = /^journal-(\d{10})$/;

function nameOf(number: number): string {
  return `journal-${String(number).padStart(10, '0')}`;
}

export class Journal {
  readonly #options: JournalOptions;
  readonly #segments: Segment[] = [];
  readonly #kept = new Map<string, object>();
  #file: AppendableFile | undefined;
  #lastNumber = 0;
  #lastSeq = 0;
  #done = 0;
  #doneOnDisk = 0;

  private constructor(options: JournalOptions) {
    this.#options = options;
  }

  /** Never throws. If the directory cannot be read, the error is reported and the journal starts empty. */
  static async open(options: JournalOptions): Promise<{ journal: Journal; findings: JournalFindings }> {
    const journal = new Journal(options);
    return { journal, findings: await journal.#readAll() };
  }

  /** Sequence number of the last entry that is on disk or in the store. */
  get lastSeq(): number {
    return this.#lastSeq;
  }

  get done(): number {
    return this.#done;
  }

  /** The kept values as of `lastSeq`. */
  get kept(): ReadonlyMap<string, object> {
    return this.#kept;
  }

  /** Returns when the oldest entry after `seq` was added, approximated by the first entry of its segment. */
  firstWallMsAfter(seq: number): number | undefined {
    return this.#segments.find((segment) => segment.lastSeq > seq)?.firstWallMs;
  }

  /**
   * Reads the next durable entries after `seq`, from one segment. Returns none if `seq` is the last.
   * @throws The file system error.
   */
  async readAfter(seq: number): Promise<readonly JournalledEntry[]> {
    for (const segment of this.#segments.filter(({ lastSeq }) => lastSeq > seq)) {
      const { records } = decodeJournal(await this.#options.files.read(nameOf(segment.number)));
      // Anything after the last durable entry is still being written.
      const entries = ordered(records, seq).filter((entry) => entry.seq <= segment.lastSeq);
      if (entries.length > 0) return entries;
    }
    return [];
  }

  /**
   * Appends entries and the current `done` checkpoint in a single write.
   * @throws The file system error. The same entries must then be passed again, optionally with more.
   */
  async append(entries: readonly EncodedEntry[], done: number): Promise<void> {
    const head = await this.#openSegment(done);
    const isDoneNew = head === undefined && done > this.#doneOnDisk;
    const lines = [
      ...(head === undefined ? [] : [head]),
      ...entries.map(({ line }) => line),
      ...(isDoneNew ? [encodeDone(done)] : []),
    ];
    const bytes = Buffer.concat(lines);
    try {
      await this.#file?.append(bytes);
    } catch (error) {
      await this.#abandonSegment();
      throw error;
    }
    this.#onDurable(entries, bytes.length, done);
    await this.#removeDone();
  }

  /** Skips entries that reached the store without being written to disk. Only their kept values are recorded. */
  skip(entries: readonly JournalledEntry[]): void {
    for (const { seq, keep } of entries) {
      this.#keep(keep);
      this.#lastSeq = Math.max(this.#lastSeq, seq);
    }
  }

  async close(): Promise<void> {
    await this.#file?.close().catch(() => undefined);
    this.#file = undefined;
  }

  /** @returns The encoded head if a new segment was started. */
  async #openSegment(done: number): Promise<Buffer | undefined> {
    const current = this.#segments.at(-1);
    const isFull = (current?.bytes ?? 0) >= this.#options.segmentBytesMax;
    if (this.#file !== undefined && !isFull) return undefined;
    await this.close();
    const number = this.#lastNumber + 1;
    const file = await this.#options.files.open(nameOf(number));
    this.#file = file;
    this.#lastNumber = number;
    this.#segments.push({ number, bytes: 0, lastSeq: 0, firstWallMs: undefined });
    return encodeHead({ done, kept: [...this.#kept] });
  }

  async #abandonSegment(): Promise<void> {
    await this.close();
    const current = this.#segments.at(-1);
    if (current === undefined || current.bytes > 0) return;
    this.#segments.pop();
    await this.#options.files.remove(nameOf(current.number)).catch(() => undefined);
  }

  #onDurable(entries: readonly EncodedEntry[], bytes: number, done: number): void {
    const current = this.#segments.at(-1);
    if (current === undefined) return;
    current.bytes += bytes;
    current.firstWallMs ??= entries[0]?.entry.putWallMs;
    for (const { entry } of entries) {
      this.#keep(entry.keep);
      this.#lastSeq = current.lastSeq = entry.seq;
    }
    this.#done = Math.max(this.#done, done);
    this.#doneOnDisk = this.#done;
  }

  /** Deletes segments whose entries are all in the store. The last segment stays, because its head replaces theirs. */
  async #removeDone(): Promise<void> {
    const wanted = this.#segments.findIndex(({ lastSeq }) => lastSeq > this.#doneOnDisk);
    const until = wanted < 0 ? this.#segments.length - 1 : Math.min(wanted, this.#segments.length - 1);
    for (const { number } of this.#segments.splice(0, until)) {
      try {
        await this.#options.files.remove(nameOf(number));
      } catch (error) {
        // The next start-up reads the segment again and finds that it is already stored.
        this.#options.log.warn({ err: error, segment: number }, 'cannot remove a journal segment');
      }
    }
  }

  #keep(keep: Keep | undefined): void {
    if (keep === undefined) return;
    if (keep.value === undefined) this.#kept.delete(keep.key);
    else this.#kept.set(keep.key, keep.value);
  }

  async #readAll(): Promise<JournalFindings> {
    const { files, log } = this.#options;
    const found = new Findings();
    let names: readonly string[] = [];
    try {
      names = await files.list();
    } catch (error) {
      log.error({ err: error }, 'cannot read the journal folder');
      found.unreadable.push('(all)');
    }
    for (const name of names) {
      const number = Number(NAME.exec(name)?.[1]);
      if (Number.isNaN(number)) continue;
      this.#lastNumber = Math.max(this.#lastNumber, number);
      try {
        this.#readSegment(number, await files.read(name), found);
      } catch (error) {
        log.error({ err: error, segment: number }, 'cannot read a journal segment; leaving it in place');
        found.unreadable.push(name);
      }
    }
    this.#doneOnDisk = this.#done;
    this.#lastSeq = Math.max(this.#lastSeq, this.#done);
    return found.after(this.#done, log);
  }

  #readSegment(number: number, bytes: Buffer, found: Findings): void {
    const { records, damagedLines, isTorn } = decodeJournal(bytes);
    found.damagedLines += damagedLines;
    if (isTorn) found.tornLines += 1;
    const fresh = ordered(records, this.#lastSeq);
    for (const record of records) this.#apply(record);
    for (const entry of fresh) found.note(entry);
    const lastSeq = fresh.at(-1)?.seq ?? 0;
    this.#lastSeq = Math.max(this.#lastSeq, lastSeq);
    const firstWallMs = fresh[0]?.putWallMs;
    this.#segments.push({ number, bytes: bytes.length, lastSeq, firstWallMs });
  }

  #apply(record: JournalRecord): void {
    if (record.type === 'put') this.#keep(record.entry.keep);
    else if (record.type === 'done') this.#done = Math.max(this.#done, record.seq);
    else {
      this.#done = Math.max(this.#done, record.done);
      this.#kept.clear();
      for (const [key, value] of record.kept) this.#kept.set(key, value);
    }
  }
}

/** Returns the entries after `seq`, without duplicates. */
function ordered(records: readonly JournalRecord[], seq: number): readonly JournalledEntry[] {
  const entries: JournalledEntry[] = [];
  let last = seq;
  for (const record of records) {
    if (record.type !== 'put' || record.entry.seq <= last) continue;
    entries.push(record.entry);
    last = record.entry.seq;
  }
  return entries;
}

/** Accumulates statistics while reading. The `done` checkpoint is known only at the end. */
class Findings {
  readonly unreadable: string[] = [];
  damagedLines = 0;
  tornLines = 0;
  #lastPutWallMs = 0;
  /** Two plain number arrays save memory: an hour without the store produces a million entries. */
  readonly #seqs: number[] = [];
  readonly #sizes: number[] = [];

  note({ seq, bytes, putWallMs }: JournalledEntry): void {
    this.#seqs.push(seq);
    this.#sizes.push(bytes);
    this.#lastPutWallMs = Math.max(this.#lastPutWallMs, putWallMs);
  }

  after(done: number, log: Log): JournalFindings {
    const firstOpen = this.#seqs.findIndex((seq) => seq > done);
    const open = firstOpen < 0 ? [] : this.#sizes.slice(firstOpen);
    const { damagedLines, tornLines, unreadable } = this;
    if (damagedLines > 0) log.error({ damagedLines }, 'skipped corrupt journal lines');
    if (tornLines > 0) log.warn({ tornLines }, 'the journal ends with an incomplete line');
    const bytes = sum(open);
    return {
      entries: open.length,
      bytes,
      tornLines,
      damagedLines,
      unreadable,
      lastPutWallMs: this.#lastPutWallMs,
    };
  }
}
