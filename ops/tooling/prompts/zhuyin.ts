/** Converts the Zhuyin folder names of the gcin-voice package to pinyin. Pure. */

const table = (symbols: string, spellings: string): ReadonlyMap<string, string> =>
  new Map(spellings.split(' ').map((spelling, at) => [symbols.charAt(at), spelling]));

const INITIALS = table(
  'ㄅㄆㄇㄈㄉㄊㄋㄌㄍㄎㄏㄐㄑㄒㄓㄔㄕㄖㄗㄘㄙ',
  'b p m f d t n l g k h j q x zh ch sh r z c s',
);
const FINALS = table('ㄧㄨㄩㄚㄛㄜㄝㄞㄟㄠㄡㄢㄣㄤㄥㄦ', 'i u v a o e e ai ei ao ou an en ang eng er');

/** Pinyin's spelling rules, in order. */
const RULES: readonly (readonly [RegExp, string])[] = [
  [/^([zcs]h?|r)$/, '$1i'],
  [/veng$/, 'iong'],
  [/([iv])en/, '$1n'],
  [/^(i|in|ing|v.*)$/, 'y$1'],
  [/^i/, 'y'],
  [/^u$/, 'wu'],
  [/^u/, 'w'],
  [/iou$/, 'iu'],
  [/ueng$/, 'ong'],
  [/ue([in])$/, 'u$1'],
  [/^([jqxy])v/, '$1u'],
];

/**
 * @param name A syllable such as `ㄏㄠ3`. The first tone has no number, and 1 marks the neutral tone.
 * @returns Pinyin such as `hao3`, with 5 for the neutral tone.
 */
export function pinyinOf(name: string): string {
  const tone = /\d$/.exec(name)?.[0].replace('1', '5') ?? '1';
  const letters = Array.from(name, (symbol) => INITIALS.get(symbol) ?? FINALS.get(symbol) ?? '').join('');
  return RULES.reduce((text, [pattern, spelling]) => text.replace(pattern, spelling), letters) + tone;
}
