/** Orders search results by how well they match. Pure. */
import { sum } from '#cluster/base/lists.ts';
import { lowerText } from '#cluster/base/plain-text.ts';
import type { matchPinyin } from './pinyin.ts';

export interface Searchable {
  /** Its name in each language. */
  readonly names: readonly string[];
  /** Texts that count for less, such as the menu entry. */
  readonly context: readonly string[];
}

const COST = { whole: 0, start: 1, inside: 2, context: 3, none: Infinity };

/** Chinese input methods produce full-width letters, and apostrophes between syllables. */
export function normalise(text: string): string {
  return lowerText(text).replaceAll("'", '');
}

function costOf(text: string, word: string, pinyin: typeof matchPinyin | undefined): number {
  if (text.startsWith(word)) return text === word ? COST.whole : COST.start;
  if (!/^[a-z]+$/.test(word)) return text.includes(word) ? COST.inside : COST.none;
  // Letters within an English word would drown the pinyin initials.
  if (text.split(/[^a-z]+/).some((part) => part.startsWith(word))) return COST.inside;
  const found = /\p{Script=Han}/u.test(text) ? pinyin?.(text, word) : undefined;
  if (!found) return COST.none;
  if (found.length === text.length) return COST.whole;
  return found[0] === 0 ? COST.start : COST.inside;
}

/** Returns the items that match every typed word, best first. Equal ones keep their order. */
export function rank<T extends Searchable>(
  items: readonly T[],
  typed: string,
  pinyin?: typeof matchPinyin,
): T[] {
  const words = normalise(typed).split(/\s+/);
  const best = (texts: readonly string[], word: string): number =>
    Math.min(...texts.map((text) => costOf(normalise(text), word, pinyin)));
  return items
    .map((item) => ({
      item,
      cost: sum(
        words.map((word) => Math.min(best(item.names, word), COST.context + best(item.context, word))),
      ),
    }))
    .filter(({ cost }) => cost !== COST.none)
    .sort((a, b) => a.cost - b.cost)
    .map(({ item }) => item);
}
