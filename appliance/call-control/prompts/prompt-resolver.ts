/** Maps prompts to audio files. Pure. */
import { SPOKEN_MINUTES, SPOKEN_POSITIONS } from '../../../firmware-config/defaults/spoken-numbers.js';

export type PromptLanguage = 'zh' | 'en';

/** Folder names of the languages (BCP 47). */
const FOLDERS: Readonly<Record<PromptLanguage, string>> = { zh: 'zh-CN', en: 'en' };

/** Rounds an estimate up to a recorded number of minutes; undefined if it is too long to announce. */
function spokenMinutes(estimateMs: number): number | undefined {
  return SPOKEN_MINUTES.find((minutes) => estimateMs <= minutes * 60_000);
}

/**
 * Returns the custom recording that replaces a built-in prompt such as `zh-CN/greeting`, or undefined if there is none.
 */
export type FindRecording = (prompt: string) => string | undefined;

export class PromptResolver {
  readonly #folder: string;
  readonly #languages: () => readonly PromptLanguage[];
  readonly #findRecording: FindRecording;

  /** @param languages Returns the hospital's languages in their current playback order. */
  constructor(
    folder: string,
    languages: () => readonly PromptLanguage[],
    findRecording: FindRecording = () => undefined,
  ) {
    this.#folder = folder;
    this.#languages = languages;
    this.#findRecording = findRecording;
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
    return this.#file(`${FOLDERS[language]}/${id}`);
  }

  get music(): string {
    return this.#file('music/hold');
  }

  #file(prompt: string): string {
    return this.#findRecording(prompt) ?? `${this.#folder}/${prompt}.wav`;
  }
}
