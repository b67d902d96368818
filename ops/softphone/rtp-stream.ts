/** The RTP stream of one softphone call. Sends real audio and records which tones it received and when. */
import { createSocket, type Socket } from 'node:dgram';
import { isIPv4 } from 'node:net';
import type { Clock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import { RtcpStream, type RemoteReception } from './rtcp-stream.js';
import { SequenceLedger } from './sequence-ledger.js';
import { isSameKey, SrtpReceiver, SrtpSender } from './srtp.js';
import { DtmfDetector, dtmfEventPackets, dtmfTonePackets } from './telephone-event.js';
import {
  decodeALaw,
  decodeMuLaw,
  encodeALaw,
  encodeMuLaw,
  findTone,
  findTones,
  SAMPLES,
  toneFrame,
  type Codec,
} from '#cluster/base/tone.js';

export interface HeardTone {
  readonly atMs: number;
  /** 0: silence. */
  readonly hz: number;
}

export interface RtpReport {
  readonly sent: number;
  readonly received: number;
  /** Derived from the sequence numbers, summed over all received streams. */
  readonly lost: number;
  readonly duplicates: number;
  readonly reordered: number;
  /** Packets that failed SRTP authentication, were not RTP, or had a payload type that was not negotiated. */
  readonly refused: number;
  readonly longestGapMs: number;
  /** Time since the last packet; undefined if none has arrived since the last reset. */
  readonly quietMs: number | undefined;
  /** Synchronisation sources, in order of first reception. */
  readonly sources: number;
  readonly ssrcs: readonly number[];
  readonly payloadTypes: readonly number[];
  /** Tones received since the last reset: one sample per 200 ms in which audio arrived. */
  readonly heard: readonly HeardTone[];
  /** All tones in the newest of those samples, such as the other parties of a conference. */
  readonly tones: readonly number[];
  readonly keys: string;
  /** The peer's RTCP report on the local stream. */
  readonly remoteReception: RemoteReception | undefined;
}

export interface RtpRemote {
  readonly address: string;
  readonly port: number;
  readonly rtcpPort: number;
  readonly codec: Codec;
  readonly payloadType: number;
  /** Payload types in the local SDP. Strict phones play no others. */
  readonly ownTypes: readonly number[];
  readonly keyType: number | undefined;
  /** The peer's master key and salt; undefined for unencrypted RTP. */
  readonly theirKey: Buffer | undefined;
  readonly ourKey: Buffer | undefined;
  readonly isSending: boolean;
}

export interface RtpOptions {
  /** Frequency of the tone to send. */
  readonly hz: number;
  /** Sends one packet every this many 20 ms ticks; 0 sends none. */
  readonly rtpEvery: number;
  /** Sequence number of the first packet; random if undefined. */
  readonly firstSequence: number | undefined;
  /** Drops one in this many packets; 0 drops none. */
  readonly loseEvery: number;
  /** Interval between RTCP reports; 0 disables RTCP. */
  readonly rtcpIntervalMs: number;
  /** See `OpenUaCommand`. */
  readonly isStrictSrtp?: boolean;
  readonly clock: Clock;
  readonly rng: Rng;
  /** Called at the end of each received DTMF digit. */
  readonly onKey: (key: string) => void;
}

const HEADER_BYTES = 12;
const TONE_SAMPLE_INTERVAL_MS = 200;
/** An SRTP receiver can follow only jumps of less than half the sequence number space (RFC 3711 3.3.1). */
const SKIPPED_AT_ONCE = 20_000;
const HEARD_MAX = 3000;
/** Half a second. */
const STREAM_BACKLOG_BYTES = 4000;
const SSRCS_MAX = 64;
/** RTP and RTCP on one port: RFC 5761 4. */
const RTCP_TYPE_MIN = 192;
const G711 = new Map<number, Codec>([
  [0, 'PCMU'],
  [8, 'PCMA'],
]);

const PAYLOADS = new Map<string, Buffer>();

/** Returns the payload of a tone, cached for all calls of the process. */
function payloadOf(hz: number, codec: Codec): Buffer {
  const key = `${codec} ${String(hz)}`;
  const known = PAYLOADS.get(key) ?? toneFrame(hz, codec);
  PAYLOADS.set(key, known);
  return known;
}

/**
 * A synchronous lookup, so that dgram sends immediately. The default takes an event-loop turn, by which time the packet
 * buffer has been overwritten.
 */
function lookupSync(
  address: string,
  _: unknown,
  done: (error: null, address: string, family: number) => void,
): void {
  done(null, address, 4);
}

export class RtpStream {
  readonly #options: RtpOptions;
  readonly #socket: Socket = createSocket({ type: 'udp4', lookup: lookupSync });
  readonly #ssrc: number;
  readonly #rtcp: RtcpStream | undefined;
  #sequence: number;
  #timestamp: number;
  #ticks = 0;
  #numbersToSkip = 0;
  #isPausing = true;
  #remote: RtpRemote | undefined;
  #packet = Buffer.alloc(0);
  #outbound: SrtpSender | undefined;
  #inbound: SrtpReceiver | undefined;
  #sent = 0;
  #received = 0;
  #refused = 0;
  #longestGapMs = 0;
  #lastMs: number | undefined;
  #heardMs = -Infinity;
  #heard: HeardTone[] = [];
  #sampled: readonly [payload: Uint8Array, codec: Codec] | undefined;
  readonly #ledgers = new Map<number, SequenceLedger>();
  readonly #payloadTypes = new Set<number>();
  readonly #dtmfDetector = new DtmfDetector();
  #keys = '';
  #isClosed = false;
  readonly #keyPackets: Buffer[] = [];
  /** Mu-law audio that has not been sent yet. */
  #speech: Uint8Array = new Uint8Array();
  /** Stops all sending, as if the phone had lost power. */
  isMuted = false;
  /** Receives the audio of each packet as mu-law. */
  onAudio: ((audio: Uint8Array) => void) | undefined;

  constructor(options: RtpOptions) {
    const { rng } = options;
    this.#options = options;
    this.#ssrc = rng.integer(1, 2 ** 31);
    this.#sequence = options.firstSequence ?? rng.integer(0, 65_535);
    this.#timestamp = rng.integer(0, 2 ** 31);
    const { rtcpIntervalMs, clock } = options;
    if (rtcpIntervalMs > 0)
      this.#rtcp = new RtcpStream(this.#ssrc, rtcpIntervalMs, () => clock.monotonicMs());
    this.#socket.on('message', (packet) => {
      this.#receive(packet);
    });
    this.#socket.on('error', () => undefined);
  }

  /** Binds the sockets and returns the RTP and RTCP ports. */
  async open(address: string): Promise<{ readonly port: number; readonly rtcpPort: number | undefined }> {
    await new Promise<void>((resolve, reject) => {
      this.#socket.once('error', reject);
      this.#socket.bind(0, address, resolve);
    });
    return { port: this.#socket.address().port, rtcpPort: await this.#rtcp?.open(address) };
  }

  connect(remote: RtpRemote): void {
    const before = this.#remote;
    this.#remote = remote;
    this.#packet = Buffer.concat([Buffer.alloc(HEADER_BYTES), payloadOf(this.#options.hz, remote.codec)]);
    this.#packet[0] = 0x80;
    this.#packet.writeUInt32BE(this.#ssrc, 8);
    // Rollover counters carry over to a new key, but restart if the address or port changes (RFC 4568 7.1.4).
    const isSameEndpoint = before?.address === remote.address && before.port === remote.port;
    const { ourKey, theirKey } = remote;
    if (!isSameKey(before?.ourKey, ourKey))
      this.#outbound = ourKey && new SrtpSender(ourKey, isSameEndpoint ? this.#outbound : undefined);
    const keepsKey = this.#options.isStrictSrtp === true && this.#inbound !== undefined;
    if (!keepsKey && !isSameKey(before?.theirKey, theirKey))
      this.#inbound = theirKey && new SrtpReceiver(theirKey, isSameEndpoint ? this.#inbound : undefined);
    this.#rtcp?.connect({ ...remote, port: remote.rtcpPort });
  }

  /**
   * Called every 20 ms. During a pause the timestamp advances but the sequence number does not, or pauses would look
   * like loss.
   */
  tick(): void {
    const remote = this.#remote;
    this.#timestamp = (this.#timestamp + SAMPLES) >>> 0;
    this.#ticks += 1;
    if (remote === undefined || this.#isClosed || this.isMuted || !canReach(remote)) return;
    const key = this.#keyPackets.shift();
    if (key !== undefined) this.#send(key, remote);
    else if (remote.isSending && this.#isDue()) this.#sendTone(remote);
    else if (!remote.isSending) this.#isPausing = true;
    this.#rtcp?.tick({ timestamp: this.#timestamp, packets: this.#sent, bytes: this.#sent * SAMPLES });
  }

  /**
   * Sends a 100 ms DTMF digit, in-band if the peer did not negotiate telephone-event.
   * @throws Error if the digit is invalid or the stream is not connected.
   */
  press(key: string): void {
    const remote = this.#remote;
    if (remote === undefined) throw new Error('the remote RTP address is not set');
    const { keyType: type } = remote;
    const [stamp, ssrc] = [this.#timestamp, this.#ssrc];
    this.#keyPackets.push(
      ...(type === undefined
        ? dtmfTonePackets(key, remote, stamp, ssrc)
        : dtmfEventPackets(key, type, stamp, ssrc)),
    );
  }

  /** Sends mu-law audio instead of the tone. */
  say(audio: Uint8Array): void {
    this.#speech = audio;
  }

  /** Appends live mu-law audio. It is dropped while much is still unsent, which bounds its delay. */
  stream(audio: Uint8Array): void {
    if (this.#speech.length < STREAM_BACKLOG_BYTES) this.#speech = Buffer.concat([this.#speech, audio]);
  }

  /** Makes the next packets skip this many sequence numbers in total, to simulate a long call. */
  skip(numbers: number): void {
    this.#numbersToSkip += numbers;
  }

  report(): RtpReport {
    const ledgers = [...this.#ledgers.values()];
    const sum = (of: (ledger: SequenceLedger) => number): number =>
      ledgers.reduce((total, ledger) => total + of(ledger), 0);
    return {
      sent: this.#sent,
      received: this.#received,
      refused: this.#refused,
      lost: sum(({ lost }) => lost),
      duplicates: sum(({ duplicates }) => duplicates),
      reordered: sum(({ reordered }) => reordered),
      longestGapMs: this.#longestGapMs,
      quietMs: this.#lastMs === undefined ? undefined : this.#options.clock.monotonicMs() - this.#lastMs,
      sources: this.#ledgers.size,
      ssrcs: [...this.#ledgers.keys()],
      payloadTypes: [...this.#payloadTypes],
      heard: this.#heard,
      tones: this.#sampled === undefined ? [] : findTones(...this.#sampled),
      keys: this.#keys,
      remoteReception: this.#rtcp?.remoteReception,
    };
  }

  /** Clears the received tones and gap measurements. The counters are kept. */
  reset(): void {
    this.#heard = [];
    this.#sampled = undefined;
    this.#longestGapMs = 0;
    this.#lastMs = undefined;
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#socket.close();
    this.#rtcp?.close();
  }

  #isDue(): boolean {
    const { rtpEvery } = this.#options;
    // Like a phone that suppresses silence, it always sends speech.
    return this.#speech.length >= SAMPLES || (rtpEvery > 0 && this.#ticks % rtpEvery === 0);
  }

  #sendTone(remote: RtpRemote): void {
    const packet = this.#speech.length < SAMPLES ? this.#packet : this.#takeSpeech(remote.codec);
    // The marker bit flags the first packet after a pause (RFC 3551 4.1).
    packet[1] = remote.payloadType | (this.#isPausing ? 0x80 : 0);
    packet.writeUInt32BE(this.#timestamp, 4);
    this.#isPausing = false;
    this.#send(packet, remote);
  }

  #takeSpeech(codec: Codec): Buffer {
    const frame = this.#speech.subarray(0, SAMPLES);
    this.#speech = this.#speech.subarray(SAMPLES);
    const payload = codec === 'PCMU' ? frame : frame.map((byte) => encodeALaw(decodeMuLaw(byte)));
    return Buffer.concat([this.#packet.subarray(0, HEADER_BYTES), payload]);
  }

  #send(packet: Buffer, { port, address }: RtpRemote): void {
    const skipped = Math.min(this.#numbersToSkip, SKIPPED_AT_ONCE);
    this.#numbersToSkip -= skipped;
    this.#sequence = (this.#sequence + skipped + 1) & 0xffff;
    packet.writeUInt16BE(this.#sequence, 2);
    this.#sent += 1;
    const { loseEvery } = this.#options;
    if (loseEvery > 0 && this.#sent % loseEvery === 0) return;
    this.#socket.send(this.#outbound?.protect(packet) ?? packet, port, address);
  }

  #receive(received: Buffer): void {
    const type = received.length < HEADER_BYTES ? RTCP_TYPE_MIN : (received[1] ?? 0);
    if (type >= RTCP_TYPE_MIN && type < 224) return;
    const packet =
      this.#inbound === undefined ? received : this.#inbound.unprotect(received, this.#options.isStrictSrtp);
    if (packet === undefined || (packet[0] ?? 0) >> 6 !== 2) {
      this.#refused += 1;
      return;
    }
    const nowMs = this.#options.clock.monotonicMs();
    this.#count(packet, nowMs);
    this.#decode(packet, type & 0x7f, nowMs);
  }

  #decode(packet: Buffer, payloadType: number, nowMs: number): void {
    const codec = G711.get(payloadType);
    const isKnown = this.#remote?.ownTypes.includes(payloadType) !== false;
    if (payloadType === this.#remote?.keyType) this.#receiveDtmf(packet);
    else if (codec !== undefined && isKnown) this.#receiveAudio(packet, codec, nowMs);
    else this.#refused += 1;
  }

  #count(packet: Buffer, nowMs: number): void {
    this.#received += 1;
    this.#rtcp?.onRtp(packet, nowMs);
    if (this.#lastMs !== undefined) this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - this.#lastMs);
    this.#lastMs = nowMs;
    this.#payloadTypes.add((packet[1] ?? 0) & 0x7f);
    const source = packet.readUInt32BE(8);
    let ledger = this.#ledgers.get(source);
    if (ledger === undefined) {
      if (this.#ledgers.size >= SSRCS_MAX) return;
      ledger = new SequenceLedger();
      this.#ledgers.set(source, ledger);
    }
    ledger.note(packet.readUInt16BE(2));
  }

  #receiveDtmf(packet: Buffer): void {
    const key = this.#dtmfDetector.detect(packet);
    if (key === undefined) return;
    this.#keys += key;
    this.#options.onKey(key);
  }

  #receiveAudio(packet: Buffer, codec: Codec, nowMs: number): void {
    this.onAudio?.(toMuLaw(packet.subarray(HEADER_BYTES), codec));
    if (nowMs - this.#heardMs < TONE_SAMPLE_INTERVAL_MS) return;
    this.#heardMs = nowMs;
    this.#sampled = [Uint8Array.from(packet.subarray(HEADER_BYTES)), codec];
    if (this.#heard.length < HEARD_MAX)
      this.#heard.push({ atMs: nowMs, hz: findTone(packet.subarray(HEADER_BYTES), codec) });
  }
}

function toMuLaw(payload: Uint8Array, codec: Codec): Uint8Array {
  return codec === 'PCMU' ? payload : payload.map((byte) => encodeMuLaw(decodeALaw(byte)));
}

/** 0.0.0.0 is the way to signal hold before RFC 3264; port 0 is a rejected stream. */
function canReach({ address, port }: RtpRemote): boolean {
  return port > 0 && port < 65_536 && address !== '0.0.0.0' && isIPv4(address);
}
