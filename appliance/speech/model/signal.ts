/** Signal processing for telephone audio. Samples range from -1 to 1. Pure. */

export const TELEPHONE_RATE = 8000;
export const RECOGNISER_RATE = 16_000;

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
