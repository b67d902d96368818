/** RTCP as telephones speak it (RFC 3550 6): how a stream is sent, and how it is heard. Pure. */

/** What one side says of a stream that it hears (6.4.1). */
export interface ReportBlock {
  /** Whose stream it is. */
  readonly source: number;
  /** Since the report before, of 256. */
  readonly fractionLost: number;
  readonly lost: number;
  /** With the count of its wraps in the upper half. */
  readonly highest: number;
  /** In samples. */
  readonly jitter: number;
  /** Middle of the time stamp of the last sender report; 0: none has come. */
  readonly lastReport: number;
  /** Since then, in 1/65536 s. */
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
  /** Of a sender report: the middle of its time stamp. */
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

/** In 1/65536 s, as 32 bits: what stands in the middle of an NTP time stamp. */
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
 * Each begins with a report and names its sender (6.1).
 * @param sender undefined: nothing was sent since the last one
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
    // Whoever has no wall clock may write the time since some moment of his own (6.4.1).
    report.writeUInt32BE(Math.floor(sender.nowMs / 1000), 8);
    report.writeUInt32BE(Math.floor(((sender.nowMs % 1000) / 1000) * 2 ** 32), 12);
    report.writeUInt32BE(sender.timestamp, 16);
    report.writeUInt32BE(sender.packets, 20);
    report.writeUInt32BE(sender.bytes % 2 ** 32, 24);
  }
  for (const [index, block] of blocks.entries()) writeBlock(report, blocksAt + index * BLOCK_BYTES, block);
  const text = Buffer.from(name, 'latin1');
  // The list of items ends with a zero, and the packet at a multiple of four bytes (6.5).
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

/** @returns the reports of a compound packet; what is something else, or broken, is left out */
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

/** How one stream is heard: appendices A.3 and A.8. */
export class Reception {
  readonly #source: number;
  readonly #first: number;
  #highest: number;
  #received = 0;
  #transit: number | undefined;
  #jitter = 0;
  #before = { expected: 0, received: 0 };
  #report: { readonly stamp: number; readonly atMs: number } | undefined;

  /** @param sequence of its first packet */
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
    // A time stamp that wraps is no jitter.
    if (change < 2 ** 31) this.#jitter += (change - this.#jitter) / 16;
  }

  onSenderReport(stamp: number, nowMs: number): void {
    this.#report = { stamp, atMs: nowMs };
  }

  /** Once for each report: the fraction is of what came since the last one. */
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
