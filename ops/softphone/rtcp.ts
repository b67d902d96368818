/** Encodes and decodes RTCP sender and receiver reports (RFC 3550 6). Pure. */

/** A reception report on one stream (6.4.1). */
export interface ReportBlock {
  /** SSRC of the reported stream. */
  readonly source: number;
  /** Fraction lost since the previous report, in 1/256. */
  readonly fractionLost: number;
  readonly lost: number;
  /** Highest sequence number received, with the cycle count in the upper 16 bits. */
  readonly highest: number;
  /** In samples. */
  readonly jitter: number;
  /** Middle 32 bits of the NTP timestamp of the last sender report; 0 if none was received. */
  readonly lastReport: number;
  /** Delay since that report, in 1/65536 s. */
  readonly delay: number;
}

export interface SenderInfo {
  readonly nowMs: number;
  readonly timestamp: number;
  readonly packets: number;
  readonly bytes: number;
}

export interface RtcpReport {
  readonly from: number;
  /** Middle 32 bits of the NTP timestamp. Present only in a sender report. */
  readonly stamp: number | undefined;
  readonly blocks: readonly ReportBlock[];
}

const SENDER_REPORT = 200;
const RECEIVER_REPORT = 201;
const DESCRIPTION = 202;
const CNAME = 1;
const HEADER_BYTES = 8;
const SENDER_BYTES = 20;
const BLOCK_BYTES = 24;
const LOST_MAX = 0x7f_ffff;
const SAMPLES_PER_MS = 8;

/** Converts ms to the middle 32 bits of an NTP timestamp, in 1/65536 s. */
export function shortTime(ms: number): number {
  return Math.floor((ms * 65_536) / 1000) % 2 ** 32;
}

function openPacket(type: number, count: number, bytes: number, source: number): Buffer {
  const packet = Buffer.alloc(bytes);
  packet[0] = 0x80 | count;
  packet[1] = type;
  packet.writeUInt16BE(bytes / 4 - 1, 2);
  packet.writeUInt32BE(source, 4);
  return packet;
}

function writeBlock(packet: Buffer, at: number, block: ReportBlock): void {
  packet.writeUInt32BE(block.source, at);
  packet.writeUInt8(block.fractionLost, at + 4);
  packet.writeIntBE(Math.min(LOST_MAX, block.lost), at + 5, 3);
  packet.writeUInt32BE(block.highest, at + 8);
  packet.writeUInt32BE(block.jitter, at + 12);
  packet.writeUInt32BE(block.lastReport, at + 16);
  packet.writeUInt32BE(block.delay, at + 20);
}

/**
 * Builds a compound packet: a report followed by the sender's CNAME (6.1).
 * @param sender Undefined if no RTP was sent since the last report.
 */
export function writeRtcp(
  source: number,
  name: string,
  sender: SenderInfo | undefined,
  blocks: readonly ReportBlock[],
): Buffer {
  const blocksAt = HEADER_BYTES + (sender === undefined ? 0 : SENDER_BYTES);
  const type = sender === undefined ? RECEIVER_REPORT : SENDER_REPORT;
  const report = openPacket(type, blocks.length, blocksAt + blocks.length * BLOCK_BYTES, source);
  if (sender !== undefined) {
    // A sender without a wall clock may use the time since an arbitrary instant (6.4.1).
    report.writeUInt32BE(Math.floor(sender.nowMs / 1000), 8);
    report.writeUInt32BE(Math.floor(((sender.nowMs % 1000) / 1000) * 2 ** 32), 12);
    report.writeUInt32BE(sender.timestamp, 16);
    report.writeUInt32BE(sender.packets, 20);
    report.writeUInt32BE(sender.bytes % 2 ** 32, 24);
  }
  for (const [index, block] of blocks.entries()) writeBlock(report, blocksAt + index * BLOCK_BYTES, block);
  const text = Buffer.from(name, 'latin1');
  // The item list ends with a zero byte, and the packet is padded to a multiple of four bytes (6.5).
  const bytes = Math.ceil((HEADER_BYTES + 2 + text.length + 1) / 4) * 4;
  const description = openPacket(DESCRIPTION, 1, bytes, source);
  description[HEADER_BYTES] = CNAME;
  description[HEADER_BYTES + 1] = text.length;
  text.copy(description, HEADER_BYTES + 2);
  return Buffer.concat([report, description]);
}

function readBlock(packet: Buffer, at: number): ReportBlock {
  return {
    source: packet.readUInt32BE(at),
    fractionLost: packet.readUInt8(at + 4),
    lost: packet.readIntBE(at + 5, 3),
    highest: packet.readUInt32BE(at + 8),
    jitter: packet.readUInt32BE(at + 12),
    lastReport: packet.readUInt32BE(at + 16),
    delay: packet.readUInt32BE(at + 20),
  };
}

/** Returns the reports in a compound packet, skipping other packet types and malformed data. */
export function readRtcp(compound: Buffer): readonly RtcpReport[] {
  const reports: RtcpReport[] = [];
  for (let rest = compound; rest.length >= HEADER_BYTES;) {
    const bytes = (rest.readUInt16BE(2) + 1) * 4;
    const packet = rest.subarray(0, bytes);
    rest = rest.subarray(bytes);
    const [type, count] = [packet[1], (packet[0] ?? 0) & 0x1f];
    if (type !== SENDER_REPORT && type !== RECEIVER_REPORT) continue;
    const blocksAt = HEADER_BYTES + (type === SENDER_REPORT ? SENDER_BYTES : 0);
    if (packet.length < blocksAt + count * BLOCK_BYTES) break;
    reports.push({
      from: packet.readUInt32BE(4),
      stamp: type === SENDER_REPORT ? packet.readUInt32BE(10) : undefined,
      blocks: Array.from({ length: count }, (_, index) => readBlock(packet, blocksAt + index * BLOCK_BYTES)),
    });
  }
  return reports;
}

/** Reception statistics of one stream (RFC 3550 appendices A.3 and A.8). */
export class Reception {
  readonly #source: number;
  readonly #first: number;
  #highest: number;
  #received = 0;
  #transit: number | undefined;
  #jitter = 0;
  #before = { expected: 0, received: 0 };
  #report: { readonly stamp: number; readonly atMs: number } | undefined;

  /** @param sequence Sequence number of the first packet. */
  constructor(source: number, sequence: number) {
    this.#source = source;
    [this.#first, this.#highest] = [sequence, sequence];
  }

  onPacket(sequence: number, timestamp: number, nowMs: number): void {
    this.#received += 1;
    const ahead = (sequence - this.#highest) & 0xffff;
    if (ahead < 0x8000) this.#highest += ahead;
    const transit = nowMs * SAMPLES_PER_MS - timestamp;
    const change = Math.abs(transit - (this.#transit ?? transit));
    this.#transit = transit;
    // A timestamp wraparound is not jitter.
    if (change < 2 ** 31) this.#jitter += (change - this.#jitter) / 16;
  }

  onSenderReport(stamp: number, nowMs: number): void {
    this.#report = { stamp, atMs: nowMs };
  }

  /**
   * Builds the report block. Call it once per report: the loss fraction covers the interval since the previous call.
   */
  takeBlock(nowMs: number): ReportBlock {
    const expected = this.#highest - this.#first + 1;
    const expectedNow = expected - this.#before.expected;
    const lostNow = expectedNow - (this.#received - this.#before.received);
    this.#before = { expected, received: this.#received };
    return {
      source: this.#source,
      fractionLost: lostNow <= 0 ? 0 : Math.min(255, Math.floor((lostNow * 256) / expectedNow)),
      lost: expected - this.#received,
      highest: this.#highest,
      jitter: Math.floor(this.#jitter),
      lastReport: this.#report?.stamp ?? 0,
      delay: this.#report === undefined ? 0 : shortTime(nowMs - this.#report.atMs),
    };
  }
}
