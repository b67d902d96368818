/**
 * Reads the terms and memberships in the Raft log of a stopped rqlited. `raft.db` is a bbolt database, whose bucket `logs` has
 * each entry of hashicorp/raft in MessagePack. rqlite has no tool that reads it.
 */
import { closeSync, openSync, readSync } from 'node:fs';

/** As in a snapshot's `meta.json`. A suffrage of 0 is a voter. */
export interface RaftServer {
  readonly Suffrage: number;
  readonly ID: string;
  readonly Address: string;
}

interface LogEntry {
  readonly term: number;
  /** Only in an entry that changes the membership. */
  readonly servers?: readonly RaftServer[];
}

/** The entries by index. */
export type RaftLog = ReadonlyMap<number, LogEntry>;

const CONFIGURATION_TYPE = 5;
const PAGE_HEADER_BYTES = 16;
const ELEMENT_BYTES = 16;
const BUCKET_HEADER_BYTES = 16;
const BRANCH_PAGE = 1;
const LEAF_PAGE = 2;
/** Offsets in each of the first two pages. */
const META = { pageBytes: 24, root: 32, transaction: 64, checksum: 72, end: 80 };

/** Decodes the types that hashicorp/raft writes. Texts and byte strings look alike there, so both become a Buffer. */
function unpack(bytes: Buffer): unknown {
  let at = 0;
  const take = (length: number): Buffer => bytes.subarray(at, (at += length));
  const number = (length: number): number => take(length).reduce((sum, byte) => sum * 256 + byte, 0);
  const list = (length: number): unknown[] => Array.from({ length }, next);
  function next(): unknown {
    const tag = take(1).readUInt8();
    if (tag < 0x80) return tag;
    if (tag < 0x90) return Object.fromEntries(Array.from({ length: tag - 0x80 }, () => list(2)));
    if (tag < 0xa0) return list(tag - 0x90);
    if (tag < 0xc0) return take(tag - 0xa0);
    if (tag === 0xc0) return undefined;
    if (tag >= 0xcc && tag <= 0xcf) return number(2 ** (tag - 0xcc));
    if (tag >= 0xd9 && tag <= 0xdb) return take(number(2 ** (tag - 0xd9)));
    throw new Error(`an entry has the unknown MessagePack type ${String(tag)}`);
  }
  return next();
}

function parseEntry(value: Buffer): readonly [number, LogEntry] {
  const { Index, Term, Type, Data } = unpack(value) as Record<'Index' | 'Term' | 'Type', number> & {
    Data: Buffer;
  };
  if (Type !== CONFIGURATION_TYPE) return [Index, { term: Term }];
  const { Servers } = unpack(Data) as { Servers: { Suffrage: number; ID: Buffer; Address: Buffer }[] };
  const servers = Servers.map(({ Suffrage, ID, Address }) => ({
    Suffrage,
    ID: ID.toString(),
    Address: Address.toString(),
  }));
  return [Index, { term: Term, servers }];
}

/** The checksum is FNV-1a. A power cut may have torn the page of the last transaction, which then never took place. */
function isIntact(meta: Buffer): boolean {
  const hash = [...meta.subarray(PAGE_HEADER_BYTES, META.checksum)].reduce(
    (sum, byte) => BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n),
    0xcbf29ce484222325n,
  );
  return hash === meta.readBigUInt64LE(META.checksum);
}

function readEntries(read: (position: number, length: number) => Buffer): RaftLog {
  const idAt = (bytes: Buffer, offset: number): number => Number(bytes.readBigUInt64LE(offset));
  const pageBytes = read(0, META.end).readUInt32LE(META.pageBytes);
  const [meta] = [read(0, META.end), read(pageBytes, META.end)]
    .filter(isIntact)
    .toSorted((one, other) => idAt(other, META.transaction) - idAt(one, META.transaction));
  if (meta === undefined) throw new Error('it is not a bbolt database');
  const readPage = (id: number): Buffer => {
    const overflowPages = read(id * pageBytes, PAGE_HEADER_BYTES).readUInt32LE(12);
    return read(id * pageBytes, (1 + overflowPages) * pageBytes);
  };
  function* walk(page: Buffer): Generator<{ readonly key: Buffer; readonly value: Buffer }> {
    const type = page.readUInt16LE(8);
    if (type !== BRANCH_PAGE && type !== LEAF_PAGE) throw new Error('a page is damaged');
    for (let place = 0; place < page.readUInt16LE(10); place += 1) {
      const element = page.subarray(PAGE_HEADER_BYTES + place * ELEMENT_BYTES);
      if (type === BRANCH_PAGE) yield* walk(readPage(idAt(element, 8)));
      else {
        const [pair, keyBytes] = [element.subarray(element.readUInt32LE(4)), element.readUInt32LE(8)];
        const value = pair.subarray(keyBytes, keyBytes + element.readUInt32LE(12));
        yield { key: pair.subarray(0, keyBytes), value };
      }
    }
  }
  const bucket = [...walk(readPage(idAt(meta, META.root)))].find(({ key }) => String(key) === 'logs')?.value;
  if (bucket === undefined) throw new Error('it has no bucket of entries');
  // A small bucket has no page of its own.
  const root = idAt(bucket, 0) === 0 ? bucket.subarray(BUCKET_HEADER_BYTES) : readPage(idAt(bucket, 0));
  return new Map(Array.from(walk(root), ({ value }) => parseEntry(value)));
}

/** @throws If the file is missing or damaged, or has another format. */
export function readRaftLog(path: string): RaftLog {
  const file = openSync(path, 'r');
  try {
    return readEntries((position, length) => {
      const bytes = Buffer.allocUnsafe(length);
      if (readSync(file, bytes, 0, length, position) < length) throw new Error('it is cut short');
      return bytes;
    });
  } finally {
    closeSync(file);
  }
}
