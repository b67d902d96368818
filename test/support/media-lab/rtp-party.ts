/**
 * An RTP endpoint with free choice of payload types, which records each DTMF digit and the form in which it arrived. It
 * encodes only G.711.
 */
import { randomBytes, randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { decodeMuLaw, encodeALaw, findTone, SAMPLES, toneFrame } from '#cluster/base/tone.js';
import { MASTER_BYTES, SrtpReceiver, SrtpSender, SUITE } from '#ops/softphone/srtp.js';
import { DtmfDetector, dtmfEventPackets, dtmfTonePackets } from '#ops/softphone/telephone-event.js';
import { levelOf, samplesOf } from './heard-tones.js';
import { ADDRESS } from './local-rtpengine.js';

export interface RtpPartyOptions {
  /** Frequency of the tone that it sends. */
  readonly hz: number;
  /** PCMA by default. */
  readonly codec?: 'PCMA' | 'PCMU';
  /** The payload type of telephone events, even in an answer to another type. Without it, digits are tones. */
  readonly events?: number;
  readonly isSecure?: boolean;
}

const HEADER_BYTES = 12;
const PAD = ['123', '456', '789', '*0#'];
const [ROWS_HZ, COLUMNS_HZ] = [
  [697, 770, 852, 941],
  [1209, 1336, 1477],
];
/** A tone counts as a digit once it has lasted this many packets. */
const TONE_PACKETS = 3;

/** Returns the index of the frequency that is clearly present (Goertzel); -1 if there is none. */
function findPresent(samples: readonly number[], frequencies: readonly number[]): number {
  const levels = frequencies.map((hz) => levelOf(samples, hz));
  return Math.max(...levels) > 1200 ? levels.indexOf(Math.max(...levels)) : -1;
}

export class RtpParty {
  /** The digits received, such as `5 as 101` or `5 as tone`. */
  readonly digits: string[] = [];
  readonly options: RtpPartyOptions;
  /** The newest audio packet since it was last cleared. */
  lastAudio: Buffer | undefined;
  /** Collects every audio packet while it is set. */
  audio: Buffer[] | undefined;
  /** The peer's payload type for telephone events. */
  remoteEvents: number | undefined;
  readonly #socket = createSocket('udp4');
  readonly #key = randomBytes(MASTER_BYTES);
  readonly #ssrc = randomInt(1, 2 ** 31);
  readonly #detector = new DtmfDetector();
  readonly #queued: Buffer[] = [];
  readonly #frame: Buffer;
  readonly #type: number;
  #sender: SrtpSender | undefined;
  #receiver: SrtpReceiver | undefined;
  #remote = { port: 0, key: '', tag: '1' };
  #sequence = randomInt(0, 30_000);
  #timestamp = randomInt(0, 2 ** 30);
  #speech: Uint8Array = new Uint8Array();
  #tone = { key: '', packets: 0 };

  private constructor(options: RtpPartyOptions) {
    this.options = options;
    this.#type = options.codec === 'PCMU' ? 0 : 8;
    this.#frame = toneFrame(options.hz, options.codec ?? 'PCMA');
    this.#socket.on('message', (packet) => {
      this.#receive(this.#receiver === undefined ? packet : this.#receiver.unprotect(packet));
    });
  }

  static async open(options: RtpPartyOptions): Promise<RtpParty> {
    const party = new RtpParty(options);
    await once(party.#socket.bind(0, ADDRESS), 'listening');
    return party;
  }

  /** @param hasEvents False for the answer to an offer without telephone events. */
  sdp(hasEvents = true): string {
    const { isSecure = false } = this.options;
    const events = hasEvents && this.options.events !== undefined ? [String(this.options.events)] : [];
    const port = String(this.#socket.address().port);
    return [
      'v=0',
      `o=- ${port} 1 IN IP4 ${ADDRESS}`,
      's=-',
      `c=IN IP4 ${ADDRESS}`,
      't=0 0',
      `m=audio ${port} ${isSecure ? 'RTP/SAVP' : 'RTP/AVP'} ${[this.#type, ...events].join(' ')}`,
      ...events.map((type) => `a=rtpmap:${type} telephone-event/8000`),
      ...(isSecure ? [`a=crypto:${this.#remote.tag} ${SUITE} inline:${this.#key.toString('base64')}`] : []),
      'a=sendrecv',
      '',
    ].join('\r\n');
  }

  /** Applies the peer's offer or answer. */
  connect(sdp: string): void {
    const port = Number(/^m=audio (\d+)/m.exec(sdp)?.[1]);
    const [, tag = '1', key = ''] =
      new RegExp(`^a=crypto:(\\d+) ${SUITE} inline:([^|\\s]+)`, 'm').exec(sdp) ?? [];
    const events = /^a=rtpmap:(\d+) telephone-event\/8000/m.exec(sdp)?.[1];
    this.remoteEvents = events === undefined ? undefined : Number(events);
    if (key !== '') this.#sender ??= new SrtpSender(this.#key);
    if (key !== this.#remote.key) this.#receiver = new SrtpReceiver(Buffer.from(key, 'base64'));
    this.#remote = { port, key, tag };
  }

  /** Sends the next packet. Call it every 20 ms. */
  tick(): void {
    if (this.#remote.port === 0) return;
    this.#timestamp += SAMPLES;
    this.#sequence += 1;
    const packet = this.#queued.shift() ?? this.#audio();
    packet.writeUInt16BE(this.#sequence, 2);
    // The SRTP sender reuses its buffer.
    this.#socket.send(Buffer.from(this.#sender?.protect(packet) ?? packet), this.#remote.port, ADDRESS);
  }

  /** @param type Defaults to the peer's payload type if both sides have one; otherwise the digit is a tone. */
  press(key: string, type = this.options.events && this.remoteEvents): void {
    const codec = { codec: this.options.codec ?? 'PCMA', payloadType: this.#type };
    this.#queued.push(
      ...(type === undefined
        ? dtmfTonePackets(key, codec, this.#timestamp, this.#ssrc)
        : dtmfEventPackets(key, type, this.#timestamp + SAMPLES, this.#ssrc)),
    );
  }

  /** Sends mu-law audio instead of the tone. */
  say(audio: Uint8Array): void {
    this.#speech = this.#type === 0 ? audio : audio.map((byte) => encodeALaw(decodeMuLaw(byte)));
  }

  /** Whether a part of the audio given to `say` has not been sent yet. */
  get isSpeaking(): boolean {
    return this.#speech.length > 0;
  }

  /** The frequency in `lastAudio`; 0 for silence, another codec or no packet. */
  get heardHz(): number {
    const packet = this.lastAudio;
    const isOwnCodec = packet !== undefined && (packet.readUInt8(1) & 0x7f) === this.#type;
    return isOwnCodec ? findTone(packet.subarray(HEADER_BYTES), this.options.codec ?? 'PCMA') : 0;
  }

  close(): void {
    this.#remote.port = 0;
    this.#socket.close();
  }

  #audio(): Buffer {
    const header = Buffer.from([0x80, this.#type, ...Array<number>(HEADER_BYTES - 2).fill(0)]);
    header.writeUInt32BE(this.#timestamp, 4);
    header.writeUInt32BE(this.#ssrc, 8);
    const frame = this.#speech.length < SAMPLES ? this.#frame : this.#speech.subarray(0, SAMPLES);
    this.#speech = this.#speech.subarray(SAMPLES);
    return Buffer.concat([header, frame]);
  }

  #receive(packet: Buffer | undefined): void {
    if (packet === undefined || packet.length <= HEADER_BYTES) return;
    const type = packet.readUInt8(1) & 0x7f;
    if (type >= 96) {
      const key = this.#detector.detect(packet);
      if (key !== undefined) this.digits.push(`${key} as ${String(type)}`);
      return;
    }
    this.lastAudio = packet;
    this.audio?.push(Buffer.from(packet));
    const samples = samplesOf(packet);
    const key = PAD[findPresent(samples, ROWS_HZ)]?.[findPresent(samples, COLUMNS_HZ)] ?? '';
    this.#tone = { key, packets: key === this.#tone.key ? this.#tone.packets + 1 : 1 };
    if (key !== '' && this.#tone.packets === TONE_PACKETS) this.digits.push(`${key} as tone`);
  }
}
