/**
 * An archive file of the template day, which is moved to another date by rewriting its bytes. That takes a twentieth of the
 * time of inserting the rows. A time and the time in an ID have a fixed length, and all move by the same amount, so every
 * page and index stays valid.
 */
import { DAY_MS } from '#cluster/base/durations.js';
import { firstIdAt } from '#cluster/base/ids.js';
import { NODE_FIELD, TEMPLATE_WALL_MS, type TemplateCall } from './template-day.js';

/** SQLite stores the times as big-endian integers of this length. */
const TIME_BYTES = 6;
const ID_TIME_LENGTH = 10;
/** Where the call's position in the day is in an ID. */
const ID_POSITION = { start: 21, end: 29 };
const ZERO = '0'.charCodeAt(0);
const HEADER_BYTES_BY_PAGE_TYPE = new Map([
  [2, 12],
  [5, 12],
  [10, 8],
  [13, 8],
]);

/**
 * The unused space of a page holds the remains of rows. Together with the row that follows them, they could look like a time
 * or an ID. https://sqlite.org/fileformat2.html#b_tree_pages describes the header.
 */
function eraseUnusedSpace(bytes: Buffer): void {
  const pageBytes = bytes.readUInt16BE(16);
  // The first page has only the schema.
  for (let start = pageBytes; start < bytes.length; start += pageBytes) {
    const page = bytes.subarray(start, start + pageBytes);
    const headerBytes = HEADER_BYTES_BY_PAGE_TYPE.get(page.readUInt8(0));
    if (headerBytes === undefined) continue;
    page.fill(0, headerBytes + 2 * page.readUInt16BE(3), page.readUInt16BE(5));
    for (let block = page.readUInt16BE(1); block > 0; block = page.readUInt16BE(block))
      page.fill(0, block + 4, block + page.readUInt16BE(block + 2));
  }
}

function findAll(bytes: Buffer, needle: Buffer, lengthOf: (at: number) => number): readonly number[] {
  const found: number[] = [];
  for (let at = bytes.indexOf(needle); at >= 0;) {
    const length = lengthOf(at);
    if (length > 0) found.push(at);
    at = bytes.indexOf(needle, at + Math.max(1, length));
  }
  return found;
}

/** Returns the position in the day of the call to which an ID belongs. */
function positionAt(bytes: Buffer, idOffset: number): number {
  let position = 0;
  for (let digit = ID_POSITION.start; digit < ID_POSITION.end; digit += 1)
    position = 10 * position + bytes[idOffset + digit]! - ZERO;
  return position;
}

export class DayImage {
  readonly #bytes: Buffer;
  readonly #calls: readonly TemplateCall[];
  readonly #timeOffsets: Uint32Array;
  readonly #idOffsets: Uint32Array;
  /** The call to which each of those IDs belongs. */
  readonly #idCalls: Uint32Array;

  constructor(bytes: Buffer, calls: readonly TemplateCall[]) {
    eraseUnusedSpace(bytes);
    this.#bytes = bytes;
    this.#calls = calls;
    const first = Buffer.alloc(TIME_BYTES);
    first.writeUIntBE(TEMPLATE_WALL_MS, 0, TIME_BYTES);
    const isTime = (at: number): boolean =>
      at + TIME_BYTES <= bytes.length &&
      Math.floor((bytes.readUIntBE(at, TIME_BYTES) - TEMPLATE_WALL_MS) / DAY_MS) === 0;
    this.#timeOffsets = Uint32Array.from(
      findAll(bytes, first.subarray(0, 2), (at) => (isTime(at) ? TIME_BYTES : 0)),
    );
    const nodeFields = findAll(bytes, Buffer.from(NODE_FIELD), () => NODE_FIELD.length);
    this.#idOffsets = Uint32Array.from(nodeFields, (at) => at - ID_TIME_LENGTH);
    this.#idCalls = this.#idOffsets.map((at) => positionAt(bytes, at));
  }

  /** Returns the file with every time increased by `shiftMs`. */
  shiftedBy(shiftMs: number): Buffer {
    const bytes = Buffer.from(this.#bytes);
    for (const at of this.#timeOffsets)
      bytes.writeUIntBE(bytes.readUIntBE(at, TIME_BYTES) + shiftMs, at, TIME_BYTES);
    const idTimes = Buffer.from(this.#calls.map(({ wallMs }) => firstIdAt(wallMs + shiftMs)).join(''));
    this.#idOffsets.forEach((at, index) => {
      const from = this.#idCalls[index]! * ID_TIME_LENGTH;
      // `Buffer.copy` is slower for so few bytes.
      for (let byte = 0; byte < ID_TIME_LENGTH; byte += 1) bytes[at + byte] = idTimes[from + byte]!;
    });
    return bytes;
  }
}
