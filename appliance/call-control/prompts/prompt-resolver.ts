/** Which files are played for what. Pure. */
import { SPOKEN_MINUTES, SPOKEN_PLACES } from '../../../firmware-config/defaults/spoken-numbers.js';

export type PromptLanguage = 'zh' | 'en';

/** Folder names of the languages (BCP 47). */
const FOLDERS: Readonly<Record<PromptLanguage, string>> = { zh: 'zh-CN', en: 'en' };

/** Rounded up; undefined: more than anybody should be told. */
function spokenMinutes(estimateMs: number): number | undefined {
  return SPOKEN_MINUTES.find((minutes) => estimateMs <= minutes * 60_000);
}

/** File by `zh-CN/greeting`: a recording that is heard in place of the built-in prompt. Undefined: there is none. */
export type FindRecording = (prompt: string) => string | undefined;

export class PromptFiles {
  readonly #folder: string;
  readonly #languages: () => readonly PromptLanguage[];
  readonly #findRecording: FindRecording;

  /** @param languages of the house, in the order in which they are spoken now */
  constructor(
    folder: string,
    languages: () => readonly PromptLanguage[],
    findRecording: FindRecording = () => undefined,
  ) {
    this.#folder = folder;
    this.#languages = languages;
    this.#findRecording = findRecording;
  }

  /** In the order of the languages of the house, each in one piece. */
  spoken(...ids: readonly string[]): readonly string[] {
    return this.#languages().flatMap((language) => ids.map((id) => this.#fileOf(language, id)));
  }

  /** Number of the place and, as far as anybody can say, how long it takes. */
  place(position: number, estimateMs: number | undefined): readonly string[] {
    const number = `number-${String(Math.min(position, SPOKEN_PLACES))}`;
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
