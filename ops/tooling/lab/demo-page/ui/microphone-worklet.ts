/** Runs on the audio thread. Averages the microphone down to 8 kHz and posts it in blocks of 100 ms. */

// TypeScript has no library for the scope of an audio worklet.
declare const sampleRate: number;
declare const AudioWorkletProcessor: new () => { readonly port: MessagePort };
declare function registerProcessor(name: string, processor: typeof AudioWorkletProcessor): void;

const RATE = 8000;
const BLOCK_SAMPLES = 800;

class Downsampler extends AudioWorkletProcessor {
  readonly #block: number[] = [];
  #sum = 0;
  #count = 0;
  #phase = 0;

  process(inputs: Float32Array[][]): boolean {
    for (const sample of inputs[0]?.[0] ?? []) {
      this.#sum += Math.max(-1, Math.min(1, sample));
      this.#count += 1;
      this.#phase += RATE;
      if (this.#phase < sampleRate) continue;
      this.#block.push((this.#sum / this.#count) * 32_767);
      this.#phase -= sampleRate;
      this.#sum = 0;
      this.#count = 0;
    }
    if (this.#block.length >= BLOCK_SAMPLES)
      this.port.postMessage(Int16Array.from(this.#block.splice(0, BLOCK_SAMPLES)).buffer);
    return true;
  }
}

registerProcessor('downsampler', Downsampler);
