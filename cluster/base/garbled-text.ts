/** Recognises text that has passed through the wrong character set. Pure. */

/** The characters as which Latin-1 and Windows-1252 show the bytes from 0x80. */
const HIGH = '[\\x80-\\xffŒœŠšŸŽžƒˆ˜–—‘’‚“”„†‡•…‰‹›€™]';
/** A GBK character has two bytes, of which the second may be ASCII. UTF-8 has three high ones. `××` is a placeholder. */
const CHINESE_BYTES = new RegExp(`([\\xa1-\\xfe])(?!\\1)${HIGH}|^(?:${HIGH}(?:${HIGH}|[@-~])){2,}$`);
const LATIN_WORD = /[A-Za-zÀ-ÿ]{1,40}/g;
/** The replacement character, two of them read as GBK, and what is left of a word in ASCII. One `?` may be a rare character. */
const LOST = /\uFFFD|锟斤拷|^\?{2,}$/;

/** The start of a run of characters outside ASCII. Three GBK characters have the bytes of two in UTF-8. */
const RUN_START = /(?<![^\0-\x7f])[^\0-\x7f]{3,4}/g;

let gbkCodes: ReadonlyMap<string, number> | undefined;

/** Returns the two bytes of a character in GBK as one number, or 0 if the second is ASCII or it has none. */
function gbkCodeOf(character: string): number {
  if (gbkCodes === undefined) {
    const decoder = new TextDecoder('gbk');
    const codes = Array.from(
      { length: 0x7e * 0x7f },
      (_, at) => [0x81 + Math.floor(at / 0x7f), 0x80 + (at % 0x7f)] as const,
    );
    gbkCodes = new Map(
      codes.map(([first, second]) => [decoder.decode(Uint8Array.of(first, second)), first * 256 + second]),
    );
  }
  return gbkCodes.get(character) ?? 0;
}

/** Whether a character is one of the 6,763 of GB 2312. */
function isCommon(character: string): boolean {
  const code = gbkCodeOf(character);
  return code >= 0xb0a1 && code <= 0xf7fe && code % 256 >= 0xa1;
}

/**
 * Whether a run starts with two common characters whose UTF-8 was read as GBK, as `涓夋ゼ` is `三楼`. A real name such as
 * `鐘峰华` can have such bytes, so it also takes a sign that no name has, or the start of a third character in UTF-8.
 */
function isUtf8ReadAsGbk(start: string): boolean {
  // Windows reads the byte 0x80 as the euro sign.
  const bytes = start
    .split('')
    .flatMap((one) => (one === '€' ? 0x80 : [Math.floor(gbkCodeOf(one) / 256), gbkCodeOf(one) % 256]));
  const [lead = 0, next = 0] = bytes.slice(6);
  const continues = lead >= 0xe4 && lead <= 0xe9 && next <= 0xbf;
  if (!continues && !/[^\p{Script=Han}\p{P}\s]/u.test(start.slice(0, 3))) return false;
  const meant = new TextDecoder().decode(Uint8Array.from(bytes.slice(0, 6))).split('');
  return meant.length === 2 && meant.every(isCommon);
}

/** Whether Chinese text was lost, or its bytes were read as Western letters, as in `²â¼×`, or as other Chinese. */
export function isGarbled(text: string): boolean {
  if (LOST.test(text) || text.match(RUN_START)?.some(isUtf8ReadAsGbk) === true) return true;
  if (!/[\x80-\xff]/.test(text)) return false;
  // Beside real Chinese, a few such signs are meant, as in “×”.
  if (/\p{Script=Han}/u.test(text)) return /([\xa1-\xfe])(?!\1)[\xa1-\xfe]{3}/.test(text);
  return CHINESE_BYTES.test(text.replaceAll(LATIN_WORD, (word) => (/[a-z]{3}/.test(word) ? ' ' : word)));
}
