/** Words a validation hint in a page's language. Pure. */
import { splitHint, type Fix } from '#cluster/base/text-table.js';

/**
 * @param texts The hints of one language, by key.
 * @returns undefined if the problem has no key, or one from another release.
 */
export function translateHint(texts: Readonly<Record<string, string>>, problem: Fix): string | undefined {
  const { hint } = splitHint(problem);
  if (hint === undefined || !Object.hasOwn(texts, hint.key)) return undefined;
  // Braces without a value are part of the wording, such as a template variable that the hint names.
  return texts[hint.key]?.replaceAll(/\{(\w+)\}/g, (whole, name: string) => hint.values[name] ?? whole);
}
