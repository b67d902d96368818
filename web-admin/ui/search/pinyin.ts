/** Loaded when the search first opens, because of the dictionary's size. */
import { match } from 'pinyin-pro';

/** Returns the positions of the adjacent characters that `typed` spells, by initials or syllables, in any of their readings. */
export function matchPinyin(text: string, typed: string): readonly number[] | null {
  return match(text, typed, { continuous: true, v: true });
}
