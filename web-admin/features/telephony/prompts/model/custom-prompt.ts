/** Rules for the prompts that a hospital adds. */

/** Keeps the hospital's names apart from the built-in prompts of later releases. */
export const CUSTOM_PREFIX = 'custom-';
/** What follows the prefix. */
export const CUSTOM_NAME = /^[A-Za-z0-9-]{1,57}$/;
export const SPOKEN_LANGUAGES = ['zh-CN', 'en'] as const;
export type SpokenLanguage = (typeof SPOKEN_LANGUAGES)[number];
/** About 90 s of Chinese speech. */
export const TEXT_LENGTH_MAX = 300;

export function isCustomPrompt(name: string): boolean {
  return name.startsWith(CUSTOM_PREFIX);
}

export function findSpokenLanguage(language: string): SpokenLanguage | undefined {
  return SPOKEN_LANGUAGES.find((one) => one === language);
}
