/** Signal processing for telephone audio. Samples range from -1 to 1. Pure. */

export const TELEPHONE_RATE = 8000;
export const RECOGNISER_RATE = 16_000;

const FFT_SIZE = 256;
const COSINES = Float32Array.from({ length: FFT_SIZE }, (_, n) => Math.cos((2 * Math.PI * n) / FFT_SIZE));
const SINES = Float32Array.from({ length: FFT_SIZE }, (_, n) => Math.sin((2 * Math.PI * n) / FFT_SIZE));
const BIT_REVERSED = Uint8Array.from({ length: FFT_SIZE }, (_, n) =>
  parseInt(Array.from(n.toString(2).padStart(8, '0')).reverse().join(''), 2),
);

/** One half of a Hann-windowed sinc, sampled midway between the input samples. */
const INTERPOLATION_TAPS = Float32Array.from({ length: 16 }, (_, index) => {
  const angle = Math.PI * (index + 0.5);
  return (Math.sin(angle) / angle) * (0.5 + 0.5 * Math.cos(angle / 16));
});

/** Returns the level in dB relative to full scale, without the DC component. */
export function levelOf(samples: Float32Array): number {
  let [sum, squares] = [0, 0];
  for (const sample of samples) {
    sum += sample;
    squares += sample * sample;
  }
  return 10 * Math.log10(Math.max(1e-10, squares / samples.length - (sum / samples.length) ** 2));
}

/** Returns the power in 128 bands of 31.25 Hz, for a frame of at most 256 samples at 8 kHz. */
export function powerSpectrum(frame: Float32Array): Float32Array {
  const [real, imaginary] = [new Float32Array(FFT_SIZE), new Float32Array(FFT_SIZE)];
  for (const [n, sample] of frame.entries())
    real[BIT_REVERSED[n] ?? 0] = sample * Math.sin((Math.PI * (n + 0.5)) / frame.length) ** 2;
  for (let half = 1; half < FFT_SIZE; half *= 2) {
    for (let pair = 0; pair < FFT_SIZE / 2; pair += 1) {
      const low = 2 * pair - (pair % half);
      const high = low + half;
      const turn = ((pair % half) * FFT_SIZE) / (2 * half);
      const [cosine, sine] = [COSINES[turn] ?? 0, SINES[turn] ?? 0];
      const re = (real[high] ?? 0) * cosine + (imaginary[high] ?? 0) * sine;
      const im = (imaginary[high] ?? 0) * cosine - (real[high] ?? 0) * sine;
      real[high] = (real[low] ?? 0) - re;
      imaginary[high] = (imaginary[low] ?? 0) - im;
      real[low] = (real[low] ?? 0) + re;
      imaginary[low] = (imaginary[low] ?? 0) + im;
    }
  }
  return real.slice(0, FFT_SIZE / 2).map((re, band) => re ** 2 + (imaginary[band] ?? 0) ** 2);
}

/** Converts 8 kHz to 16 kHz. The upper band stays empty, because mirrored frequencies make recognition worse. */
export function upsample(samples: Float32Array): Float32Array {
  const doubled = new Float32Array(2 * samples.length);
  for (let n = 0; n < samples.length; n += 1) {
    let between = 0;
    for (let tap = 0; tap < INTERPOLATION_TAPS.length; tap += 1)
      between += (INTERPOLATION_TAPS[tap] ?? 0) * ((samples[n - tap] ?? 0) + (samples[n + tap + 1] ?? 0));
    doubled[2 * n] = samples[n] ?? 0;
    doubled[2 * n + 1] = between;
  }
  return doubled;
}
