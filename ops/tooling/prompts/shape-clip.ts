/** Shapes a recorded syllable or word so that it can be joined with others. Pure; 8 kHz. */
import { encodeALaw } from '#cluster/base/tone.js';
import { FADE_SAMPLES } from '#cluster/rules/speech/voice.js';

/** 10 ms: about one pitch period of the speaker. */
const HOP = 80;
/** The clip starts and ends where the level crosses these shares of its maximum. Initial consonants are quiet. */
const START_LEVEL = 0.01;
const END_LEVEL = 0.15;
const VOWEL_LEVEL = 0.25;
const FRICATIVE_LEVEL = 0.1;
const FRICATIVE_GAIN_MAX = 4;
const FRICATIVE_FRAMES_MIN = 5;
/** The RMS level of the loudest 10 ms, about -16 dB of full scale. */
const LOUDEST_LEVEL = 5000;

function levelsOf(samples: Float32Array): number[] {
  return Array.from({ length: Math.floor(samples.length / HOP) }, (_, frame) =>
    Math.sqrt(
      samples.subarray(frame * HOP, (frame + 1) * HOP).reduce((sum, value) => sum + value * value, 0) / HOP,
    ),
  );
}

/** Removes the silence and the fading tail, and normalises the level. */
export function trim(samples: Float32Array): Float32Array {
  const levels = levelsOf(samples);
  const loudest = Math.max(...levels);
  const first = levels.findIndex((level) => level >= loudest * START_LEVEL);
  const last = levels.findLastIndex((level) => level >= loudest * END_LEVEL);
  return samples
    .subarray(Math.max(0, first - 1) * HOP, (last + 2) * HOP)
    .map((value) => (value * LOUDEST_LEVEL) / loudest);
}

/**
 * Amplifies an initial fricative such as s or f. Most of its energy is above 4 kHz, and without the little that remains
 * 三 (san) is heard as 单 (dan).
 */
export function liftFricative(samples: Float32Array): Float32Array {
  const levels = levelsOf(samples);
  const frames = levels.findIndex((level) => level >= LOUDEST_LEVEL * VOWEL_LEVEL) - 1;
  if (frames < FRICATIVE_FRAMES_MIN) return samples;
  const mean = levels.slice(0, frames).reduce((sum, level) => sum + level, 0) / frames;
  const extra = Math.min(FRICATIVE_GAIN_MAX, Math.max(1, (LOUDEST_LEVEL * FRICATIVE_LEVEL) / mean)) - 1;
  return samples.map((value, at) => value * (1 + extra * Math.min(1, Math.max(0, frames - at / HOP))));
}

/** Returns the position near `around` at which the samples best resemble those at `model`. */
function findMatch(samples: Float32Array, model: number, around: number): number {
  let [best, bestScore] = [around, -Infinity];
  const last = Math.min(samples.length - HOP, around + HOP / 2);
  for (let position = Math.max(0, around - HOP / 2); position <= last; position += 1) {
    let product = 0;
    let energy = 1;
    // Every second sample is enough to match the pitch.
    for (let at = 0; at < HOP; at += 2) {
      const value = samples[position + at] ?? 0;
      product += value * (samples[model + at] ?? 0);
      energy += value * value;
    }
    const score = product / Math.sqrt(energy);
    if (score > bestScore) [best, bestScore] = [position, score];
  }
  return best;
}

/**
 * Shortens a clip without changing its pitch, by waveform-similarity overlap-add (Verhelst and Roelands, 1993). The
 * first 30 ms are kept, because they hold the burst of a stop consonant.
 */
export function shorten(samples: Float32Array, lengthMax: number): Float32Array {
  if (samples.length <= lengthMax) return samples;
  const kept = 3 * HOP;
  const result = samples.slice(0, Math.floor(lengthMax / HOP) * HOP);
  const speed = (samples.length - HOP - kept) / (result.length - HOP - kept);
  let continued = kept;
  for (let start = kept; start < result.length; start += HOP) {
    const match = findMatch(samples, continued, Math.round(kept + (start - kept) * speed));
    for (let at = 0; at < HOP; at += 1)
      result[start + at] =
        ((samples[continued + at] ?? 0) * (HOP - at) + (samples[match + at] ?? 0) * at) / HOP;
    continued = Math.min(match + HOP, samples.length - HOP);
  }
  return result;
}

/** Fades both ends and encodes the clip as A-law. */
export function finish(samples: Float32Array, gain = 1): Uint8Array {
  const clip = new Uint8Array(samples.length);
  samples.forEach((value, at) => {
    const fade = Math.min(1, at / FADE_SAMPLES, (samples.length - 1 - at) / FADE_SAMPLES);
    clip[at] = encodeALaw(Math.round(value * gain * fade));
  });
  return clip;
}
