/**
 * Speaks by joining prepared clips: Mandarin syllables, and the English words for dates and numbers. ops/tooling/prompts
 * prepares them. Joining only copies bytes and mixes the few milliseconds in which two clips overlap.
 */
import { readFile } from 'node:fs/promises';
import { decodeALaw, encodeALaw } from '../../base/tone.js';
import { aLawWav, WAV_RATE } from './a-law-wav.js';
import { readText, WORD_PAUSE_MS, type TextToken } from './model/read-text.js';
import type { SpeechLanguage, ValueSegment } from './model/speech-segment.js';
import { valueWords } from './model/value-words.js';
import { COMPOUND_SURNAMES } from './model/word-readings.js';

/** The contents of `voice.json`. */
export interface VoiceIndex {
  /**
   * The offset and length of each clip in `voice.alaw`. `hao3` is a syllable within a phrase, `hao3.` the longer one
   * that ends a phrase, and `en:May` an English word.
   */
  readonly clips: Readonly<Record<string, readonly [offset: number, length: number]>>;
  /** The characters whose most common reading is each syllable. */
  readonly characters: Readonly<Record<string, string>>;
  /** The readings of the characters that are read differently as a surname. */
  readonly surnames: Readonly<Record<string, string>>;
}

/** A clip's name, or a pause in milliseconds. */
type Unit = string | number;

const SAMPLES_PER_MS = WAV_RATE / 1000;
/** Each clip fades in and out over this many samples, so that overlapping two clips cross-fades them. */
export const FADE_SAMPLES = 12 * SAMPLES_PER_MS;
const SILENCE = encodeALaw(0);
const VALUE_PAUSE_MS = 200;
/** Limits the audio for a name from another system, which may be of any length. */
const VALUE_CHARACTERS_MAX = 60;

/** Applies third-tone sandhi, and lengthens the last syllable of each phrase. */
function planUnits(tokens: readonly TextToken[]): readonly Unit[] {
  const units = tokens.flatMap<Unit>(({ syllables, pauseMs }) => (pauseMs > 0 ? pauseMs : syllables));
  return units.map((unit, at) => {
    const next = units[at + 1];
    if (typeof unit === 'number' || next === WORD_PAUSE_MS) return unit;
    if (typeof next !== 'string') return `${unit}.`;
    return next.endsWith('3') ? unit.replace('3', '2') : unit;
  });
}

export class Voice {
  readonly #index: VoiceIndex;
  readonly #samples: Uint8Array;
  readonly #readings = new Map<string, string>();

  constructor(index: VoiceIndex, samples: Uint8Array) {
    this.#index = index;
    this.#samples = samples;
    for (const [syllable, characters] of Object.entries(index.characters))
      for (const character of characters) this.#readings.set(character, syllable);
  }

  /** @throws If the folder has no voice files. */
  static async load(folder: string): Promise<Voice> {
    const [index, samples] = await Promise.all([
      readFile(`${folder}/voice.json`, 'utf8'),
      readFile(`${folder}/voice.alaw`),
    ]);
    return new Voice(JSON.parse(index) as VoiceIndex, samples);
  }

  /** Returns a character's most common reading, such as `xiong1`. */
  findReading(character: string): string | undefined {
    return this.#readings.get(character);
  }

  /** Whether the syllable has been recorded in any tone. */
  has(syllable: string): boolean {
    return this.#findClip(syllable) !== undefined;
  }

  /** Returns a WAV file, or undefined if nothing can be spoken. Syllables without a clip are left out. */
  speak(tokens: readonly TextToken[]): Buffer | undefined {
    return this.#join(planUnits(tokens));
  }

  /** Like `speak`, for values. Names and texts are Mandarin in either language. */
  speakValues(values: readonly ValueSegment[], language: SpeechLanguage): Buffer | undefined {
    return this.#join(values.flatMap((value) => [...this.#planValue(value, language), VALUE_PAUSE_MS]));
  }

  #planValue(value: ValueSegment, language: SpeechLanguage): readonly Unit[] {
    const words = valueWords(value, language).trim().slice(0, VALUE_CHARACTERS_MAX);
    if (language === 'en' && !('text' in value))
      return words.split(' ').map((word) => (word === ',' ? VALUE_PAUSE_MS : `en:${word}`));
    const text = value.kind === 'name' ? this.#markSurname(words) : words;
    return planUnits(
      readText(text, (plain) => Array.from(plain, (character) => this.#readings.get(character) ?? '')),
    );
  }

  #markSurname(name: string): string {
    const surname = COMPOUND_SURNAMES[name.slice(0, 2)] ?? this.#index.surnames[name.charAt(0)];
    if (surname === undefined || name.includes('[')) return name;
    const syllables = surname.split(' ');
    return (
      syllables.map((syllable, at) => `${name.charAt(at)}[${syllable}]`).join('') +
      name.slice(syllables.length)
    );
  }

  /** A tone that was not recorded is replaced by another tone of the same syllable. */
  #findClip(name: string): Uint8Array | undefined {
    const tones = name.startsWith('en:')
      ? []
      : ['1', '4', '2', '3'].map((tone) => name.replace(/[1-5]/, tone));
    const [place] = [name, ...tones].map((one) => this.#index.clips[one]).filter((one) => one !== undefined);
    return place === undefined ? undefined : this.#samples.subarray(place[0], place[0] + place[1]);
  }

  #join(units: readonly Unit[]): Buffer | undefined {
    const clips = units.flatMap<Uint8Array | number>((unit) =>
      typeof unit === 'number' ? unit * SAMPLES_PER_MS : (this.#findClip(unit) ?? []),
    );
    if (clips.every((clip) => typeof clip === 'number')) return undefined;
    const length = clips.reduce<number>(
      (sum, clip) => sum + (typeof clip === 'number' ? clip : clip.length),
      0,
    );
    const joined = new Uint8Array(length).fill(SILENCE);
    let end = 0;
    for (const clip of clips) {
      if (typeof clip === 'number') {
        end += clip;
        continue;
      }
      const start = Math.max(0, end - FADE_SAMPLES);
      const overlap = joined.slice(start, end);
      joined.set(clip, start);
      overlap.forEach((before, at) => {
        joined[start + at] = encodeALaw(decodeALaw(before) + decodeALaw(clip[at] ?? SILENCE));
      });
      end = start + clip.length;
    }
    return aLawWav(joined.subarray(0, end));
  }
}
