/**
 * Prepares text and queries for SQLite FTS5. Its tokenisers cannot split Chinese, and the trigram tokeniser misses words
 * of two characters. So each ideograph is one token, and a word is a phrase of tokens. Pinyin is indexed in the same
 * way, with one token for each syllable or initial. Pure.
 */
import { foldText, plainText } from '../../../base/written-text.js';

/** Returns the toneless pinyin of each character of a Chinese text. */
export type ToPinyin = (han: string) => readonly string[];

const HAN = /\p{Script=Han}/u;
/** A run of ideographs, a run of other letters, a number, or punctuation that ends a phrase. */
const RUNS = /\p{Script=Han}+|(?:(?!\p{Script=Han})\p{L})+|\p{N}+|[,;!?。、\n]+/gu;
/** A private-use character is a token that no query contains. It keeps a phrase from matching across punctuation. */
const GAP = '\uE000';
const SYLLABLE =
  /^(?:(?:[zcs]h|[bpmfdtnlgkhjqxrzcsyw])(?:[iu]?a(?:[ino]|ng)?|[iuv]?e|ei|eng?|i(?:ng?|u)?|i?ong|ou?|u[ino]?|v)|a(?:[ino]|ng)?|e[inr]?|ou?)$/;
const SYLLABLE_START = /^(?:[zcs]h|[bpmfdtnlgkhjqxrzcsyw])(?:i?on?)?$/;
const SYLLABLE_LETTERS_MAX = 6;
const READINGS_MAX = 4;
const PAIRS_MAX = 60;
/** Words that occur in any conversation, and so say nothing about its subject. */
const FILLERS =
  /请问|怎么办|怎么样|怎么|什么|如何|可以|需要|一下|医院|今天|现在|没有|[的了吗呢啊吧嗯我你您他她们是在和想这那个]/gu;

const runsOf = (text: string): readonly string[] => text.normalize('NFKC').toLowerCase().match(RUNS) ?? [];
const isWord = (run: string): boolean => /[\p{L}\p{N}]/u.test(run);
const charactersOf = (han: string): readonly string[] => Array.from(han);

function tokensOf(text: string, split: (han: string) => readonly string[], keepsWords: boolean): string {
  return runsOf(text)
    .flatMap((run) => (HAN.test(run) ? split(run) : keepsWords && isWord(run) ? run : GAP))
    .join(' ');
}

/** Returns the content of each column of the index. Initials cover only the title, because they are very ambiguous. */
export function termsOf(title: string, body: string, toPinyin: ToPinyin): Readonly<Record<string, string>> {
  return {
    title: tokensOf(title, charactersOf, true),
    body: tokensOf(body, charactersOf, true),
    title_pinyin: tokensOf(title, toPinyin, false),
    body_pinyin: tokensOf(body, toPinyin, false),
    initials: tokensOf(title, (han) => toPinyin(han).map((syllable) => syllable.charAt(0)), false),
  };
}

/** Returns the ways to split letters into syllables, such as "xian" and "xi an". The last may be incomplete. */
function readingsOf(letters: string): readonly (readonly string[])[] {
  const from: (readonly string[])[][] = [];
  from[letters.length] = [[]];
  for (let start = letters.length - 1; start >= 0; start -= 1) {
    const found: (readonly string[])[] = [];
    for (let end = Math.min(letters.length, start + SYLLABLE_LETTERS_MAX); end > start; end -= 1) {
      const syllable = letters.slice(start, end);
      if (SYLLABLE.test(syllable) || (end === letters.length && SYLLABLE_START.test(syllable)))
        found.push(...(from[end] ?? []).map((rest) => [syllable, ...rest]));
    }
    from[start] = found.slice(0, READINGS_MAX);
  }
  // "guan" must not be read as "gua" and the start of a further syllable.
  const [best, ...others] = from[0] ?? [];
  return best === undefined ? [] : [best, ...others.filter((one) => SYLLABLE.test(one.at(-1) ?? ''))];
}

function matchOfLetters(letters: string): string {
  const pinyin = readingsOf(letters).map((syllables) => {
    const isComplete = SYLLABLE.test(syllables.at(-1) ?? '');
    // One syllable, or a single letter as a prefix, occurs in the body of almost every article.
    const columns = isComplete && syllables.length > 1 ? '{title_pinyin body_pinyin}' : 'title_pinyin';
    return `${columns} : "${syllables.join(' ')}"${isComplete ? '' : ' *'}`;
  });
  const words = `{title body} : "${letters}"${letters.length > 2 ? ' *' : ''}`;
  return `(${[words, `initials : "${charactersOf(letters).join(' ')}"`, ...pinyin].join(' OR ')})`;
}

/**
 * Returns the FTS5 query for articles that contain every word of the input. Only letters and digits reach the query,
 * and always in quotes.
 * @returns Undefined if the input has no word.
 */
export function matchAllWords(input: string): string | undefined {
  // Articles are indexed as they are written, so the input counts both as typed and in simplified characters.
  const queries = [
    ...new Set([plainText(input), foldText(input)].flatMap((one) => matchSpelling(one) ?? [])),
  ];
  return queries.length > 1 ? queries.map((query) => `(${query})`).join(' OR ') : queries[0];
}

function matchSpelling(input: string): string | undefined {
  const parts = runsOf(input)
    .filter(isWord)
    .map((run) => {
      if (/^[a-z]+$/.test(run)) return matchOfLetters(run);
      return `{title body} : "${HAN.test(run) ? charactersOf(run).join(' ') : run}"`;
    });
  return parts.length === 0 ? undefined : parts.join(' AND ');
}

/**
 * Returns the FTS5 query for articles whose title or keywords share two adjacent characters, or a word, with a
 * sentence. The end of a long text counts.
 */
export function matchSubject(sentence: string): string | undefined {
  const pairs = runsOf(`${sentence},${foldText(sentence)}`.replaceAll(FILLERS, ' ')).flatMap((run) => {
    if (!HAN.test(run)) return /^\p{L}{2,}$/u.test(run) ? [run] : [];
    const characters = charactersOf(run);
    return characters.slice(1).map((second, index) => `${characters[index] ?? ''} ${second}`);
  });
  const phrases = [...new Set(pairs.toReversed())].slice(0, PAIRS_MAX).map((pair) => `"${pair}"`);
  return phrases.length === 0 ? undefined : `title : (${phrases.join(' OR ')})`;
}

const EXCERPT = { before: 12, length: 90 };

/** Returns the part of an article's text around the first word of the input that it contains, or its beginning. */
export function excerptOf(text: string, input: string): string {
  const line = text.replaceAll(/\s+/g, ' ');
  const lower = line.toLowerCase();
  const positions = runsOf(input)
    .filter(isWord)
    .map((word) => lower.indexOf(word));
  const start = Math.max(0, (positions.find((position) => position >= 0) ?? 0) - EXCERPT.before);
  const end = start + EXCERPT.length;
  return `${start > 0 ? '…' : ''}${line.slice(start, end)}${end < line.length ? '…' : ''}`;
}
