/**
 * Finds phrases in tokens, by characters and by sound. Chinese is not segmented first, because segmenters keep 昏迷不醒
 * whole and split 喘不过气. The work is proportional to the length of the text times the phrases that start with one sound.
 */
import { readTokens, soundOf, type Readings, type Token } from './read-tokens.js';

/** Words that speakers put inside a phrase: 胸口特别疼 is 胸口疼. */
const FILLERS = new Set(
  [
    '很 好 太 挺 也 都 又 还 老 在 是 有 就 嗯 呃 啊',
    '特别 非常 十分 比较 有点 有些 一点 一直 突然 忽然 剧烈 严重 还是 总是 开始 已经 现在 感觉 觉得 这里 那里 那个 越来越 有点儿 一阵阵 不是不',
  ].flatMap((line) => line.split(' ')),
);
const FILLER_STARTS = new Set(Array.from(FILLERS, (filler) => filler.charAt(0)));
const SKIPPED_TOKENS_MAX = 6;

/** Characters that are interchangeable in a phrase. */
const SYNONYMS: Readonly<Record<string, string>> = { 痛: '疼', 疼: '痛' };
/** Readings that the phrase's character has besides its most common one. */
const OTHER_READINGS: Readonly<Record<string, readonly string[]>> = {
  血: ['xue4', 'xie3'],
  了: ['le5', 'liao3'],
  得: ['de2', 'dei3'],
  地: ['di4', 'de5'],
  重: ['zhong4', 'chong2'],
  行: ['xing2', 'hang2'],
  脉: ['mai4'],
  咯: ['ka3'],
  卒: ['cu4', 'zu2'],
  搐: ['chu4', 'xu4'],
};
/** Characters that are frequent as words of their own, so that two of them in a row are no recognition error. */
export const COMMON = new Set(
  '的了是我你他她它这那就在有和个也都要会到说点出去来上下不没一二三四五六七八九十几只之及',
);
/** Initials and finals that recognisers confuse on a telephone line, in the spelling of `Token.sound`. */
const CONFUSIONS: readonly (readonly [RegExp, string])[] = [
  [/^~r/, '~s'],
  [/^~r/, '~l'],
  [/^~f/, '~h'],
  [/^~h/, '~f'],
  [/^~(?=[aeo])/, '~k'],
  [/ao$/, 'ou'],
  [/ou$/, 'ao'],
  [/ou$/, 'uo'],
  [/en$/, 'an'],
];

interface PhraseToken extends Token {
  readonly texts: readonly string[];
  readonly sounds: readonly string[];
  readonly nearSounds: readonly string[];
}

interface Phrase<Value> {
  readonly value: Value;
  readonly tokens: readonly PhraseToken[];
}

/** The phrase occupies the tokens from `from` up to `to`. */
export interface PhraseMatch<Value> {
  readonly value: Value;
  readonly from: number;
  readonly to: number;
  /** False if any character only sounds the same. */
  readonly isExact: boolean;
  /** True if one syllable only resembles the phrase's, as in 发射 for 发热. */
  readonly isNear: boolean;
}

function toPhraseToken(token: Token, readings: Readings): PhraseToken {
  const synonym = token.kind === 'ideograph' ? (SYNONYMS[token.text] ?? '') : '';
  const others = token.kind === 'ideograph' ? (OTHER_READINGS[token.text] ?? []) : [];
  const synonyms = readTokens(synonym, readings);
  return {
    ...token,
    texts: [token.text, ...synonyms.map(({ text }) => text)],
    sounds: [
      ...new Set([
        token.sound,
        ...synonyms.map(({ sound }) => sound),
        ...others.map((reading) => `~${soundOf(reading)}`),
      ]),
    ],
    nearSounds: [token, ...synonyms].flatMap(({ reading, sound }) =>
      CONFUSIONS.flatMap(([from, to]) => (reading !== '' && from.test(sound) ? sound.replace(from, to) : [])),
    ),
  };
}

/** Returns the sounds that a character of a phrase may be spoken with. */
export function listSounds(token: Token, readings: Readings): readonly string[] {
  return toPhraseToken(token, readings).sounds;
}

/** Returns how many tokens at this position a phrase may skip; 0 if none. */
function skippableAt(tokens: readonly Token[], at: number, phrase: readonly PhraseToken[]): number {
  const [first] = phrase;
  const text = tokens[at]?.text;
  if (first?.kind === 'word') return text === '\n' ? 1 : 0;
  // A recogniser writes a comma for a hesitation. After a negation it is an answer: 没有，呼吸正常.
  if (text === ',') return '没不无'.includes(first?.text ?? '') ? 0 : 1;
  if (text === undefined || !FILLER_STARTS.has(text)) return 0;
  const two = text + (tokens[at + 1]?.text ?? '.');
  const words = [two + (tokens[at + 2]?.text ?? '.'), two, text];
  return words.find((word) => FILLERS.has(word))?.length ?? 0;
}

/** Returns the index of the token that matches each token of the phrase, or undefined if the phrase is not here. */
function align(tokens: readonly Token[], from: number, phrase: readonly PhraseToken[]): number[] | undefined {
  const places: number[] = [];
  let at = from;
  for (const wanted of phrase) {
    for (;;) {
      const isSame = wanted.texts.includes(tokens[at]?.text ?? '');
      const skipped = isSame || at === from ? 0 : skippableAt(tokens, at, phrase);
      // A filler of several characters goes first: the 一 of 没有一点意识 only sounds like 意.
      if (skipped < 2 && wanted.sounds.includes(tokens[at]?.sound ?? '')) break;
      at += skipped;
      if (skipped === 0 || at - from - places.length > SKIPPED_TOKENS_MAX) return undefined;
    }
    places.push(at);
    at += 1;
  }
  return places;
}

/** The dictionary joins these to the character before them, which would hide the end of 晕到了. */
const PARTICLES = '了的得着';

let segmenter: Intl.Segmenter | undefined;

/** Returns the indices of the tokens at which a dictionary word starts, and the index after the last token. */
export function findWordStarts(tokens: readonly Token[]): ReadonlySet<number> {
  // One code unit for each token keeps the indices aligned.
  const text = tokens.map(({ kind, text: one }) =>
    kind === 'ideograph' && one.length === 1 && !PARTICLES.includes(one) ? one : '.',
  );
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
  return new Set([...Array.from(segmenter.segment(text.join('')), ({ index }) => index), tokens.length]);
}

/**
 * Whether tokens that only sound like a short phrase are a recognition error (凶痛 for 胸痛) and not ordinary speech: parts
 * of other words (手机就 for 急救), another word with other tones (重度 for 中毒), or two common characters (出点 for 触电).
 */
function isMisrecognised(
  tokens: readonly Token[],
  from: number,
  phrase: readonly PhraseToken[],
  wordStarts: ReadonlySet<number>,
): boolean {
  const to = from + phrase.length;
  const heard = tokens.slice(from, to);
  if (heard.every(({ reading }, at) => reading === phrase[at]?.reading) && wordStarts.has(from))
    return wordStarts.has(to) || heard.some(({ text }, at) => text === phrase[at]?.text);
  if (!wordStarts.has(from) || !wordStarts.has(to)) return false;
  const isOneWord = heard.every((_token, at) => at === 0 || !wordStarts.has(from + at));
  if (isOneWord) return false;
  if (heard.some(({ text }, at) => phrase[at]?.texts.includes(text))) return true;
  // With no character in common, an accent is not allowed for as well.
  const toneless = (token: Token | undefined): string => token?.reading.slice(0, -1) ?? '';
  return heard.every((token, at) => !COMMON.has(token.text) && toneless(token) === toneless(phrase[at]));
}

/** Whether whole words spell the phrase, except for one syllable that is often confused with the phrase's. */
function isNearMatch(
  tokens: readonly Token[],
  from: number,
  phrase: readonly PhraseToken[],
  getWordStarts: () => ReadonlySet<number>,
): boolean {
  const heard = tokens.slice(from, from + phrase.length);
  const [odd, ...others] = heard.filter(({ sound }, at) => phrase[at]?.sounds.includes(sound) !== true);
  if (odd === undefined || others.length > 0 || heard.length < Math.max(2, phrase.length)) return false;
  const wanted = phrase[heard.indexOf(odd)];
  if (wanted?.nearSounds.includes(odd.sound) !== true) return false;
  // Recognisers rarely add a falling tone, so 发售 is not 发烧.
  if (odd.reading.endsWith('4') && !wanted.reading.endsWith('4')) return false;
  const changed = heard.filter(({ text }, at) => text !== phrase[at]?.text);
  if (changed.length > 1 || COMMON.has(odd.text)) return false;
  const wordStarts = getWordStarts();
  if (!wordStarts.has(from) || !wordStarts.has(from + phrase.length)) return false;
  // A dictionary word was probably meant, unless it has the same tone.
  const isOneWord = heard.every((_token, at) => at === 0 || !wordStarts.has(from + at));
  return !isOneWord || odd.reading.at(-1) === wanted.reading.at(-1);
}

/** The 午 of a time of day sounds like 无, and often precedes a word for the body: 上午呼吸内科, 下午心跳. */
function endsTimeOfDay(tokens: readonly Token[], at: number): boolean {
  return tokens[at]?.text === '午' && ['上', '中', '下'].includes(tokens[at - 1]?.text ?? '');
}

export class PhraseIndex<Value> {
  /** Keyed by each sound of the phrase's first token. */
  readonly #phrases = new Map<string, Phrase<Value>[]>();
  readonly #readings: Readings;

  constructor(readings: Readings) {
    this.#readings = readings;
  }

  add(text: string, value: Value): void {
    const tokens = readTokens(text, this.#readings).map((token) => toPhraseToken(token, this.#readings));
    for (const sound of new Set([...(tokens[0]?.sounds ?? []), ...(tokens[0]?.nearSounds ?? [])])) {
      const phrases = this.#phrases.get(sound) ?? [];
      phrases.push({ value, tokens });
      this.#phrases.set(sound, phrases);
    }
  }

  /** Returns every occurrence of every phrase, in the order of the text. */
  find(tokens: readonly Token[]): readonly PhraseMatch<Value>[] {
    const matches: PhraseMatch<Value>[] = [];
    let wordStarts: ReadonlySet<number> | undefined;
    const getWordStarts = (): ReadonlySet<number> => (wordStarts ??= findWordStarts(tokens));
    for (const [from, { sound }] of tokens.entries()) {
      for (const { value, tokens: phrase } of this.#phrases.get(sound) ?? []) {
        const places = align(tokens, from, phrase);
        if (places === undefined) {
          if (isNearMatch(tokens, from, phrase, getWordStarts))
            matches.push({ value, from, to: from + phrase.length, isExact: false, isNear: true });
          continue;
        }
        const to = (places.at(-1) ?? from) + 1;
        const exact = phrase.filter(({ texts }, at) => texts.includes(tokens[places[at] ?? 0]?.text ?? ''));
        const isExact = exact.length === phrase.length;
        if (!isExact && endsTimeOfDay(tokens, from)) continue;
        const isUnbroken = to - from === phrase.length;
        const isCertain = isExact || exact.length >= 2 || (isUnbroken && phrase.length >= 4);
        if (!isCertain) {
          if (!isUnbroken || phrase.length < 2) continue;
          if (!isMisrecognised(tokens, from, phrase, getWordStarts())) continue;
        }
        matches.push({ value, from, to, isExact, isNear: false });
      }
    }
    // A near match must not displace a better one of the same words.
    const better = matches.filter(({ isNear }) => !isNear);
    return matches.filter(
      ({ isNear, from, to }) => !isNear || !better.some((one) => one.from < to && from < one.to),
    );
  }
}
