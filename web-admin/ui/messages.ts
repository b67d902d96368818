/**
 * Combines the UI text of all features. Keys have the form `family.word`, so that a value from the server, such as an
 * alarm code, can be looked up directly. The Chinese files define the keys; a missing or extra English key does not compile.
 *
 * The server also loads this file, which is why its imports end in `.js`.
 */
import { en } from './messages.en.js';
import { zh } from './messages.zh.js';

/** Each feature's messages.ts adds its keys by declaration merging. */
export interface Messages extends Readonly<typeof zh> {}

export type TextKey = keyof Messages;
export type Translations = Readonly<Record<'zh' | 'en', Readonly<Record<TextKey, string>>>>;

export interface FeatureMessages {
  readonly zh: Readonly<Record<string, string>>;
  readonly en: Readonly<Record<string, string>>;
  /** Chinese validation hints, keyed by the English hint (http/model/fixes-zh.ts). */
  readonly fixes?: Readonly<Record<string, string>>;
}

export function combineMessages(features: readonly { readonly messages?: FeatureMessages }[]): Translations {
  const all = { zh: { ...zh }, en: { ...en } };
  for (const { messages } of features) {
    Object.assign(all.zh, messages?.zh);
    Object.assign(all.en, messages?.en);
  }
  return all as Translations;
}

/** Translation functions for one language, with the display names of one site. */
export interface Translator {
  readonly t: (key: TextKey, params?: Readonly<Record<string, string | number>>) => string;
  /** Translates a machine-readable code of the given family, or returns it unchanged if there is no text. */
  readonly word: (family: string, word: string) => string;
  readonly department: (id: string) => string;
  /** Returns the seat's extension. */
  readonly seat: (id: string) => string;
  readonly agent: (id: string) => string;
  /** Formats a phone number. The caller of a CDR may be a seat ID, which becomes its extension. */
  readonly phone: (number: string) => string;
}
