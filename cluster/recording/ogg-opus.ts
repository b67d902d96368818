/**
 * The container of a compact segment: an Ogg Opus file (RFC 7845, RFC 3533) with one mono stream for each party. A
 * coupled stereo stream would let the parties leak into each other's channel at these bit rates. Pure.
 */

export const SAMPLE_RATE = 8000;
export const CHANNELS = 2;
/** Positions in the file count samples at 48 kHz, whatever the rate of the audio. */
const GRANULES_PER_SAMPLE = 48_000 / SAMPLE_RATE;
const PAGE_FLAGS = { first: 2, middle: 0, last: 4 } as const;
const PAGE_HEADER_BYTES = 27;
const LACE_MAX = 255;
const PRE_SKIP_OFFSET = 10;
/** An empty vendor string and no comments. */
const TAGS = Buffer.concat([Buffer.from('OpusTags'), Buffer.alloc(8)]);

export interface OpusStream {
  /** The number of decoded samples that precede the audio. */
  readonly preSkip: number;
  readonly packets: readonly Buffer[];
}

/** Ogg's CRC-32 is not reflected, unlike that of zlib. */
const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte << 24;
  for (let bit = 0; bit < 8; bit += 1) crc = (crc << 1) ^ (crc < 0 ? 0x04c11db7 : 0);
  return crc;
});

function crcOf(page: Buffer): number {
  let crc = 0;
  for (const byte of page) crc = (crc << 8) ^ (CRC_TABLE[(crc >>> 24) ^ byte] ?? 0);
  return crc >>> 0;
}

function lacesOf({ length }: Buffer): readonly number[] {
  return [...Array<number>(Math.floor(length / LACE_MAX)).fill(LACE_MAX), length % LACE_MAX];
}

function pageOf(sequence: number, flags: number, granule: number, packets: readonly Buffer[]): Buffer {
  const laces = packets.flatMap(lacesOf);
  const page = Buffer.concat([Buffer.alloc(PAGE_HEADER_BYTES), Buffer.from(laces), ...packets]);
  page.write('OggS');
  page.writeUInt8(flags, 5);
  page.writeUInt32LE(granule, 6);
  page.writeUInt32LE(sequence, 18);
  page.writeUInt8(laces.length, 26);
  page.writeUInt32LE(crcOf(page), 22);
  return page;
}

function headOf(preSkip: number): Buffer {
  const head = Buffer.alloc(23);
  head.write('OpusHead');
  head.set([1, CHANNELS], 8);
  head.writeUInt16LE(preSkip * GRANULES_PER_SAMPLE, PRE_SKIP_OFFSET);
  head.writeUInt32LE(SAMPLE_RATE, 12);
  // Mapping family 1 with two streams, none of them coupled: the first is left, and the second right.
  head.set([1, CHANNELS, 0, 0, 1], 18);
  return head;
}

/**
 * @param samples The length of the audio per channel. A player discards what the last packet has beyond it.
 * @throws RangeError if the packets do not fit one page, which holds up to 255 of them and 64 kB.
 */
export function writeOggOpus({ preSkip, packets }: OpusStream, samples: number): Buffer {
  return Buffer.concat([
    pageOf(0, PAGE_FLAGS.first, 0, [headOf(preSkip)]),
    pageOf(1, PAGE_FLAGS.middle, 0, [TAGS]),
    pageOf(2, PAGE_FLAGS.last, (preSkip + samples) * GRANULES_PER_SAMPLE, packets),
  ]);
}

/**
 * Reads a file of `writeOggOpus`. It ignores the checksums, because a segment is authenticated.
 * @throws RangeError if the file is malformed.
 */
export function readOggOpus(file: Buffer): OpusStream {
  const packets: Buffer[] = [];
  let end = 0;
  while (end < file.length) {
    const lacesStart = end + PAGE_HEADER_BYTES;
    let start = lacesStart + file.readUInt8(lacesStart - 1);
    end = start;
    for (const lace of file.subarray(lacesStart, start)) {
      end += lace;
      if (lace === LACE_MAX) continue;
      packets.push(file.subarray(start, end));
      start = end;
    }
  }
  const [head, , ...audio] = packets;
  if (end !== file.length || head?.toString('latin1', 0, 8) !== 'OpusHead')
    throw new RangeError('the audio is not an Ogg Opus file');
  return { preSkip: Math.floor(head.readUInt16LE(PRE_SKIP_OFFSET) / GRANULES_PER_SAMPLE), packets: audio };
}
