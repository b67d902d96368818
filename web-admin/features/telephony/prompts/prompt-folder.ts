/** Reads the built-in prompts from this node's files. */
import { readdir, readFile, stat } from 'node:fs/promises';
import { allPrompts } from '#cluster/rules/speech/model/prompt-catalogue.js';
import type { VoiceIndex } from '#cluster/rules/speech/voice.js';
import { wavLengthMs } from '#ops/prompts/wav.js';
import type { PromptView } from './schemas.js';
import type { PromptName } from './prompt-port.js';

const TEXTS = allPrompts();
/** Display order: sentences before numbers. */
const ORDER = Object.keys(TEXTS);

export class PromptFolder {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  async list(): Promise<readonly PromptView[]> {
    const entries = await readdir(this.#folder, { withFileTypes: true }).catch(() => []);
    const languages = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
    const lists = await Promise.all(languages.map((language) => this.#listOf(language)));
    return lists.flat();
  }

  async find({ language, name }: PromptName): Promise<Buffer | undefined> {
    return readFile(`${this.#folder}/${language}/${name}.wav`).catch(() => undefined);
  }

  /** Returns nothing if the voice is missing, because call control then matches no homophones either. */
  async readCharacters(): Promise<Record<string, string>> {
    const json = await readFile(`${this.#folder}/voice.json`, 'utf8').catch(() => undefined);
    return json === undefined ? {} : (JSON.parse(json) as VoiceIndex).characters;
  }

  async #listOf(language: string): Promise<readonly PromptView[]> {
    const names = (await readdir(`${this.#folder}/${language}`))
      .filter((file) => file.endsWith('.wav'))
      .map((file) => file.replace(/\.wav$/, ''))
      .sort((a, b) => ORDER.indexOf(a) - ORDER.indexOf(b));
    return Promise.all(
      names.map(async (name) => {
        const { size: bytes } = await stat(`${this.#folder}/${language}/${name}.wav`);
        const text = TEXTS[name]?.[language === 'en' ? 'en' : 'zh'] ?? '';
        return { language, name, text, bytes, ms: wavLengthMs(bytes), recording: null };
      }),
    );
  }
}
