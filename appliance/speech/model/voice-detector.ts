/**
 * Voice-activity detection: cuts one party's audio into utterances. A frame is active if it is louder than the line's
 * noise, and an active frame counts as speech if its spectrum has changed. DTMF, call progress tones and sustained notes
 * do not change, so they never reach the recogniser, which would invent words for them. Pure.
 */
import { levelOf, powerSpectrum, TELEPHONE_RATE } from './signal.js';

export type VoiceEvent =
  /** @property agoMs How long before the end of the received audio the speech began. */
  | { readonly kind: 'started'; readonly agoMs: number }
  /** @property agoMs How long before the end of the received audio the speech ended. */
  | { readonly kind: 'ended'; readonly agoMs: number; readonly samples: Float32Array };

interface Frame {
  readonly samples: Float32Array;
  readonly levelDb: number;
  /** Set for an active frame. */
  readonly spectrum: Float32Array | undefined;
}

const FRAME_MS = 20;
const FRAME_SAMPLES = (TELEPHONE_RATE * FRAME_MS) / 1000;
/** A pause of this length ends an utterance. */
export const PAUSE_MS = 500;
const PAUSE_FRAMES = PAUSE_MS / FRAME_MS;
/** Kept before and after the active frames, because consonants are quiet. */
const MARGIN_FRAMES = 10;
/** Bounds the delay of a keyword when the caller never pauses. */
const FRAMES_MAX = 7000 / FRAME_MS;
/** A longer utterance is cut at the quietest of this many last frames. */
const CUT_FRAMES = 1500 / FRAME_MS;
/** The noise level is that of the quietest of this many last frames. */
const NOISE_FRAMES = 1500 / FRAME_MS;
const ABOVE_NOISE_DB = 7;
const LEVEL_RANGE_MIN_DB = 11;
const DIGITAL_SILENCE_DB = -80;
const LEVEL_MIN_DB = -55;
/** Speech has begun after this many changed frames in a row. The edges of a tone or a note give fewer. */
const CHANGED_FRAMES_MIN = 5;
const SIMILARITY_MAX = 0.95;

/** Returns the cosine similarity of the magnitudes of two power spectra. */
function similarity(one: Float32Array, other: Float32Array): number {
  let [product, onePower, otherPower] = [0, 0, 0];
  for (const [band, power] of one.entries()) {
    product += Math.sqrt(power * (other[band] ?? 0));
    onePower += power;
    otherPower += other[band] ?? 0;
  }
  return product / Math.sqrt(onePower * otherPower);
}

/** Whether the sound has one level, like line noise after digital silence. Its first and last frames may be half empty. */
function isSteady(frames: readonly Frame[]): boolean {
  const levels = frames.flatMap(({ levelDb }) => (levelDb < DIGITAL_SILENCE_DB ? [] : levelDb)).slice(1, -1);
  return Math.max(...levels) - Math.min(...levels) < LEVEL_RANGE_MIN_DB;
}

export class VoiceDetector {
  /** The current sound with its margin, or only a margin. */
  #frames: Frame[] = [];
  #levels: number[] = [];
  #partial = new Float32Array(FRAME_SAMPLES);
  #partialLength = 0;
  #changedFrames = 0;
  #isSpeaking = false;

  /** @param samples Any number of samples at 8 kHz. */
  push(samples: Float32Array): readonly VoiceEvent[] {
    const events: VoiceEvent[] = [];
    for (const sample of samples) {
      this.#partial[this.#partialLength++] = sample;
      if (this.#partialLength < FRAME_SAMPLES) continue;
      events.push(...this.#addFrame(this.#partial));
      this.#partial = new Float32Array(FRAME_SAMPLES);
      this.#partialLength = 0;
    }
    return events;
  }

  /** Ends the current utterance, because no more audio follows for now. */
  flush(): readonly VoiceEvent[] {
    return this.#end(this.#frames.length);
  }

  #addFrame(samples: Float32Array): readonly VoiceEvent[] {
    const levelDb = levelOf(samples);
    this.#levels.push(levelDb);
    if (this.#levels.length > NOISE_FRAMES) this.#levels.shift();
    const isActive = levelDb > LEVEL_MIN_DB && levelDb > Math.min(...this.#levels) + ABOVE_NOISE_DB;
    const spectrum = isActive ? powerSpectrum(samples) : undefined;
    const earlier = this.#frames.at(-2)?.spectrum;
    const hasChanged = spectrum && earlier && similarity(spectrum, earlier) < SIMILARITY_MAX;
    this.#changedFrames = hasChanged === true ? this.#changedFrames + 1 : 0;
    const frames = this.#frames;
    frames.push({ samples, levelDb, spectrum });
    const lastActive = frames.findLastIndex((frame) => frame.spectrum !== undefined);
    if (lastActive === -1) {
      this.#frames = frames.slice(-MARGIN_FRAMES);
      return [];
    }
    if (frames.length - lastActive > PAUSE_FRAMES) return this.#end(lastActive + MARGIN_FRAMES);
    if (frames.length >= FRAMES_MAX) {
      const levels = frames.slice(-CUT_FRAMES).map((frame) => frame.levelDb);
      return this.#end(frames.length - CUT_FRAMES + levels.indexOf(Math.min(...levels)));
    }
    if (this.#isSpeaking || this.#changedFrames < CHANGED_FRAMES_MIN || isSteady(frames)) return [];
    this.#isSpeaking = true;
    const firstActive = frames.findIndex((frame) => frame.spectrum !== undefined);
    return [{ kind: 'started', agoMs: (frames.length - firstActive) * FRAME_MS }];
  }

  /** Removes the first frames, and returns them as an utterance if they were speech. */
  #end(count: number): readonly VoiceEvent[] {
    const frames = this.#frames.splice(0, count);
    if (!this.#isSpeaking) return [];
    this.#isSpeaking = false;
    const samples = new Float32Array(frames.length * FRAME_SAMPLES);
    for (const [index, frame] of frames.entries()) samples.set(frame.samples, index * FRAME_SAMPLES);
    const quietFrames = frames.length - 1 - frames.findLastIndex((frame) => frame.spectrum !== undefined);
    return [{ kind: 'ended', agoMs: (quietFrames + this.#frames.length) * FRAME_MS, samples }];
  }
}
