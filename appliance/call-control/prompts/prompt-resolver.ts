/** Maps prompts and spoken values to playable audio. Pure. */
import { aLawWav, HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import { allPrompts } from '#cluster/rules/speech/model/prompt-catalogue.js';
import type {
  SpeechLanguage,
  SpeechSegment,
  ValueSegment,
} from '#cluster/rules/speech/model/speech-segment.js';
import { SPOKEN_MINUTES, SPOKEN_POSITIONS } from '#cluster/rules/speech/model/spoken-numbers.js';
import { AUDIO_BYTES_MAX, type Audio } from '../ports/media-port.js';

export type PromptLanguage = SpeechLanguage;

/** Joins prepared clips into an A-law WAV file in memory. Returns undefined if there is nothing to say. */
export type SpeakValues = (
  values: readonly ValueSegment[],
  language: SpeechLanguage,
) => Uint8Array | undefined;

const BUILT_IN: ReadonlySet<string> = new Set(Object.keys(allPrompts()));

/** Folder names of the languages (BCP 47). */
const FOLDERS: Readonly<Record<PromptLanguage, string>> = { zh: 'zh-CN', en: 'en' };

/** Rounds an estimate up to a recorded number of minutes; undefined if it is too long to announce. */
function spokenMinutes(estimateMs: number): number | undefined {
  return SPOKEN_MINUTES.find((minutes) => estimateMs <= minutes * 60_000);
}

/** Splits an A-law WAV file into files that are small enough to be played. */
function splitWav(wav: Uint8Array | undefined): readonly Uint8Array[] {
  if (wav === undefined) return [];
  if (wav.length <= AUDIO_BYTES_MAX) return [wav];
  const samples = wav.subarray(HEAD_BYTES);
  const count = Math.ceil(samples.length / (AUDIO_BYTES_MAX - HEAD_BYTES));
  const size = Math.ceil(samples.length / count);
  return Array.from({ length: count }, (_, index) =>
    aLawWav(samples.subarray(index * size, (index + 1) * size)),
  );
}

/**
 * Returns the custom recording that replaces a built-in prompt such as `zh-CN/greeting`, or undefined if there is none.
 */
export type FindRecording = (prompt: string) => string | undefined;

export class PromptResolver {
  readonly #folder: string;
  readonly #languages: () => readonly PromptLanguage[];
  readonly #findRecording: FindRecording;
  readonly #speakValues: SpeakValues;

  /** @param languages Returns the hospital's languages in their current playback order. */
  constructor(
    folder: string,
    languages: () => readonly PromptLanguage[],
    findRecording: FindRecording = () => undefined,
    speakValues: SpeakValues = () => undefined,
  ) {
    this.#folder = folder;
    this.#languages = languages;
    this.#findRecording = findRecording;
    this.#speakValues = speakValues;
  }

  /** Whether this is a built-in prompt, or a custom prompt that this node has in at least one language. */
  has(id: string): boolean {
    return BUILT_IN.has(id) || this.#findCustom(id) !== undefined;
  }

  /**
   * Returns the audio to play for these segments, in order, without any I/O. Prompts are files. Adjacent values are
   * joined in memory, because they may be personal data. A custom prompt that exists only in the other language is played
   * in that language.
   */
  say(segments: readonly SpeechSegment[], language: SpeechLanguage): readonly Audio[] {
    const audio: Audio[] = [];
    const values: ValueSegment[] = [];
    for (const [index, segment] of segments.entries()) {
      if (segment.kind === 'prompt') {
        audio.push(this.#fileOf(language, segment.id));
        continue;
      }
      values.push(segment);
      if ((segments[index + 1]?.kind ?? 'prompt') === 'prompt')
        audio.push(...splitWav(this.#speakValues(values.splice(0), language)));
    }
    return audio;
  }

  /** Returns the files for these prompts: all of them in the first language, then all in the next. */
  spoken(...ids: readonly string[]): readonly string[] {
    return this.#languages().flatMap((language) => ids.map((id) => this.#fileOf(language, id)));
  }

  /** Returns the files that announce the queue position and, if available, the estimated wait. */
  positionAnnouncement(position: number, estimateMs: number | undefined): readonly string[] {
    const number = `number-${String(Math.min(position, SPOKEN_POSITIONS))}`;
    const minutes = estimateMs === undefined ? undefined : spokenMinutes(estimateMs);
    const ids = ['position', number, ...(minutes === undefined ? [] : [`wait-${String(minutes)}`])];
    return this.spoken(...ids);
  }

  #fileOf(language: PromptLanguage, id: string): string {
    const prompt = `${FOLDERS[language]}/${id}`;
    if (BUILT_IN.has(id)) return this.#file(prompt);
    return this.#findRecording(prompt) ?? this.#findCustom(id) ?? this.#file(prompt);
  }

  #findCustom(id: string): string | undefined {
    return this.#findRecording(`${FOLDERS.zh}/${id}`) ?? this.#findRecording(`${FOLDERS.en}/${id}`);
  }

  get music(): string {
    return this.#file('music/hold');
  }

  /** The tone after which a caller leaves a message. */
  get beep(): string {
    return this.#file('music/beep');
  }

  #file(prompt: string): string {
    return this.#findRecording(prompt) ?? `${this.#folder}/${prompt}.wav`;
  }
}
