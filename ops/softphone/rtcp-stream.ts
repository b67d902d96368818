/** RTCP beside one RTP stream, on a port of its own: says how the other side is heard, and listens how we are. */
import { createSocket, type Socket } from 'node:dgram';
import { readRtcp, Reception, shortTime, writeRtcp } from './rtcp.js';
import { SrtcpContext } from './srtcp.js';
import { isSameKey } from './srtp.js';

/** What the other side has said last of our stream. */
export interface HeardThere {
  readonly lossPercent: number;
  readonly jitterMs: number;
  /** Undefined: it has not heard a report of ours yet. */
  readonly roundTripMs: number | undefined;
}

export interface RtcpRemote {
  readonly address: string;
  readonly port: number;
  /** Master key and salt; undefined: RTCP. */
  readonly theirKey: Buffer | undefined;
  readonly ourKey: Buffer | undefined;
}

export interface Sent {
  readonly timestamp: number;
  readonly packets: number;
  readonly bytes: number;
}

/** Of other sides in one report (RFC 3550 6.4.1). */
const BLOCKS_MAX = 31;

export class RtcpStream {
  readonly #source: number;
  readonly #everyMs: number;
  readonly #now: () => number;
  readonly #socket: Socket = createSocket('udp4');
  readonly #heard = new Map<number, Reception>();
  #name = '';
  #remote: RtcpRemote | undefined;
  #outbound: SrtcpContext | undefined;
  #inbound: SrtcpContext | undefined;
  #nextMs: number | undefined;
  #packetsBefore = 0;
  #heardThere: HeardThere | undefined;

  /** @param source of our RTP stream @param now in ms, by any clock that goes on */
  constructor(source: number, everyMs: number, now: () => number) {
    [this.#source, this.#everyMs, this.#now] = [source, everyMs, now];
    this.#socket.on('message', (packet) => {
      this.#receive(packet);
    });
    this.#socket.on('error', () => undefined);
  }

  /** @returns the port */
  async open(address: string): Promise<number> {
    await new Promise<void>((resolve, reject) => {
      this.#socket.once('error', reject);
      this.#socket.bind(0, address, resolve);
    });
    this.#name = `${String(this.#source)}@${address}`;
    return this.#socket.address().port;
  }

  connect(remote: RtcpRemote): void {
    const { ourKey, theirKey } = remote;
    const before = this.#remote;
    this.#remote = remote;
    if (!isSameKey(before?.ourKey, ourKey))
      this.#outbound = ourKey === undefined ? undefined : new SrtcpContext(ourKey);
    if (!isSameKey(before?.theirKey, theirKey))
      this.#inbound = theirKey === undefined ? undefined : new SrtcpContext(theirKey);
  }

  get heardThere(): HeardThere | undefined {
    return this.#heardThere;
  }

  /** @param packet RTP that has come in, not encrypted any more */
  hear(packet: Buffer, nowMs: number): void {
    const [source, sequence] = [packet.readUInt32BE(8), packet.readUInt16BE(2)];
    const known = this.#heard.get(source) ?? new Reception(source, sequence);
    this.#heard.set(source, known);
    known.onPacket(sequence, packet.readUInt32BE(4), nowMs);
  }

  /** Sends a report when one is due. Half the time before the first one (6.2). */
  tick(sent: Sent): void {
    const nowMs = this.#now();
    this.#nextMs ??= nowMs + this.#everyMs / 2;
    if (this.#remote === undefined || nowMs < this.#nextMs) return;
    this.#nextMs = nowMs + this.#everyMs;
    const sender = sent.packets > this.#packetsBefore ? { ...sent, nowMs } : undefined;
    this.#packetsBefore = sent.packets;
    const blocks = [...this.#heard.values()].slice(-BLOCKS_MAX).map((one) => one.takeBlock(nowMs));
    const packet = writeRtcp(this.#source, this.#name, sender, blocks);
    const { port, address } = this.#remote;
    // The port after the last one.
    if (port > 65_535) return;
    this.#socket.send(this.#outbound?.protect(packet) ?? packet, port, address, () => undefined);
  }

  close(): void {
    this.#socket.close();
  }

  #receive(sealed: Buffer): void {
    const nowMs = this.#now();
    const packet = this.#inbound === undefined ? sealed : this.#inbound.unprotect(sealed);
    for (const { from, stamp, blocks } of packet === undefined ? [] : readRtcp(packet)) {
      if (stamp !== undefined) this.#heard.get(from)?.onSenderReport(stamp, nowMs);
      const ours = blocks.find(({ source }) => source === this.#source);
      if (ours === undefined) continue;
      const { fractionLost, jitter, lastReport, delay } = ours;
      const roundTrip = (shortTime(nowMs) - lastReport - delay) >>> 0;
      this.#heardThere = {
        lossPercent: (fractionLost * 100) / 256,
        jitterMs: jitter / 8,
        roundTripMs: lastReport === 0 ? undefined : (roundTrip * 1000) / 65_536,
      };
    }
  }
}
