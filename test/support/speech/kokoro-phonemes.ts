/** Spells pinyin in the phonetic alphabet on which Kokoro 1.0 was trained: IPA, with an arrow for the tone. Pure. */
import type { TextToken } from '#cluster/rules/speech/model/read-text.js';

/** Applied in order to a syllable without its tone. Capitals keep a result from matching a later rule. */
const RULES: readonly (readonly [RegExp, string])[] = [
  // Undo the abbreviations of pinyin.
  [/(?<=^[jqxy])u/, 'v'],
  [/^y(?=[iv])|^w(?=u)/, ''],
  [/^y/, 'i'],
  [/^w/, 'u'],
  [/iu$/, 'iou'],
  [/u(?=[in]$)/, 'ue'],
  [/(?<=^[bpmf])o$/, 'uo'],
  // Vowels.
  [/(?<=[zcshr])i$/, 'ɨ'],
  [/^er$/, 'ɚ'],
  [/^o$/, 'ɔ'],
  [/(?<=[iv])a(?=n$)/, 'ɛ'],
  [/e(?=n)/, 'ə'],
  [/(?<![iv])e$/, 'ɤ'],
  [/o(?=ng)/, 'ʊ'],
  [/ao/, 'au'],
  [/i(?=[aeoɛʊ])/, 'J'],
  [/u(?=[aeoə])/, 'w'],
  [/v(?=[eɛ])/, 'ɥ'],
  [/v/, 'y'],
  // Consonants.
  [/ng$/, 'ŋ'],
  [/^(?:ch|[ptkqc])/, '$&ʰ'],
  [/^[zc]h/, '\uab67'],
  [/^sh/, 'ʂ'],
  [/^[zc]/, 'ʦ'],
  [/^[jq]/, 'ʨ'],
  [/^x/, 'ɕ'],
  [/^h/, 'x'],
  [/^r/, 'ɻ'],
  [/^b/, 'p'],
  [/^d/, 't'],
  [/^g/, 'k'],
  [/J/, 'j'],
];

function spellSyllable(syllable: string): string {
  const tone = '→↗↓↘'.charAt(Number(syllable.at(-1)) - 1);
  const sounds = RULES.reduce((rest, [from, to]) => rest.replace(from, to), syllable.slice(0, -1));
  return sounds.replace(/[nŋ]?$/, `${tone}$&`);
}

function spellPause(source: string): string {
  const mark = source.normalize('NFKC').replace('。', '.').replace('、', ',');
  return /^[,.?!:;]$/.test(mark) ? `${mark} ` : ' ';
}

/** The model applies third-tone sandhi itself. */
export function spellPhonemes(tokens: readonly TextToken[]): string {
  return tokens
    .map(({ source, syllables, pauseMs }) =>
      pauseMs > 0 ? spellPause(source) : syllables.map(spellSyllable).join(''),
    )
    .join('')
    .trim();
}
