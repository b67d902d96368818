/**
 * Indexes a message's headers in one pass without parsing their values. The index holds offsets, so unused headers cost
 * only a few numbers and unchanged lines can be forwarded verbatim.
 */
import { codeAt } from './code-at.js';
import { findHeaderName, type HeaderName } from './header-names.js';
import { findNumber, isAllOf, isBlank, skipClass, TOKEN, trimBlanks, URI } from './sip-characters.js';

export interface StartLine {
  /** Empty in a response. */
  readonly method: string;
  readonly requestUri: string;
  /** `2.0` */
  readonly version: string;
  /** 0 in a request. */
  readonly status: number;
  readonly reason: string;
  /** Set if the line is parsable but must be rejected (RFC 4475 3.1.2.7 to 3.1.2.10). */
  readonly problem?: string;
}

/** Each header has four offsets into the text: name start, name end, value start, value end. Ends are exclusive. */
export const STRIDE = 4;

export interface HeaderIndex {
  /** One entry per header line; undefined for an unknown header. */
  readonly names: readonly (HeaderName | undefined)[];
  readonly offsets: readonly number[];
  readonly problem?: string;
}

/** Legitimate messages have a few dozen lines. The limit keeps every scan short. */
const HEADER_LINES_MAX = 500;

const LF = '\n';

/** @returns The "2.0" of "SIP/2.0", or undefined if the text is not a SIP version. */
function findVersion(text: string): string | undefined {
  if (text.slice(0, 4).toUpperCase() !== 'SIP/') return undefined;
  const dot = text.indexOf('.');
  if (findNumber(text.slice(4, dot), 999) === undefined) return undefined;
  return findNumber(text.slice(dot + 1), 999) === undefined ? undefined : text.slice(4);
}

/** Parses `SIP/2.0 200 OK`. Some peers omit the space before an empty reason phrase, which is harmless. */
function findStatusLine(line: string): StartLine | undefined {
  const end = line.indexOf(' ');
  const version = findVersion(end < 0 ? '' : line.slice(0, end));
  const digits = line.slice(end + 1, end + 4);
  const next = line.charAt(end + 4);
  const status = digits.length === 3 ? findNumber(digits, 699) : undefined;
  if (version === undefined || status === undefined || status < 100 || (next !== '' && next !== ' '))
    return undefined;
  return { method: '', requestUri: '', version, status, reason: line.slice(end + 5) };
}

function requestLineProblem(
  line: string,
  method: string,
  requestUri: string,
  version: string,
): string | undefined {
  if (!isAllOf(requestUri, URI)) return 'invalid Request-URI';
  const strict = method.length + requestUri.length + version.length + '  SIP/'.length === line.length;
  return strict ? undefined : 'white space in the start line';
}

/**
 * Parses `INVITE sip:a@b SIP/2.0`. Extra white space is parsed so that the request can be answered, but is reported as
 * a problem: a lenient and a strict hop would otherwise see different requests.
 */
function findRequestLine(line: string): StartLine | undefined {
  const trimmed = trimBlanks(line);
  const methodEnd = trimmed.indexOf(' ');
  const uriEnd = trimmed.lastIndexOf(' ');
  const method = trimmed.slice(0, Math.max(methodEnd, 0));
  const version = findVersion(trimmed.slice(uriEnd + 1));
  if (!isAllOf(method, TOKEN) || version === undefined || uriEnd <= methodEnd) return undefined;
  const requestUri = trimBlanks(trimmed.slice(methodEnd, uriEnd));
  const problem = requestLineProblem(line, method, requestUri, version);
  const read = { method, requestUri, version, status: 0, reason: '' };
  return problem === undefined ? read : { ...read, problem };
}

/** @returns undefined if the line is neither a request line nor a status line. */
export function findStartLine(line: string): StartLine | undefined {
  return line.slice(0, 4).toUpperCase() === 'SIP/' ? findStatusLine(line) : findRequestLine(line);
}

/**
 * Finds the LF that ends a header line, including its continuation lines (RFC 3261 7.3.1).
 * @returns The offset, or -1 for a bare CR or LF, at which different elements would split the line differently.
 */
function findLineEnd(text: string, start: number, isCrLf: boolean): number {
  let from = start;
  for (;;) {
    const end = text.indexOf(LF, from);
    if (end < 0 || (isCrLf && text.indexOf('\r', from) !== end - 1)) return -1;
    if (!isBlank(codeAt(text, end + 1))) return end;
    from = end + 1;
  }
}

/**
 * Finds the colon after a header name. RFC 3261 7.3.1 allows white space before it.
 * @returns The offset, or -1 if no colon follows.
 */
function findColon(text: string, nameEnd: number): number {
  let index = nameEnd;
  while (isBlank(codeAt(text, index))) index += 1;
  return codeAt(text, index) === 0x3a ? index : -1;
}

/**
 * Indexes the header lines.
 * @param text The header section, with line endings.
 * @param start Offset of the first header line.
 * @param isCrLf Whether lines end with CRLF; false if the whole section uses bare LF.
 */
export function indexHeaders(text: string, start: number, isCrLf: boolean): HeaderIndex {
  const names: (HeaderName | undefined)[] = [];
  const offsets: number[] = [];
  let problem = !isCrLf && text.includes('\r', start) ? 'a CR in a message with LF line endings' : undefined;
  let pos = start;
  while (pos < text.length) {
    const lineEnd = findLineEnd(text, pos, isCrLf);
    if (lineEnd < 0) return { names, offsets, problem: 'a CR or LF within a header line' };
    if (names.length === HEADER_LINES_MAX) return { names, offsets, problem: 'too many header lines' };
    const nameEnd = skipClass(text, pos, lineEnd, TOKEN);
    const colon = nameEnd === pos ? -1 : findColon(text, nameEnd);
    if (colon < 0) problem = 'a header line without a name and a colon';
    else {
      names.push(findHeaderName(text.slice(pos, nameEnd)));
      offsets.push(pos, nameEnd, colon + 1, isCrLf ? lineEnd - 1 : lineEnd);
    }
    pos = lineEnd + 1;
  }
  return problem === undefined ? { names, offsets } : { names, offsets, problem };
}
