/** Adds up 20 ms frames and makes one RTP stream of PCMA from the sums (RFC 3550, RFC 3551). */
import type { Rng } from '#cluster/base/rng.js';
import { encodeALaw, SAMPLES } from '#cluster/base/tone.js';

const HEADER_BYTES = 12;
const PCMA = 8;
/** Indexed by the upper 13 bits of a sample, which are all that A-law keeps. */
const ENCODED = Uint8Array.from({ length: 8192 }, (_, index) => encodeALaw((index - 4096) * 8 + 4));
const SUM = new Int32Array(SAMPLES);

export class MixEncoder {
  readonly #rng: Rng;
  #ssrc = 0;
  #sequence = 0;

  constructor(rng: Rng) {
    this.#rng = rng;
  }

  /** @param frameNumber The number of 20 ms periods since any fixed time. */
  encode(frames: readonly Int16Array[], frameNumber: number): Buffer {
    // A new stream starts before the sequence number wraps, so that SRTP never needs a rollover counter, which rtpengine
    // loses in a restart.
    if (this.#sequence === 0) this.#ssrc = this.#rng.integer(1, 2 ** 31);
    const packet = Buffer.allocUnsafe(HEADER_BYTES + SAMPLES);
    packet[0] = 0x80;
    packet[1] = PCMA;
    packet.writeUInt16BE(this.#sequence, 2);
    this.#sequence = (this.#sequence + 1) & 0xffff;
    packet.writeUInt32BE((frameNumber * SAMPLES) >>> 0, 4);
    packet.writeUInt32BE(this.#ssrc, 8);
    SUM.fill(0);
    for (const frame of frames)
      for (let at = 0; at < SAMPLES; at += 1) SUM[at] = (SUM[at] ?? 0) + (frame[at] ?? 0);
    for (let at = 0; at < SAMPLES; at += 1) {
      const sample = Math.max(-32_768, Math.min(32_767, SUM[at] ?? 0));
      packet[HEADER_BYTES + at] = ENCODED[(sample >> 3) + 4096] ?? 0;
    }
    return packet;
  }
}
