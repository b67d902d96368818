/** Provides the pages' translation functions without a page. */
import type { TextKey, Translator } from '#web-admin/ui/messages.js';

/**
 * Creates the translation functions for one language.
 * @param names Display names of departments, seats and agents, keyed by ID.
 */
export function createTranslator(
  texts: Readonly<Record<TextKey, string>>,
  names: Readonly<Record<string, string>>,
): Translator {
  return {
    t: (key, params = {}) =>
      texts[key as TextKey].replaceAll(/\{(\w+)\}/g, (_, name: string) => String(params[name] ?? '')),
    word: (family, word) => (texts as Readonly<Record<string, string>>)[`${family}.${word}`] ?? word,
    department: (id) => names[id] ?? id,
    trunk: (id) => names[id] ?? id,
    seat: (id) => names[id] ?? id,
    phone: (number) => names[number] ?? number,
    agent: (id) => names[id] ?? id,
  };
}
