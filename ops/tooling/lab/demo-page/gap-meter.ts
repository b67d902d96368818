import type { AudioGap } from './protocol.js';

/** Two seconds of audio. Packets that were under way during the cut cannot amount to that. */
const PACKETS_AFTER_CUT = 100;

/** Measures the audio gap of one power cut. */
export class GapMeter {
  #lastMs: number;
  #longest = { fromMs: 0, lengthMs: 0 };
  #packetsLeft = Infinity;

  /** @param lastMs When the last packet before the cut arrived. */
  constructor(lastMs: number) {
    this.#lastMs = lastMs;
  }

  get gap(): AudioGap {
    return { ...this.#longest, isFinal: this.#packetsLeft === 0 };
  }

  onPowerOff(): void {
    this.#packetsLeft = PACKETS_AFTER_CUT;
  }

  onPacket(atMs: number): void {
    if (this.#packetsLeft === 0) return;
    const lengthMs = Math.round(atMs - this.#lastMs);
    if (lengthMs > this.#longest.lengthMs) this.#longest = { fromMs: this.#lastMs, lengthMs };
    this.#lastMs = atMs;
    this.#packetsLeft -= 1;
  }
}
