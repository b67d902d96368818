/** Reads a write-ahead log of SQLite (SQLite file format, section 4). Pure. */

export interface WalChanges {
  /** In the order of writing. Each has its position in the database file, in bytes. */
  readonly pages: readonly { readonly position: number; readonly content: Buffer }[];
  /** The size of the database after the changes. */
  readonly bytes: number;
}

const HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 24;
/** The magic number says in which byte order the checksums read their input. */
const MAGIC = { littleEndian: 0x37_7f_06_82, bigEndian: 0x37_7f_06_83 };

/** Whether a log of this size can hold a change. */
export const hasFrames = (walBytes: number): boolean => walBytes > HEADER_BYTES;

/**
 * Returns undefined unless every frame is intact and the last one commits. SQLite would ignore a torn end, but the log of
 * a snapshot has no frame to spare.
 */
export function parseWal(wal: Buffer): WalChanges | undefined {
  if (!hasFrames(wal.length) || !Object.values(MAGIC).includes(wal.readUInt32BE(0))) return undefined;
  const isLittleEndian = wal.readUInt32BE(0) === MAGIC.littleEndian;
  const pageBytes = wal.readUInt32BE(8);
  const frameBytes = FRAME_HEADER_BYTES + pageBytes;
  if ((wal.length - HEADER_BYTES) % frameBytes !== 0) return undefined;

  const words = new DataView(wal.buffer, wal.byteOffset, wal.length);
  let [first, second] = [0, 0];
  const addToChecksum = (start: number, length: number): void => {
    for (let at = start; at < start + length; at += 8) {
      first = (first + words.getUint32(at, isLittleEndian) + second) >>> 0;
      second = (second + words.getUint32(at + 4, isLittleEndian) + first) >>> 0;
    }
  };

  const pages = [];
  addToChecksum(0, HEADER_BYTES - 8);
  for (let at = HEADER_BYTES; at < wal.length; at += frameBytes) {
    addToChecksum(at, 8);
    addToChecksum(at + FRAME_HEADER_BYTES, pageBytes);
    if (wal.readUInt32BE(at + 16) !== first || wal.readUInt32BE(at + 20) !== second) return undefined;
    const content = wal.subarray(at + FRAME_HEADER_BYTES, at + frameBytes);
    pages.push({ position: (wal.readUInt32BE(at) - 1) * pageBytes, content });
  }
  // Only a frame that commits has the number of pages.
  const pageCount = wal.readUInt32BE(wal.length - frameBytes + 4);
  return pageCount === 0 ? undefined : { pages, bytes: pageCount * pageBytes };
}
