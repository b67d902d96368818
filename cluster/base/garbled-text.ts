/** Recognises text that has passed through the wrong character set. Pure. */

/** The characters as which Latin-1 and Windows-1252 show the bytes from 0x80. */
const HIGH = '[\\x80-\\xffŒœŠšŸŽžƒˆ˜–—‘’‚“”„†‡•…‰‹›€™]';
/** A GBK character has two bytes, of which the second may be ASCII. UTF-8 has three high ones. `××` is a placeholder. */
const CHINESE_BYTES = new RegExp(`([\\xa1-\\xfe])(?!\\1)${HIGH}|^(?:${HIGH}(?:${HIGH}|[@-~])){2,}$`);
const LATIN_WORD = /[A-Za-zÀ-ÿ]{1,40}/g;
/** The replacement character, two of them read as GBK, and what is left of a word in ASCII. One `?` may be a rare character. */
const LOST = /\uFFFD|锟斤拷|^\?{2,}$/;

/** Whether Chinese text was lost, or its bytes were read as Western letters, as in `²â¼×`. */
export function isGarbled(text: string): boolean {
  if (LOST.test(text)) return true;
  if (!/[\x80-\xff]/.test(text)) return false;
  // Beside real Chinese, a few such signs are meant, as in “×”.
  if (/\p{Script=Han}/u.test(text)) return /([\xa1-\xfe])(?!\1)[\xa1-\xfe]{3}/.test(text);
  return CHINESE_BYTES.test(text.replaceAll(LATIN_WORD, (word) => (/[a-z]{3}/.test(word) ? ' ' : word)));
}
