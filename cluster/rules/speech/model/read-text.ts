/**
 * Converts Chinese text to pinyin syllables and pauses. A reading in brackets overrides the character before it, as in
 * `重[chong2]听`.
 */
import { CARDINAL_MAX, CHINESE_DIGITS, chineseCount, chineseNumber } from './spoken-numbers.js';
import { chineseClock, digitWords } from './value-words.js';
import { SYMBOL_READINGS, WORD_READINGS } from './word-readings.js';

/** A character, number or punctuation mark. */
export interface TextToken {
  /** As written, including a reading in brackets. */
  readonly source: string;
  /** Pinyin with tone numbers. Empty for a pause, and for a character that cannot be read. */
  readonly syllables: readonly string[];
  readonly pauseMs: number;
}

/** Returns one syllable for each character of the text, or an empty string if it has no reading. */
export type Dictionary = (text: string) => readonly string[];

const SENTENCE_PAUSE_MS = 450;
const CLAUSE_PAUSE_MS = 250;
const LIST_PAUSE_MS = 150;
/** For spaces, brackets and other marks. */
export const WORD_PAUSE_MS = 40;

const TOKEN = /\p{Script=Han}(?:\[[a-z]{1,6}[1-5]\])?|\d{1,2}[:：][0-5]\d|\d+(?:\.\d+)?%?|./gsu;
/** A number before one of these is a quantity. Other long numbers are years, rooms or phone numbers. */
const MEASURE_WORD = /^[个位名人次天周元块分秒小岁毫克米片粒倍]/u;
const NUMERALS = `${CHINESE_DIGITS}十`;
const WORD_LENGTH_MAX = 3;

function plainDigits(digits: string): string {
  return digits.replace(/\d/g, (digit) => CHINESE_DIGITS.charAt(Number(digit)));
}

/** Writes a number or a time of day in characters. */
function spellNumber(text: string, before: string, after: string): string {
  const [hour, minute] = text.split(/[:：]/);
  if (minute !== undefined) return chineseClock(Number(hour), Number(minute));
  if (text.endsWith('%')) return `百分之${spellNumber(text.slice(0, -1), '第', '个')}`;
  const [whole = '', fraction] = text.split('.');
  if (fraction !== undefined) return `${spellNumber(whole, '第', '个')}点${plainDigits(fraction)}`;
  const value = Number(text);
  if (MEASURE_WORD.test(after) && value <= CARDINAL_MAX)
    return before === '第' ? chineseNumber(value) : chineseCount(value);
  if (text.length <= 2) return after === '点' ? chineseCount(value) : chineseNumber(value);
  return after === '年' ? plainDigits(text) : digitWords(text, 'zh').replaceAll('，', '');
}

function pauseMsOf(source: string): number {
  if (/[。.！!？?；;\n]/.test(source)) return SENTENCE_PAUSE_MS;
  if (/[，,：:]/.test(source)) return CLAUSE_PAUSE_MS;
  if (source === '、') return LIST_PAUSE_MS;
  return /^[\p{P}\s~～]$/u.test(source) ? WORD_PAUSE_MS : 0;
}

function applyWordReadings(characters: readonly string[], syllables: string[]): void {
  for (let at = 0; at < characters.length; at += 1)
    for (let length = WORD_LENGTH_MAX; length > 0; length -= 1) {
      const reading = WORD_READINGS[characters.slice(at, at + length).join('')]?.split(' ');
      if (reading === undefined) continue;
      syllables.splice(at, reading.length, ...reading);
      at += reading.length - 1;
      break;
    }
}

/** 一 and 不 change their tone according to the next syllable, unless 一 is an ordinal or part of a number. */
function changeYiAndBu(characters: readonly string[], syllables: string[]): void {
  for (const [at, character] of characters.entries()) {
    const [before = ' ', after = ' '] = [characters[at - 1], characters[at + 1]];
    const nextTone = syllables[at + 1]?.at(-1);
    if (character === '不') syllables[at] = nextTone === '4' ? 'bu2' : 'bu4';
    if (character !== '一') continue;
    const isOrdinal = `${NUMERALS}第按期周`.includes(before) || `${NUMERALS}月号日楼科区病诊`.includes(after);
    if (isOrdinal || nextTone === undefined) syllables[at] = 'yi1';
    else syllables[at] = nextTone === '4' ? 'yi2' : 'yi4';
  }
}

export function readText(text: string, dictionary: Dictionary): readonly TextToken[] {
  const sources =
    text.replace(/[０-９Ａ-Ｚａ-ｚ＃＊％［］]/g, (wide) => wide.normalize('NFKC')).match(TOKEN) ?? [];
  const spelled = sources.map((source, at) =>
    /^\d/.test(source)
      ? Array.from(spellNumber(source, sources[at - 1] ?? '', sources[at + 1] ?? ''))
      : Array.from(source).slice(0, 1),
  );
  const characters = spelled.flat();
  const syllables = [...dictionary(characters.join(''))];
  applyWordReadings(characters, syllables);
  changeYiAndBu(characters, syllables);
  return sources.map((source, at) => {
    const found = syllables.splice(0, spelled[at]?.length).filter((syllable) => syllable !== '');
    const given = /\[(.+)\]/.exec(source)?.[1] ?? SYMBOL_READINGS[source.toUpperCase()];
    if (given !== undefined) return { source, syllables: given.split(' '), pauseMs: 0 };
    return { source, syllables: found, pauseMs: found.length > 0 ? 0 : pauseMsOf(source) };
  });
}
