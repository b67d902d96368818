/**
 * The journal line format: `<16 hex digits of SHA-256> <JSON>\n`. The checksum reveals a truncated or corrupted line.
 * JSON contains no raw newline, so the following lines can still be found. Pure.
 */
import { sha256Of } from '../base/sha256.js';

/**
 * A keyed value that must survive a crash, even after its entry has left the journal. An undefined value deletes the
 * key.
 */
export interface Keep {
  readonly key: string;
  /** Must be serialisable as JSON. */
  readonly value: object | undefined;
}

/** An item to be written to the store later. */
export interface OutboxEntry {
  /** Selects how the entry is converted to SQL statements. */
  readonly kind: string;
  /** Must be serialisable as JSON. */
  readonly data: object;
  readonly keep?: Keep;
}

export interface JournalledEntry extends OutboxEntry {
  /** Sequence number. It starts at 1 and continues across all processes that use this journal in turn. */
  readonly seq: number;
  readonly putWallMs: number;
  /** Length of the entry's journal line. */
  readonly bytes: number;
}

/** The first line of a segment. It carries all the state of older segments apart from their entries. */
export interface SegmentHead {
  /** Entries up to this sequence number are in the store. */
  readonly done: number;
  readonly kept: readonly (readonly [key: string, value: object])[];
}

export type JournalRecord =
  | ({ readonly type: 'head' } & SegmentHead)
  | { readonly type: 'put'; readonly entry: JournalledEntry }
  | { readonly type: 'done'; readonly seq: number };

export interface DecodedJournal {
  readonly records: readonly JournalRecord[];
  /** Number of complete lines with a wrong checksum. */
  readonly damagedLines: number;
  /** Whether the last line is incomplete. */
  readonly isTorn: boolean;
}

const SUM_LENGTH = 16;
const NEWLINE = 0x0a;

function sumOf(json: string | Buffer): string {
  return sha256Of(json).slice(0, SUM_LENGTH);
}

function encode(line: object): Buffer {
  const json = JSON.stringify(line);
  return Buffer.from(`${sumOf(json)} ${json}\n`);
}

export function encodeHead({ done, kept }: SegmentHead): Buffer {
  return encode({ head: done, kept });
}

export function encodeDone(seq: number): Buffer {
  return encode({ done: seq });
}

/** @throws TypeError if the entry cannot be serialised as JSON. */
export function encodePut(seq: number, putWallMs: number, { kind, data, keep }: OutboxEntry): Buffer {
  const kept = keep === undefined ? {} : { keep: [keep.key, keep.value ?? null] };
  return encode({ put: seq, wall: putWallMs, kind, data, ...kept });
}

interface Line {
  readonly head?: number;
  readonly kept?: SegmentHead['kept'];
  readonly done?: number;
  readonly put?: number;
  readonly wall?: number;
  readonly kind?: string;
  readonly data?: object;
  readonly keep?: readonly [string, object | null];
}

/**
 * A valid checksum means that this code wrote the line, so the fields are trusted. Their presence identifies the line
 * type.
 */
function recordOf(line: Line, bytes: number): JournalRecord | undefined {
  const { head, kept = [], done, put, wall = 0, kind = '', data = {}, keep } = line;
  if (head !== undefined) return { type: 'head', done: head, kept };
  if (done !== undefined) return { type: 'done', seq: done };
  if (put === undefined) return undefined;
  const kept1 = keep === undefined ? {} : { keep: { key: keep[0], value: keep[1] ?? undefined } };
  return { type: 'put', entry: { seq: put, putWallMs: wall, bytes, kind, data, ...kept1 } };
}

function decode(line: Buffer): JournalRecord | undefined {
  const json = line.subarray(SUM_LENGTH + 1);
  if (line.toString('latin1', 0, SUM_LENGTH + 1) !== `${sumOf(json)} `) return undefined;
  return recordOf(JSON.parse(json.toString()) as Line, line.length + 1);
}

/** Never throws, however corrupt the file is. */
export function decodeJournal(bytes: Buffer): DecodedJournal {
  const records: JournalRecord[] = [];
  let damagedLines = 0;
  let start = 0;
  for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
    const record = decode(bytes.subarray(start, end));
    if (record === undefined) damagedLines += 1;
    else records.push(record);
    start = end + 1;
  }
  return { records, damagedLines, isTorn: start < bytes.length };
}
