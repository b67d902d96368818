/** Character classes from RFC 3261 25.1, stored as bits in one table so that a test is one load and one AND. */
import { codeAt } from './code-at.js';

const ALPHANUMERIC = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const MARK = "-_.!~*'()";
const UNRESERVED = ALPHANUMERIC + MARK;

export const TOKEN = 1;
/** Call-ID `word` characters and `@`. The grammar excludes `#` and `$`, but gateways send them. */
export const CALL_ID = 2;
/** Host name characters. The underscore is not valid in DNS host names but is common in practice. */
export const HOST = 4;
/** `#` should be escaped (RFC 3261 25.1), but phones send `*72#` as dialled. */
export const USER = 8;
export const PASSWORD = 16;
export const URI_PARAM = 32;
/** `@` should be escaped, but phones send `?Replaces=id@host` unescaped. */
export const URI_HEADER = 64;
/** Characters allowed in a URI of any scheme (RFC 2396 uric, plus the brackets of RFC 2732). */
export const URI = 128;
/** Characters of an unquoted header parameter value: token or host, including IPv6. */
export const PARAM_VALUE = 256;
export const DIGIT = 512;
export const HEX = 1024;
export const SCHEME = 2048;
/**
 * Characters allowed between quotes besides `\` and `"` (qdtext in RFC 3261 25.1): UTF-8 without control characters.
 */
export const QUOTED = 4096;
/** Characters of an unquoted display name: anything that cannot start or end another part of the header. */
export const OPEN_NAME = 8192;

/** Covers every UTF-16 code unit, because out-of-bounds reads are slow. */
const classes = new Uint16Array(0x1_0000);

function mark(bit: number, characters: string): void {
  for (let index = 0; index < characters.length; index += 1) {
    const code = codeAt(characters, index);
    classes[code] = (classes[code] ?? 0) | bit;
  }
}

mark(TOKEN, `${ALPHANUMERIC}-.!%*_+\`'~`);
mark(CALL_ID, `${ALPHANUMERIC}-.!%*_+\`'~()<>:\\"/[]?{}@#$`);
mark(HOST, `${ALPHANUMERIC}-._`);
mark(USER, `${UNRESERVED}%&=+$,;?/#`);
mark(PASSWORD, `${UNRESERVED}%&=+$,`);
mark(URI_PARAM, `${UNRESERVED}%[]/:&+$`);
mark(URI_HEADER, `${UNRESERVED}%[]/?:+$@`);
mark(URI, `${UNRESERVED}%;/?:@&=+$,#[]`);
mark(PARAM_VALUE, `${ALPHANUMERIC}-.!%*_+\`'~[]:`);
mark(DIGIT, '0123456789');
mark(HEX, '0123456789abcdefABCDEF');
mark(SCHEME, `${ALPHANUMERIC}+-.`);
mark(QUOTED, '\t');
mark(OPEN_NAME, '\t');
for (let code = 0x20; code < 0x100; code += 1) {
  const character = String.fromCharCode(code);
  if (code !== 0x7f) mark(QUOTED, character);
  if (code !== 0x7f && !'",;<>'.includes(character)) mark(OPEN_NAME, character);
}

export function isInClass(code: number, bits: number): boolean {
  // charCodeAt returns NaN past the end. That becomes 0, which is in no class.
  return ((classes[code | 0] ?? 0) & bits) !== 0;
}

/** @returns The index of the first character at or after `start` that is not in the class, or `end`. */
export function skipClass(text: string, start: number, end: number, bits: number): number {
  let index = start;
  while (index < end && ((classes[codeAt(text, index) | 0] ?? 0) & bits) !== 0) index += 1;
  return index;
}

/** Checks that the text is non-empty and all its characters are in the class. */
export function isAllOf(text: string, bits: number): boolean {
  return text.length > 0 && skipClass(text, 0, text.length, bits) === text.length;
}

/** SP or HTAB. */
export function isBlank(code: number): boolean {
  return code === 0x20 || code === 0x09;
}

/** @returns The text without leading and trailing SP and HTAB. */
export function trimBlanks(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && isBlank(codeAt(text, start))) start += 1;
  while (end > start && isBlank(codeAt(text, end - 1))) end -= 1;
  return start === 0 && end === text.length ? text : text.slice(start, end);
}

/** Checks that every `%` is followed by two hexadecimal digits (RFC 3261 25.1, `escaped`). */
export function hasWholeEscapes(text: string): boolean {
  for (let at = text.indexOf('%'); at >= 0; at = text.indexOf('%', at + 3)) {
    if (!isInClass(codeAt(text, at + 1), HEX) || !isInClass(codeAt(text, at + 2), HEX)) return false;
  }
  return true;
}

/**
 * Parses a decimal integer strictly. `Number()` is unsuitable: it accepts "", "1e3" and "0x10", and rounds beyond 2^53.
 * @returns undefined if the text is not all digits or exceeds `max`.
 */
export function findNumber(text: string, max: number): number | undefined {
  if (!isAllOf(text, DIGIT)) return undefined;
  let value = 0;
  for (let index = 0; index < text.length; index += 1) {
    value = value * 10 + codeAt(text, index) - 0x30;
    if (value > max) return undefined;
  }
  return value;
}
