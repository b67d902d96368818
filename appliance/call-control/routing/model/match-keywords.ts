/**
 * Finds keywords in typed or recognised text. Matching ignores case and character width. Chinese has no spaces, so a
 * Chinese keyword matches anywhere. Other keywords match whole words, singular or plural, also when hyphenated.
 *
 * A keyword directly preceded by a negation (没有胸痛, "no chest pain") is reported as negated. A negation further away
 * is ignored because it may refer to something else (没有力气，胸痛), and missing an emergency costs more than a false
 * alarm. A question (有无胸痛) is not a negation unless a plain "no" follows it.
 *
 * The cost is the text length times the number of keywords, whatever the text contains.
 */

/** A caller's utterance is never this long; the rest of the text is ignored. */
const TEXT_CHARACTERS_MAX = 4000;

const PUNCTUATION = ',.;:!?/()[]{}。、【】「」\n';

const QUESTIONS_ZH = ['有无', '有没有'];
/** Must not match 无法判断 ("cannot tell"). */
const NO_ZH = /^[\s:?,]*(?:没有|没|无|否)(?=[\s\p{P}]|$)/u;
const NEGATIONS_ZH = ['没有', '没', '无', '不', '未', '否认', '并无'];
const NEGATIONS_EN = ['no', 'not', 'without', 'denies', 'never'];
/** Latin Extended-B ends here. */
const LATIN_MAX = 0x24f;
/** Length of the longest negation, including the surrounding spaces. */
const NEGATION_CHARACTERS_MAX = 10;

export interface KeywordMatch {
  readonly word: string;
  readonly isDenied: boolean;
}

interface ReadText {
  readonly plain: string;
  /** The Latin words, separated and surrounded by single spaces. */
  readonly tokens: string;
}

function normalised(text: string): string {
  return text.slice(0, TEXT_CHARACTERS_MAX).normalize('NFKC').toLowerCase();
}

function isLatinWord(character: string): boolean {
  return (
    (character >= 'a' && character <= 'z') || (character >= '0' && character <= '9') || character === "'"
  );
}

/**
 * Tokenises text: `No, chest-pains!` -> ` no , chest pain ! `. Punctuation is kept so that phrases do not match across
 * it.
 */
function tokensOf(plain: string): string {
  let tokens = ' ';
  let word = '';
  const endWord = (): void => {
    if (word !== '') tokens += `${singular(word)} `;
    word = '';
  };
  for (const character of plain) {
    if (isLatinWord(character)) word += character;
    else {
      endWord();
      if (PUNCTUATION.includes(character)) tokens += `${character} `;
    }
  }
  endWord();
  return tokens;
}

/** Strips a plural "s". This is crude but sufficient, because it is applied to both sides of a comparison. */
function singular(word: string): string {
  return word.length > 3 && word.endsWith('s') && !word.endsWith('ss') ? word.slice(0, -1) : word;
}

export function readText(text: string): ReadText {
  const plain = normalised(text);
  return { plain, tokens: tokensOf(plain) };
}

function isLatin(word: string): boolean {
  for (let index = 0; index < word.length; index += 1) if (word.charCodeAt(index) > LATIN_MAX) return false;
  return true;
}

/** Returns whether all occurrences are negated, or undefined if there are none. One plain occurrence decides. */
function findIn(text: string, wanted: string, isNegatedAt: (at: number) => boolean): boolean | undefined {
  let found: boolean | undefined;
  for (let at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + 1)) {
    if (!isNegatedAt(at)) return false;
    found = true;
  }
  return found;
}

function isNegatedZh(text: string, at: number, end: number): boolean {
  const before = text.slice(Math.max(0, at - 3), at);
  if (QUESTIONS_ZH.some((question) => before.endsWith(question))) return NO_ZH.test(text.slice(end));
  return NEGATIONS_ZH.some((denial) => before.endsWith(denial));
}

function isNegatedEn(tokens: string, at: number): boolean {
  const before = tokens.slice(Math.max(0, at - NEGATION_CHARACTERS_MAX), at + 1);
  return NEGATIONS_EN.some((denial) => before.endsWith(` ${denial} `));
}

/**
 * Matches each line separately (`Fever: no`, `Chest pain`), then the joined lines, because a sentence may span a line
 * break.
 */
function findLatin(tokens: string, wanted: string): boolean | undefined {
  const find = (text: string): boolean | undefined => findIn(text, wanted, (at) => isNegatedEn(text, at));
  return find(tokens) ?? find(tokens.replaceAll('\n ', ''));
}

/** Matches a keyword; returns undefined if the text does not contain it. */
export function matchKeyword(word: string, { plain, tokens }: ReadText): KeywordMatch | undefined {
  const wanted = normalised(word);
  const isDenied = isLatin(wanted)
    ? findLatin(tokens, tokensOf(wanted))
    : findIn(plain, wanted, (at) => isNegatedZh(plain, at, at + wanted.length));
  return isDenied === undefined ? undefined : { word, isDenied };
}
