/** Cuts one party's audio into utterances. A model says how likely each frame is speech, and this module finds the pauses. */
import { levelOf, TELEPHONE_RATE } from './signal.js';

export type VoiceEvent =
  /** @property agoMs How long before the end of the received audio the speech began. */
  | { readonly kind: 'started'; readonly agoMs: number }
  /** @property agoMs How long before the end of the received audio the speech ended. */
  | { readonly kind: 'ended'; readonly agoMs: number; readonly samples: Float32Array };

/** Returns the probability that the next frame of one party is speech. It never rejects. */
export type FrameJudge = (frame: Float32Array) => Promise<number>;

export interface VoiceModel {
  readonly name: 'silero' | 'level';
  /** Speech has begun after this many active frames in a row. The onset of a DTMF tone gives fewer. */
  readonly activeFramesMin: number;
  /** Each party needs its own judge, which remembers the frames before. */
  readonly createJudge: () => FrameJudge;
}

interface Frame {
  readonly samples: Float32Array;
  readonly isActive: boolean;
}

/** The only length that Silero takes at 8 kHz. */
export const FRAME_SAMPLES = 256;
const FRAME_MS = (1000 * FRAME_SAMPLES) / TELEPHONE_RATE;
const framesOf = (ms: number): number => Math.round(ms / FRAME_MS);
/** A pause of this length ends an utterance. */
export const PAUSE_MS = 500;
/** Kept before and after the active frames, because consonants are quiet. */
const MARGIN_FRAMES = framesOf(250);
/** Bounds the delay of a keyword when the caller never pauses. */
const FRAMES_MAX = framesOf(7000);
/** A longer utterance is cut at the quietest of this many last frames. */
const CUT_FRAMES = framesOf(1500);
/** Silero's own thresholds, for the beginning of speech and for its continuation. */
const [BEGINS_MIN, CONTINUES_MIN] = [0.5, 0.35];

export class VoiceDetector {
  readonly #judge: FrameJudge;
  readonly #activeFramesMin: number;
  /** The current sound with its margin, or only a margin. */
  #frames: Frame[] = [];
  #partial = new Float32Array(FRAME_SAMPLES);
  #partialLength = 0;
  #isSpeaking = false;

  constructor(model: VoiceModel) {
    this.#judge = model.createJudge();
    this.#activeFramesMin = model.activeFramesMin;
  }

  /** @param samples Any number of samples at 8 kHz. The previous call must have returned. */
  async push(samples: Float32Array): Promise<readonly VoiceEvent[]> {
    const events: VoiceEvent[] = [];
    for (const sample of samples) {
      this.#partial[this.#partialLength++] = sample;
      if (this.#partialLength < FRAME_SAMPLES) continue;
      events.push(...this.#addFrame(this.#partial, await this.#judge(this.#partial)));
      this.#partial = new Float32Array(FRAME_SAMPLES);
      this.#partialLength = 0;
    }
    return events;
  }

  /** Ends the current utterance, because no more audio follows for now. */
  flush(): readonly VoiceEvent[] {
    return this.#end(this.#frames.length);
  }

  #addFrame(samples: Float32Array, probability: number): readonly VoiceEvent[] {
    const frames = this.#frames;
    const threshold = frames.at(-1)?.isActive === true ? CONTINUES_MIN : BEGINS_MIN;
    frames.push({ samples, isActive: probability >= threshold });
    const lastActive = frames.findLastIndex(({ isActive }) => isActive);
    if (lastActive === -1) {
      this.#frames = frames.slice(-MARGIN_FRAMES);
      return [];
    }
    if (frames.length - lastActive > framesOf(PAUSE_MS)) return this.#end(lastActive + MARGIN_FRAMES);
    if (frames.length >= FRAMES_MAX) {
      const levels = frames.slice(-CUT_FRAMES).map((frame) => levelOf(frame.samples));
      return this.#end(frames.length - CUT_FRAMES + levels.indexOf(Math.min(...levels)));
    }
    const activeInRow = frames.length - 1 - frames.findLastIndex(({ isActive }) => !isActive);
    if (this.#isSpeaking || activeInRow < this.#activeFramesMin) return [];
    this.#isSpeaking = true;
    const firstActive = frames.findIndex(({ isActive }) => isActive);
    return [{ kind: 'started', agoMs: (frames.length - firstActive) * FRAME_MS }];
  }

  /** Removes the first frames, and returns them as an utterance if they were speech. */
  #end(count: number): readonly VoiceEvent[] {
    const frames = this.#frames.splice(0, count);
    if (!this.#isSpeaking) return [];
    this.#isSpeaking = false;
    const samples = new Float32Array(frames.length * FRAME_SAMPLES);
    for (const [index, frame] of frames.entries()) samples.set(frame.samples, index * FRAME_SAMPLES);
    const quietFrames = frames.length - 1 - frames.findLastIndex(({ isActive }) => isActive);
    return [{ kind: 'ended', agoMs: (quietFrames + this.#frames.length) * FRAME_MS, samples }];
  }
}
