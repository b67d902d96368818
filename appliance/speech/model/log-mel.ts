/** Whisper's input: a log-mel spectrogram with a 25 ms window every 10 ms (Radford et al. 2022, section 2.2). Pure. */
import { RECOGNISER_RATE } from './signal.js';

const WINDOW = 400;
const HOP = 160;
const HALF = WINDOW / 2;
/** In powers of ten. */
const LEVEL_MIN = -10;
const LEVEL_RANGE = 8;

/** The Hann-windowed wave of each frequency bin, from the centre of the window outwards. */
function tabulate(wave: (angle: number) => number): Float32Array {
  return new Float32Array(HALF * HALF).map((_, at) => {
    const angle = (Math.PI * (at % HALF)) / HALF;
    return wave(angle * Math.floor(at / HALF)) * Math.cos(angle / 2) ** 2;
  });
}

const COSINES = tabulate(Math.cos);
const SINES = tabulate(Math.sin);

/** The window is symmetric, so folding it at its centre halves the work. */
function powersAround(samples: Float32Array, centre: number): Float32Array {
  const sample = (at: number): number => samples[Math.abs(centre + at)] ?? 0;
  const even = new Float32Array(HALF).map((_, at) => sample(at) + (at === 0 ? 0 : sample(-at)));
  const odd = new Float32Array(HALF).map((_, at) => sample(at) - sample(-at));
  return new Float32Array(HALF).map((_, bin) => {
    let real = 0;
    let imaginary = 0;
    for (let at = 0; at < HALF; at += 1) {
      real += (even[at] ?? 0) * (COSINES[bin * HALF + at] ?? 0);
      imaginary += (odd[at] ?? 0) * (SINES[bin * HALF + at] ?? 0);
    }
    return real ** 2 + imaginary ** 2;
  });
}

/** Triangles of equal area on Slaney's mel scale, which is linear up to 1 kHz (15 mel) and logarithmic above. */
function listFilters(
  bands: number,
): readonly (readonly { readonly bin: number; readonly weight: number }[])[] {
  const step = Math.log(6.4) / 27;
  const highestMel = 15 + Math.log(RECOGNISER_RATE / 2000) / step;
  const edgeHz = (edge: number): number => {
    const mel = (highestMel * edge) / (bands + 1);
    return 1000 * (mel < 15 ? mel / 15 : Math.exp(step * (mel - 15)));
  };
  return Array.from({ length: bands }, (_, band) => {
    const [low, peak, high] = [edgeHz(band), edgeHz(band + 1), edgeHz(band + 2)];
    return Array.from({ length: HALF }, (_unused, bin) => {
      const hz = (bin * RECOGNISER_RATE) / WINDOW;
      const height = Math.min((hz - low) / (peak - low), (high - hz) / (high - peak));
      return { bin, weight: (2 * height) / (high - low) };
    }).filter(({ weight }) => weight > 0);
  });
}

/**
 * @param samples At 16 kHz.
 * @param silentFrames How much silence to append.
 * @returns One row of frames for each band.
 */
export function logMel(samples: Float32Array, bands: number, silentFrames: number): Float32Array {
  const spokenFrames = Math.ceil(samples.length / HOP);
  const frames = spokenFrames + silentFrames;
  const filters = listFilters(bands);
  const levels = new Float32Array(bands * frames).fill(LEVEL_MIN);
  for (let frame = 0; frame < spokenFrames; frame += 1) {
    const powers = powersAround(samples, frame * HOP);
    for (const [band, filter] of filters.entries()) {
      const power = filter.reduce((sum, { bin, weight }) => sum + weight * (powers[bin] ?? 0), 0);
      levels[band * frames + frame] = Math.max(LEVEL_MIN, Math.log10(power));
    }
  }
  const floor = levels.reduce((highest, level) => Math.max(highest, level), LEVEL_MIN) - LEVEL_RANGE;
  return levels.map((level) => Math.max(level, floor) / 4 + 1);
}
