/**
 * Texts for the application shell and the shared components, and the types of all texts. Keys have the form `family.word`,
 * so that a value from the server, such as an alarm code, can be looked up directly.
 *
 * Only the server and the build load this table. A browser fetches its own language (page-texts.ts).
 */
import type { TextTable } from '#cluster/base/text-table.js';

export const shellMessages = {} satisfies TextTable;

/** Each feature's messages.ts adds its keys by declaration merging. */
export interface Messages extends Readonly<typeof shellMessages> {}

export type TextKey = keyof Messages;
/** The `page` text of an error (cluster/base/errors.ts). The test of the texts checks the codes that pages name. */
export type ErrorKey = `error.${Uppercase<string>}`;
export type Translations = Readonly<Record<'zh' | 'en', Readonly<Record<TextKey, string>>>>;

/** Translation functions for one language, with the display names of one site. */
export interface Translator {
  readonly t: (key: TextKey | ErrorKey, params?: Readonly<Record<string, string | number>>) => string;
  /** Translates a machine-readable code of the given family, or returns it unchanged if there is no text. */
  readonly word: (family: string, word: string) => string;
  readonly department: (id: string) => string;
  /** Returns the seat's extension. */
  readonly seat: (id: string) => string;
  readonly agent: (id: string) => string;
  /** Formats a phone number. The caller of a CDR may be a seat ID, which becomes its extension. */
  readonly phone: (number: string) => string;
}
