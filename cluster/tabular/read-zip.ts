/**
 * Unpacks single files of a ZIP archive (PKWARE APPNOTE, section 4.3). fflate believes the size that an archive declares,
 * and inflates a bomb to its end. zlib stops at a limit.
 */
import { crc32, inflateRawSync } from 'node:zlib';
import { importHints } from './hints.js';
import { badFile, type FileBudget } from './table.js';

const ENTRY = 0x02_01_4b_50;
/** In place of a size or an offset that is in a ZIP64 record. Streaming writers use those for small files too. */
const ZIP64 = 0xff_ff_ff_ff;

/** Returns the offset of each entry of the central directory, keyed by its path in lower case. */
function listEntries(zip: Buffer): ReadonlyMap<string, number> {
  let at = zip.readUInt32LE(zip.lastIndexOf('PK\x05\x06') + 16);
  if (at === ZIP64) at = zip.readUInt32LE(zip.lastIndexOf('PK\x06\x06') + 48);
  const entries = new Map<string, number>();
  while (zip.readUInt32LE(at) === ENTRY) {
    const nameEnd = at + 46 + zip.readUInt16LE(at + 28);
    const path = zip.toString('utf8', at + 46, nameEnd);
    entries.set(path.replaceAll('\\', '/').toLowerCase(), at);
    at = nameEnd + zip.readUInt16LE(at + 30) + zip.readUInt16LE(at + 32);
  }
  return entries;
}

function packedDataOf(zip: Buffer, entry: number): Buffer {
  const values = [24, 20, 42].map((field) => zip.readUInt32LE(entry + field));
  let extra = entry + 46 + zip.readUInt16LE(entry + 28);
  if (values.includes(ZIP64)) while (zip.readUInt16LE(extra) !== 1) extra += 4 + zip.readUInt16LE(extra + 2);
  let taken = 0;
  const [, length = 0, header = 0] = values.map((value) =>
    value === ZIP64 ? zip.readUInt32LE(extra + 4 + 8 * taken++) : value,
  );
  const start = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
  return zip.subarray(start, start + length);
}

/** Reading beyond the end of a damaged archive throws, as does zlib. */
function guarded<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    const isBomb = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
    throw badFile(isBomb ? importHints.oversizedFile.en : importHints.unreadableFile.en);
  }
}

/**
 * @returns A function that unpacks a file, which is empty if the archive lacks it.
 * @throws PANEL_BAD_REQUEST, as does that function.
 */
export function openZip(zip: Buffer, budget: FileBudget): (path: string) => Buffer {
  const entries = guarded(() => listEntries(zip));
  return (path) => {
    const entry = entries.get(path.toLowerCase());
    if (entry === undefined) return Buffer.alloc(0);
    const packed = guarded(() => packedDataOf(zip, entry));
    const isStored = zip.readUInt16LE(entry + 10) === 0;
    const maxOutputLength = budget.left.unpackedBytes + 1;
    const content = isStored ? packed : guarded(() => inflateRawSync(packed, { maxOutputLength }));
    budget.spend('unpackedBytes', Math.max(content.length, packed.length));
    if (crc32(content) !== zip.readUInt32LE(entry + 16)) throw badFile(importHints.unreadableFile.en);
    return content;
  };
}
