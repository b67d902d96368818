/** Turns the packets of one RTP source, which may be late, reordered or of any length, into 20 ms frames. Pure. */
import type { RtpAudio } from '#cluster/base/rtp-packet.js';
import { decodeALaw, SAMPLES } from '#cluster/base/tone.js';

/** 40 ms. */
const DELAY_SAMPLES = 2 * SAMPLES;
/** A packet that starts more than 160 ms ahead resets the delay. */
const AHEAD_SAMPLES_MAX = 8 * SAMPLES;
/** A power of two, so that an index survives the wrap-around of the timestamp. */
const RING_SAMPLES = 4096;
const DECODED = Int16Array.from({ length: 256 }, (_, byte) => decodeALaw(byte));

export class JitterBuffer {
  /** The samples that `advance` has produced. */
  readonly frame = new Int16Array(SAMPLES);
  readonly #ring = new Int16Array(RING_SAMPLES);
  #ssrc: number | undefined;
  /** The RTP timestamps of the next frame and of the newest packet. */
  #next = 0;
  #newest = 0;

  add({ ssrc, timestamp, samples }: RtpAudio): void {
    const ahead = (timestamp - this.#next) | 0;
    const sinceNewest = (timestamp - this.#newest) | 0;
    if (ssrc !== this.#ssrc || ahead < 0 || ahead > AHEAD_SAMPLES_MAX) {
      const isOvertaken = ssrc === this.#ssrc && sinceNewest <= 0 && sinceNewest > -RING_SAMPLES;
      if (isOvertaken) return;
      this.#ring.fill(0);
      this.#ssrc = ssrc;
      this.#next = (timestamp - DELAY_SAMPLES) | 0;
      this.#newest = timestamp;
    } else if (sinceNewest > 0) this.#newest = timestamp;
    for (let at = 0; at < samples.length; at += 1)
      this.#ring[(timestamp + at) & (RING_SAMPLES - 1)] = DECODED[samples[at] ?? 0] ?? 0;
  }

  /** Fills `frame` with the next 20 ms. Missing audio is silence. */
  advance(): void {
    for (let at = 0; at < SAMPLES; at += 1) {
      const index = (this.#next + at) & (RING_SAMPLES - 1);
      this.frame[at] = this.#ring[index] ?? 0;
      this.#ring[index] = 0;
    }
    this.#next = (this.#next + SAMPLES) | 0;
  }
}
