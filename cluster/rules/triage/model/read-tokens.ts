/** Splits text into the units that phrases are matched on: ideographs, Latin words and punctuation. */
import { SIMPLIFIED } from './traditional.js';

/** Returns a character's most common reading in pinyin with a tone number, such as `xiong1`. */
export type Readings = (character: string) => string | undefined;

export interface Token {
  /** In lower case, simplified script and, for a Latin word, the singular. */
  readonly text: string;
  readonly kind: 'ideograph' | 'word' | 'punctuation';
  /** Empty unless the token is an ideograph with a known reading. */
  readonly reading: string;
  /** Equal for ideographs that sound alike; the text for any other token. */
  readonly sound: string;
  /** The position in the original text, in UTF-16 code units. */
  readonly start: number;
  readonly end: number;
}

/** Spaces, hyphens and symbols separate words but are not tokens. */
const TOKEN =
  /(?<ideograph>\p{Script=Han})|(?<word>[\p{Script=Latin}\p{Nd}][\p{Script=Latin}\p{Nd}'’]*)|[,.;:!?/()[\]{}，。；：！？／（）、【】「」…\n]/gu;

/** Drops the tone and the distinctions that many speakers do not make: z/zh, c/ch, s/sh, n/l and n/ng. */
export function soundOf(reading: string): string {
  return reading
    .replace(/\d$/, '')
    .replace(/^([zcs])h/, '$1')
    .replace(/^n/, 'l')
    .replace(/ng$/, 'n');
}

/** Strips a plural "s". This is crude but sufficient, because it is applied to both sides of a comparison. */
function singular(word: string): string {
  return word.length > 3 && word.endsWith('s') && !word.endsWith('ss') ? word.slice(0, -1) : word;
}

export function readTokens(text: string, readings: Readings): readonly Token[] {
  return Array.from(text.matchAll(TOKEN), ({ 0: source, index: start, groups }): Token => {
    const end = start + source.length;
    const plain = source.normalize('NFKC').toLowerCase();
    if (groups?.['ideograph'] !== undefined) {
      const character = SIMPLIFIED.get(plain) ?? plain;
      const reading = readings(character) ?? '';
      // The prefix keeps a syllable apart from an English word with the same spelling.
      const sound = reading === '' ? character : `~${soundOf(reading)}`;
      return { text: character, kind: 'ideograph', reading, sound, start, end };
    }
    const isWord = groups?.['word'] !== undefined;
    const word = isWord ? singular(plain.replace(/['’]/g, '')) : plain;
    return { text: word, kind: isWord ? 'word' : 'punctuation', reading: '', sound: word, start, end };
  });
}

const VARIANTS: Readonly<Record<string, string>> = { 疼: '痛', '。': '.', '…': ',', '’': "'" };

/** Returns the text in lower case, simplified script and ASCII punctuation, with every position unchanged. */
export function normalise(text: string): string {
  return text.replaceAll(/[^a-z\d ]/g, (unit) => {
    const plain = VARIANTS[unit] ?? SIMPLIFIED.get(unit) ?? unit.normalize('NFKC').toLowerCase();
    return plain.length === 1 ? plain : unit;
  });
}

/** Joins tokens for matching by regular expression. Each Latin word has a space on both sides. */
export function joinTokens(tokens: readonly Token[]): string {
  return tokens
    .map(({ kind, text }) => (kind === 'word' ? ` ${text} ` : text))
    .join('')
    .replaceAll('  ', ' ');
}
