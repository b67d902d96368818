/**
 * Translates the validation hints of a response. The API carries a hint as its English sentence, so the sentence leads back
 * to the hint's declaration. Pure.
 */

/** The English and the translated text of a hint, as they are declared. */
export type HintPair = readonly [english: string, translated: string];

const PLACEHOLDER = /\{(\w+)\}/g;

const wordingLengthOf = ([english]: HintPair): number => english.replaceAll(PLACEHOLDER, '').length;

function patternOf(english: string): RegExp {
  const escaped = english.replaceAll(/[.*?+^$[\]\\(){}|]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll(/\\\{(\w+)\\\}/g, '(?<$1>.+)')}$`);
}

/** Returns a function that translates a hint with its values, or returns undefined if the hint is not declared. */
export function createHintTranslator(hints: readonly HintPair[]): (hint: string) => string | undefined {
  const plain = new Map(hints);
  const templates = hints
    .filter(([english]) => english.match(PLACEHOLDER) !== null)
    // "Use one of {choices}." must be tried before "Use {choices}.".
    .sort((a, b) => wordingLengthOf(b) - wordingLengthOf(a));
  return (hint) => {
    if (plain.has(hint)) return plain.get(hint);
    for (const [english, translated] of templates) {
      const values = patternOf(english).exec(hint)?.groups;
      if (values !== undefined)
        return translated.replaceAll(PLACEHOLDER, (whole, name: string) => values[name] ?? whole);
    }
    return undefined;
  };
}
