/** RTCP for one RTP stream, on a separate port. Sends reception reports and evaluates those of the peer. */
import { createSocket, type Socket } from 'node:dgram';
import { readRtcp, Reception, shortTime, writeRtcp } from './rtcp.js';
import { SrtcpContext } from './srtcp.js';
import { isSameKey } from './srtp.js';

/** The peer's latest reception report on the local stream. */
export interface RemoteReception {
  readonly lossPercent: number;
  readonly jitterMs: number;
  /** Undefined until the peer has received a sender report. */
  readonly roundTripMs: number | undefined;
}

export interface RtcpRemote {
  readonly address: string;
  readonly port: number;
  /** Master key and salt; undefined for unencrypted RTCP. */
  readonly theirKey: Buffer | undefined;
  readonly ourKey: Buffer | undefined;
}

export interface Sent {
  readonly timestamp: number;
  readonly packets: number;
  readonly bytes: number;
}

/** Maximum number of report blocks in one report (RFC 3550 6.4.1). */
const BLOCKS_MAX = 31;

export class RtcpStream {
  readonly #source: number;
  readonly #intervalMs: number;
  readonly #now: () => number;
  readonly #socket: Socket = createSocket('udp4');
  readonly #receptions = new Map<number, Reception>();
  #name = '';
  #remote: RtcpRemote | undefined;
  #outbound: SrtcpContext | undefined;
  #inbound: SrtcpContext | undefined;
  #nextMs: number | undefined;
  #packetsBefore = 0;
  #remoteReception: RemoteReception | undefined;

  /**
   * @param source SSRC of the local RTP stream.
   * @param now Any monotonic clock, in ms.
   */
  constructor(source: number, everyMs: number, now: () => number) {
    [this.#source, this.#intervalMs, this.#now] = [source, everyMs, now];
    this.#socket.on('message', (packet) => {
      this.#receive(packet);
    });
    this.#socket.on('error', () => undefined);
  }

  /** Binds the socket and returns its port. */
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

  get remoteReception(): RemoteReception | undefined {
    return this.#remoteReception;
  }

  /** Updates the reception statistics with a received, decrypted RTP packet. */
  onRtp(packet: Buffer, nowMs: number): void {
    const [source, sequence] = [packet.readUInt32BE(8), packet.readUInt16BE(2)];
    const known = this.#receptions.get(source) ?? new Reception(source, sequence);
    this.#receptions.set(source, known);
    known.onPacket(sequence, packet.readUInt32BE(4), nowMs);
  }

  /** Sends a report if one is due. The first is sent after half the interval (RFC 3550 6.2). */
  tick(sent: Sent): void {
    const nowMs = this.#now();
    this.#nextMs ??= nowMs + this.#intervalMs / 2;
    if (this.#remote === undefined || nowMs < this.#nextMs) return;
    this.#nextMs = nowMs + this.#intervalMs;
    const sender = sent.packets > this.#packetsBefore ? { ...sent, nowMs } : undefined;
    this.#packetsBefore = sent.packets;
    const blocks = [...this.#receptions.values()].slice(-BLOCKS_MAX).map((one) => one.takeBlock(nowMs));
    const packet = writeRtcp(this.#source, this.#name, sender, blocks);
    const { port, address } = this.#remote;
    // The peer's RTP port is 65535, so there is no RTCP port above it.
    if (port > 65_535) return;
    this.#socket.send(this.#outbound?.protect(packet) ?? packet, port, address, () => undefined);
  }

  close(): void {
    this.#socket.close();
  }

  #receive(received: Buffer): void {
    const nowMs = this.#now();
    const packet = this.#inbound === undefined ? received : this.#inbound.unprotect(received);
    for (const { from, stamp, blocks } of packet === undefined ? [] : readRtcp(packet)) {
      if (stamp !== undefined) this.#receptions.get(from)?.onSenderReport(stamp, nowMs);
      const ours = blocks.find(({ source }) => source === this.#source);
      if (ours === undefined) continue;
      const { fractionLost, jitter, lastReport, delay } = ours;
      const roundTrip = (shortTime(nowMs) - lastReport - delay) >>> 0;
      this.#remoteReception = {
        lossPercent: (fractionLost * 100) / 256,
        jitterMs: jitter / 8,
        roundTripMs: lastReport === 0 ? undefined : (roundTrip * 1000) / 65_536,
      };
    }
  }
}
