/** Fetches and keeps the texts of a language. The build writes one file for each language (vite.config.mjs). */
import { ApiError, NO_ANSWER } from './api.ts';
import type { TextKey, Translations } from './messages.ts';

export type Language = keyof Translations;
export const LANGUAGES: readonly Language[] = ['zh', 'en'];

/** The build replaces this name with the paths of the files. */
declare const TEXT_FILES: Readonly<Record<Language, string>>;

interface PageTexts {
  readonly messages: Translations[Language];
  readonly hints: Readonly<Record<string, string>>;
  /** The names of the settings on each page, by route (ops/tooling/setup/setting-labels.mjs). */
  readonly labels: Readonly<Record<string, readonly TextKey[]>>;
}

const loaded = new Map<Language, PageTexts>();

/**
 * Makes a language available to `getTexts`.
 * @throws ApiError if its file cannot be fetched. The call can be repeated.
 */
export async function loadTexts(language: Language): Promise<void> {
  if (loaded.has(language)) return;
  const response = await fetch(TEXT_FILES[language]).catch(() => undefined);
  if (response?.ok !== true) throw new ApiError(response?.status ?? 0, NO_ANSWER);
  loaded.set(language, (await response.json()) as PageTexts);
}

export function getTexts(language: Language): PageTexts {
  const texts = loaded.get(language);
  if (texts === undefined) throw new Error(`the texts of "${language}" were used before they were loaded`);
  return texts;
}

/** Returns the messages of each language that has been loaded. All languages have the same keys. */
export function listLoadedMessages(): PageTexts['messages'][] {
  return [...loaded.values()].map(({ messages }) => messages);
}
