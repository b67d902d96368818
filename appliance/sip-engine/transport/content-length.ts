/**
 * Finds the body length of a message in a stream. It uses the parser's own header index: if the framer and the parser
 * disagreed on Content-Length, a message could be smuggled inside a body.
 */
import { HEADER } from '../message/header-names.js';
import { indexHeaders, STRIDE } from '../message/message-index.js';
import { findNumber, isBlank } from '../message/sip-characters.js';

/** Larger values are reported as not being a number. */
const LENGTH_MAX = 2 ** 31 - 1;

/** Trims white space, including the line breaks of a folded line. */
function trimFolded(text: string, start: number, end: number): string {
  const isSpace = (at: number): boolean => isBlank(text.charCodeAt(at)) || '\r\n'.includes(text.charAt(at));
  let [from, to] = [start, end];
  while (from < to && isSpace(from)) from += 1;
  while (to > from && isSpace(to - 1)) to -= 1;
  return text.slice(from, to);
}

export type BodyLength = { readonly bytes: number } | { readonly problem: string };

/**
 * Reads Content-Length from a header section.
 * @param text The header section without the empty line.
 * @param isCrLf Whether lines end with CRLF rather than LF.
 */
export function readBodyLength(text: string, isCrLf: boolean): BodyLength {
  const { names, offsets } = indexHeaders(text, text.indexOf('\n') + 1, isCrLf);
  let bytes: number | undefined;
  for (let index = 0; index < names.length; index += 1) {
    if (names[index] !== HEADER.contentLength) continue;
    const at = index * STRIDE;
    const digits = trimFolded(text, offsets[at + 2] ?? 0, offsets[at + 3] ?? 0);
    const length = findNumber(digits, LENGTH_MAX);
    if (length === undefined) return { problem: 'Content-Length is not a number' };
    if (bytes !== undefined && bytes !== length) return { problem: 'conflicting Content-Length headers' };
    bytes = length;
  }
  // RFC 3261 20.14: Content-Length is mandatory on streams.
  return bytes === undefined ? { problem: 'Content-Length is missing' } : { bytes };
}
