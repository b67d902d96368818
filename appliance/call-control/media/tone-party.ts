/**
 * An in-process RTP endpoint that sends one tone and listens for another, to verify that a path carries audio as well
 * as signalling. Uses PCMA with 20 ms packets (RFC 3551).
 */
import { createSocket, type Socket } from 'node:dgram';
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import { findTone, pairFrame, SAMPLES, toneFrame } from '#cluster/base/tone.js';
import type { TonePartyPort } from '../ports/tone-party-port.js';
import { frequenciesOf, ToneDetector } from './tone-detector.js';

const HEADER_BYTES = 12;
const PCMA = 8;
const FRAME_MS = 20;
/** Number of frames, at fifty per second, in which a tone must be detected. */
const HEARD_MIN = 10;
/** The frames of a key press, and of the pause before it. */
const KEY_FRAMES = 5;
/** rtpengine passes on 40 ms of a tone before it turns it into an event (measured). That remnant must not count as the key. */
const KEY_MS_MIN = 70;
/** The delay of an echo, which is long enough to tell it from the handset's own sidetone. */
const ECHO_FRAMES = 20;
const SILENCE = toneFrame(0, 'PCMA');

export class ToneParty implements TonePartyPort {
  readonly #socket: Socket;
  readonly #clock: Clock;
  readonly #packet: Buffer;
  /** The number of frames with each tone, by frequency. */
  readonly #frames = new Map<number, number>();
  readonly #listeners = new Map<number, () => void>();
  /** The frames still to be sent. The last one is repeated. */
  #pattern: Buffer[] = [];
  /** Received samples that do not fill a frame yet, because a carrier may use another packet time. */
  #rest: Buffer = Buffer.alloc(0);
  #keys: ToneDetector | undefined;
  #sequence: number;
  #timestamp: number;
  #onEcho: (() => void) | undefined;
  #timer: Timer | undefined;
  #relayAddress: string | undefined;

  readonly sdp: string;

  private constructor(socket: Socket, address: string, hz: number, clock: Clock, rng: Rng) {
    this.#socket = socket;
    this.#clock = clock;
    this.#sequence = rng.integer(0, 65_535);
    this.#timestamp = rng.integer(0, 2 ** 31);
    this.#packet = Buffer.concat([Buffer.alloc(HEADER_BYTES), toneFrame(hz, 'PCMA')]);
    this.#packet[0] = 0x80;
    this.#packet[1] = PCMA;
    this.#packet.writeUInt32BE(rng.integer(1, 2 ** 31), 8);
    this.sdp = [
      'v=0',
      `o=- 1 1 IN IP4 ${address}`,
      's=-',
      `c=IN IP4 ${address}`,
      't=0 0',
      `m=audio ${String(socket.address().port)} RTP/AVP 8`,
      'a=rtpmap:8 PCMA/8000',
      'a=sendrecv',
      '',
    ].join('\r\n');
    socket.on('message', (packet) => {
      if (packet.length > HEADER_BYTES && ((packet[1] ?? 0) & 0x7f) === PCMA) this.#hear(packet);
    });
  }

  /**
   * Opens an endpoint on a free port.
   * @param address An address of this node.
   * @param hz A multiple of 50 from 300 to 3400.
   * @param relayAddress Where to send instead of the address in the SDP, which behind NAT is not on this node.
   * @throws The system error if the socket cannot be bound.
   */
  static async open(
    address: string,
    hz: number,
    clock: Clock,
    rng: Rng,
    relayAddress?: string,
  ): Promise<ToneParty> {
    const socket = createSocket('udp4');
    await new Promise<void>((resolve, reject) => {
      socket.once('error', reject);
      socket.bind(0, address, resolve);
    });
    socket.removeAllListeners('error');
    // Ignore send errors: the tone is then not detected, which is the test result.
    socket.on('error', () => undefined);
    const party = new ToneParty(socket, address, hz, clock, rng);
    party.#relayAddress = relayAddress;
    return party;
  }

  sendToneTo(sdp: string): void {
    const address = this.#relayAddress ?? /^c=IN IP4 (\S+)/m.exec(sdp)?.[1];
    const port = Number(/^m=audio (\d+) /m.exec(sdp)?.[1] ?? 0);
    if (address === undefined || port === 0 || port > 65_535 || this.#timer !== undefined) return;
    let dueMs = this.#clock.monotonicMs();
    const send = (): void => {
      this.#sequence = (this.#sequence + 1) & 0xffff;
      this.#timestamp = (this.#timestamp + SAMPLES) >>> 0;
      this.#packet.writeUInt16BE(this.#sequence, 2);
      this.#packet.writeUInt32BE(this.#timestamp, 4);
      const frame = this.#pattern.shift() ?? (this.#onEcho && SILENCE);
      frame?.copy(this.#packet, HEADER_BYTES);
      this.#socket.send(Buffer.from(this.#packet), port, address, () => undefined);
      // Timers are late. A stream that fell behind would drain the jitter buffer of a gateway.
      dueMs += FRAME_MS;
      this.#timer = this.#clock.schedule(Math.max(0, dueMs - this.#clock.monotonicMs()), send);
    };
    send();
  }

  echoTo(sdp: string, onPacket: () => void): void {
    this.#onEcho = onPacket;
    this.sendToneTo(sdp);
  }

  onHeard(hz: number, listener: () => void): void {
    this.#listeners.set(hz, listener);
  }

  sendPattern(keys: string, counted: { readonly hz: number; readonly forMs: number }, lastHz: number): void {
    const repeat = (hz: number, length: number): Buffer[] =>
      Array<Buffer>(length).fill(toneFrame(hz, 'PCMA'));
    const pause = repeat(0, KEY_FRAMES);
    const presses = keys
      .split('')
      .flatMap((key) => [...pause, ...pause.map((_, at) => pairFrame(frequenciesOf(key), at, 'PCMA'))]);
    this.#pattern = [
      ...presses,
      ...pause,
      ...repeat(counted.hz, counted.forMs / FRAME_MS),
      ...repeat(lastHz, 1),
    ];
  }

  onKey(listener: (key: string) => void): void {
    this.#keys = new ToneDetector(({ key, durationMs }) => {
      if (durationMs >= KEY_MS_MIN) listener(key);
    });
  }

  heardMs(hz: number): number {
    return (this.#frames.get(hz) ?? 0) * FRAME_MS;
  }

  close(): void {
    this.#timer?.cancel();
    this.#socket.close();
  }

  #hear(packet: Buffer): void {
    this.#keys?.push(packet);
    this.#rest = Buffer.concat([this.#rest, packet.subarray(HEADER_BYTES)]);
    for (; this.#rest.length >= SAMPLES; this.#rest = this.#rest.subarray(SAMPLES)) {
      const frame = this.#rest.subarray(0, SAMPLES);
      if (this.#onEcho === undefined) this.#count(findTone(frame, 'PCMA'));
      else this.#echo(frame);
    }
    this.#onEcho?.();
  }

  /** Restores the delay after a pause in the audio, and drops what would make it grow. */
  #echo(frame: Buffer): void {
    if (this.#pattern.length === 0) this.#pattern = Array<Buffer>(ECHO_FRAMES).fill(SILENCE);
    if (this.#pattern.length < 2 * ECHO_FRAMES) this.#pattern.push(frame);
  }

  #count(hz: number): void {
    const frames = (this.#frames.get(hz) ?? 0) + 1;
    this.#frames.set(hz, frames);
    if (frames === HEARD_MIN) this.#listeners.get(hz)?.();
  }
}
