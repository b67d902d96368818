/** Chinese readings from pinyin-pro, which is loaded on first use because its dictionary takes about 20 MB. */
import { readText, WORD_PAUSE_MS, type TextToken } from '#cluster/rules/speech/model/read-text.js';
import type { VoiceIndex } from '#cluster/rules/speech/voice.js';

const OPTIONS = { type: 'array', toneType: 'num', v: true, toneSandhi: false } as const;
/** The CJK Unified Ideographs block. */
const [FIRST_CHARACTER, LAST_CHARACTER] = [0x4e00, 0x9fff];

/** pinyin-pro writes the neutral tone as 0, and returns a character that it cannot read unchanged. */
function syllableOf(reading: string): string {
  return /^[a-z]+\d$/.test(reading) ? reading.replace('0', '5') : '';
}

/** Adds a short pause, with an empty source, between two words. A neutral tone and a third-tone sandhi join them. */
function separateWords(tokens: readonly TextToken[]): readonly TextToken[] {
  const text = tokens.map(({ source }) => source.charAt(0)).join('');
  const words = new Intl.Segmenter('zh', { granularity: 'word' }).segment(text);
  const starts = new Set(Array.from(words, ({ index }) => index));
  return tokens.flatMap((token, at) => {
    const tones = [tokens[at - 1]?.syllables.at(-1), token.syllables[0]].map((one) => one?.at(-1)).join('');
    const isApart = starts.has(at) && /^\d[1-4]$/.test(tones) && tones !== '33';
    return isApart ? [{ source: '', syllables: [], pauseMs: WORD_PAUSE_MS }, token] : token;
  });
}

/** Reads a text, choosing each character's reading by the word in which it occurs. */
export async function readChinese(text: string): Promise<readonly TextToken[]> {
  const { pinyin } = await import('pinyin-pro');
  return separateWords(readText(text, (plain) => pinyin(plain, OPTIONS).map(syllableOf)));
}

/** Returns every reading of a character. */
export async function listReadings(character: string): Promise<string[]> {
  const { pinyin } = await import('pinyin-pro');
  return pinyin(character, { ...OPTIONS, multiple: true })
    .map(syllableOf)
    .filter(Boolean);
}

/** Extracts the readings of single characters, so that call control needs no dictionary of its own. */
export async function listCharacters(): Promise<Pick<VoiceIndex, 'characters' | 'surnames'>> {
  const { pinyin } = await import('pinyin-pro');
  const characters: Record<string, string> = {};
  const surnames: Record<string, string> = {};
  for (let code = FIRST_CHARACTER; code <= LAST_CHARACTER; code += 1) {
    const character = String.fromCodePoint(code);
    const common = syllableOf(pinyin(character, OPTIONS).join(''));
    const surname = syllableOf(pinyin(character, { ...OPTIONS, mode: 'surname' }).join(''));
    if (common !== '') characters[common] = (characters[common] ?? '') + character;
    if (surname !== common) surnames[character] = surname;
  }
  return { characters, surnames };
}
