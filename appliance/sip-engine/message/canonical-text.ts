/**
 * Rewrites a message for applications in a canonical form that the drachtio-srf 5.0.32 parser interprets the same way
 * as the engine. That parser takes seconds on some inputs, throws on others, decodes `%56ia` to Via and `RE%47...` to a
 * method, and joins repeated headers with a comma. To avoid all of this:
 *
 * - Each header is one line with its long name, and white space outside quotes is collapsed. Address URIs are in `<>`.
 * - Each Via has its own line and at least one parameter; otherwise the joining comma would become part of its host.
 * - Unparsable headers are omitted (RFC 3261 8.2 and 16.3 let a server ignore them). check-message.ts has already
 *   rejected messages that need them.
 * - There is exactly one Content-Length, and the body is unchanged.
 *
 * Text is UTF-8 (RFC 3261 7.3.1). A value that is not valid UTF-8 is read as ISO 8859-1, which old phones use and which
 * loses no bytes. Control characters and Unicode line separators become U+FFFD, because regular expressions stop at
 * them and they have no meaning in a header.
 *
 * Never throws, and runs in linear time.
 */
import { codeAt } from './code-at.js';
import { isUtf8 } from 'node:buffer';
import { assertAuthenticationInfo, assertCredentials } from './credentials.js';
import { HEADER, type HeaderName } from './header-names.js';
import { REPEATABLE, scanAddress } from './name-address.js';
import { isAllOf, isBlank, isInClass, TOKEN, trimBlanks } from './sip-characters.js';
import type { SipMessage } from './sip-message.js';
import { SipSyntaxError } from './sip-syntax-error.js';
import { isBareUriCharacter } from './sip-uri.js';
import { paramsText, ValueScanner, type SipParams } from './value-scanner.js';
import { parseVias, viaText, type Via } from './via-header.js';

export interface CanonicalTextOptions {
  /** Replacement for the top Via, stamped with the source address, as wire text. */
  readonly topVia?: string;
  /**
   * Replaces the request's Authorization headers with the identity that the engine verified; two parsers could read
   * different usernames from the original. An empty string removes them.
   */
  readonly authorization?: string;
}

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const SPACE = 0x20;
const SEMICOLON = 0x3b;
const EQUALS = 0x3d;
const COLON = 0x3a;
const CLOSE = 0x3e;
/**
 * Longest run of spaces kept where white space is not collapsed. drachtio-srf is quadratic in it, and no real name has
 * more.
 */
const SPACES_MAX = 32;
const REPLACEMENT = '\ufffd';

function needsReplacement(code: number): boolean {
  return (code < 0x20 && code !== 0x09) || code === 0x7f || code === 0x2028 || code === 0x2029;
}

/** Checks for printable ASCII, which covers almost all values. */
function isPlain(text: string): boolean {
  for (let index = 0; index < text.length; index += 1) {
    const code = codeAt(text, index);
    if (code < 0x20 || code > 0x7e) return false;
  }
  return true;
}

/** Checks for the characters that `\s` matches, other than line ends: space, tab, U+00A0 and so on. */
function isSpace(code: number): boolean {
  if (code < 0x1680) return code === 0x20 || code === 0x09 || code === 0xa0;
  if (code >= 0x2000 && code <= 0x200a) return true;
  return code === 0x1680 || code === 0x202f || code === 0x205f || code === 0x3000 || code === 0xfeff;
}

/** Replaces control characters and truncates runs of spaces. */
function harmlessText(text: string): string {
  let harmless = '';
  let start = 0;
  let spaces = 0;
  for (let index = 0; index < text.length; index += 1) {
    const code = codeAt(text, index);
    spaces = isSpace(code) ? spaces + 1 : 0;
    if (spaces <= SPACES_MAX && !needsReplacement(code)) continue;
    harmless += text.slice(start, index) + (spaces > SPACES_MAX ? '' : REPLACEMENT);
    start = index + 1;
  }
  return harmless + text.slice(start);
}

/** Converts wire text to a string that is safe in a line for the application. */
function readableText(wire: string): string {
  if (isPlain(wire)) return wire;
  const bytes = Buffer.from(wire, 'latin1');
  return harmlessText(isUtf8(bytes) ? bytes.toString('utf8') : wire);
}

/** @returns The index of the first non-blank character at or after `start`. */
function blanksEnd(value: string, start: number): number {
  let index = start;
  while (isBlank(codeAt(value, index))) index += 1;
  return index;
}

/**
 * Collapses each run of white space to one space. Inside quotes a run is kept, up to `SPACES_MAX`. An unclosed quote
 * extends to the end.
 */
function collapseBlanks(value: string): string {
  if (!value.includes('  ') && !value.includes('\t')) return value;
  let text = '';
  let start = 0;
  let isQuoted = false;
  for (let index = 0; index < value.length; index += 1) {
    const code = codeAt(value, index);
    if (isQuoted && code === BACKSLASH) index += 1;
    else if (code === QUOTE) isQuoted = !isQuoted;
    else if (isBlank(code)) {
      const end = blanksEnd(value, index);
      const kept = isQuoted ? value.slice(index, Math.min(end, index + SPACES_MAX)) : ' ';
      text += value.slice(start, index) + kept;
      start = end;
      index = end - 1;
    }
  }
  return text + value.slice(start);
}

/** drachtio-srf parses only tokens and quoted strings. It stops at `;a=[::1]` and misses a tag after it. */
function quotedWhereNeeded(value: string | true): string | true {
  return value === true || value.startsWith('"') || isAllOf(value, TOKEN) ? value : `"${value}"`;
}

/** @param written The parameters as received. They are passed on unchanged if drachtio-srf can parse them. */
function readableParams(written: string, params: SipParams): string {
  const readable = Object.entries(params).map(([name, value]) => [name, quotedWhereNeeded(value)] as const);
  const isReadable = readable.every(([name, value]) => params[name] === value);
  return isReadable ? trimBlanks(written) : paramsText(Object.fromEntries(readable));
}

/** Checks that a display name is quoted or consists only of tokens. */
function isReadableName(rawName: string): boolean {
  for (let index = 0; index < rawName.length; index += 1) {
    const code = codeAt(rawName, index);
    if (code === QUOTE) return true;
    if (!isBlank(code) && !isInClass(code, TOKEN)) return false;
  }
  return true;
}

/** @param rawName The display name without quotes. */
function quotedName(rawName: string): string {
  return rawName === '' ? '' : `"${rawName.replaceAll('\\', '\\\\')}" `;
}

function takeAddress(scanner: ValueScanner): string {
  const { text } = scanner;
  scanner.skipBlanks();
  const start = scanner.pos;
  const { rawName, uri } = scanAddress(scanner);
  const paramsStart = scanner.pos;
  // A URI cannot contain `>`, so this must be the closing bracket.
  const isBracketed = codeAt(text, paramsStart - 1) === CLOSE;
  const params = scanner.params(REPEATABLE);
  const isReadable = isBracketed && isReadableName(rawName);
  const address = isReadable ? text.slice(start, paramsStart) : `${quotedName(rawName)}<${uri}>`;
  const written = scanner.hasSurplus ? paramsText(params) : text.slice(paramsStart, scanner.pos);
  return address + readableParams(written, params);
}

/**
 * Returns the addresses as received, adding any missing brackets and quotes.
 * @throws SipSyntaxError
 */
function addressesText(value: string): string {
  if (value === '*') return value;
  const scanner = new ValueScanner(value, 'address');
  let text = takeAddress(scanner);
  for (let end = scanner.pos; scanner.takeSeparator(COMMA); end = scanner.pos) {
    text += value.slice(end, scanner.pos) + takeAddress(scanner);
  }
  scanner.end();
  return text;
}

/** Adds the dummy parameter `;no-branch`, which cannot be mistaken for a real one, to a Via without parameters. */
function readableVia(via: Via): string {
  const text = viaText(via);
  return Object.keys(via.params).length === 0 ? `${text};no-branch` : text;
}

function viaTexts(value: string): string[] {
  return parseVias(value).map(readableVia);
}

/**
 * drachtio-srf percent-decodes methods and header names. Escape `%` so that it decodes them back to the original
 * (RFC 4475 3.1.1.5).
 */
function withEscapedPercents(text: string): string {
  return text.includes('%') ? text.replaceAll('%', '%25') : text;
}

/** @throws SipSyntaxError if the value cannot be parsed. */
function valueTexts(known: HeaderName, value: string): string[] {
  switch (known.form) {
    case 'via':
      return viaTexts(value);
    case 'address':
    case 'addresses':
      return [addressesText(value)];
    case 'credentials':
      assertCredentials(value);
      return [value];
    case 'authenticationInfo':
      assertAuthenticationInfo(value);
      return [value];
    case 'text':
      return [known === HEADER.cseq ? withEscapedPercents(value) : value];
  }
}

function readableValues(known: HeaderName, value: string): string[] {
  try {
    return valueTexts(known, value);
  } catch (error) {
    if (error instanceof SipSyntaxError) return [];
    throw error;
  }
}

/** Headers that check-message.ts has already validated. */
const READ_BEFORE = new Set<HeaderName>([
  HEADER.from,
  HEADER.to,
  HEADER.contact,
  HEADER.route,
  HEADER.recordRoute,
  HEADER.path,
  HEADER.referTo,
]);

function isTokenAt(code: number): boolean {
  return isInClass(code, TOKEN);
}

/** Checks that the parameters contain only tokens and at most one `tag`. */
function hasSimpleParams(value: string, start: number): boolean {
  for (let index = start; index < value.length; index += 1) {
    const code = codeAt(value, index);
    if (code !== SEMICOLON && code !== EQUALS && !isTokenAt(code)) return false;
  }
  const tag = value.indexOf('tag', start);
  return tag < 0 || value.indexOf('tag', tag + 1) < 0;
}

/** Detects an empty parameter, which drachtio-srf does not skip. */
function hasEmptyParam(value: string): boolean {
  return value.endsWith(';') || value.includes(';;');
}

/**
 * Fast path for the common forms `Ward 3 <sip:a@b>;tag=1`, `<sip:a@b>` and `sip:a@b`.
 * @returns The address with angle brackets, or undefined for any other form.
 */
function findSimpleAddress(value: string): string | undefined {
  const open = value.indexOf('<');
  if (open < 0) {
    for (let index = 0; index < value.length; index += 1) {
      if (!isBareUriCharacter(codeAt(value, index))) return undefined;
    }
    return `<${value}>`;
  }
  for (let index = 0; index < open; index += 1) {
    const code = codeAt(value, index);
    if (code !== SPACE && !isTokenAt(code)) return undefined;
  }
  const close = value.indexOf('>', open);
  return hasSimpleParams(value, close + 1) ? value : undefined;
}

/** Fast path for `SIP/2.0/UDP host:port;branch=...` with a single space and nothing to correct. */
function findSimpleVia(value: string): string | undefined {
  const space = value.indexOf(' ');
  const params = value.indexOf(';branch=', space);
  const protocol = value.slice(0, Math.max(space, 0));
  const isUsual = protocol === 'SIP/2.0/UDP' || protocol === 'SIP/2.0/TCP' || protocol === 'SIP/2.0/TLS';
  if (!isUsual || params < 0) return undefined;
  for (let index = space + 1; index < value.length; index += 1) {
    const code = codeAt(value, index);
    if (code !== SEMICOLON && code !== EQUALS && code !== COLON && !isTokenAt(code)) return undefined;
  }
  return value;
}

/**
 * Fast path with the same result as `valueTexts` for values that are already canonical, as most are. Returns undefined
 * if the value needs full parsing.
 */
function findSimple(known: HeaderName, value: string): string | undefined {
  if (!isPlain(value) || hasEmptyParam(value)) return undefined;
  if (known.form === 'text') return known === HEADER.cseq ? undefined : value;
  if (known.form === 'via') return findSimpleVia(value);
  return READ_BEFORE.has(known) && value !== '*' ? findSimpleAddress(value) : undefined;
}

/** Checks for header names that drachtio-srf uses verbatim. It percent-decodes all others. */
function isTakenAsIs(name: string): boolean {
  return name.startsWith('X-') || (name.startsWith('P-') && !name.startsWith('P-Asserted'));
}

/** @returns undefined for names that collide with `Object.prototype` (`constructor`, `__proto__`). */
function findReadableName(name: string): string | undefined {
  if (isTakenAsIs(name)) return name;
  return name.toLowerCase() in Object.prototype ? undefined : withEscapedPercents(name);
}

function startLineText(message: SipMessage): string {
  const { version, status, reason, requestUri } = message;
  if (!message.isRequest) return `SIP/${version} ${String(status)} ${collapseBlanks(readableText(reason))}`;
  return `${withEscapedPercents(message.method)} ${requestUri} SIP/${version}`;
}

/** Writes the canonical form of one message. */
class CanonicalWriter {
  readonly #message: SipMessage;
  readonly #authorization: string | undefined;
  #topVia: string | undefined;
  #text: string;
  #hasLength = false;

  constructor(message: SipMessage, { topVia, authorization }: CanonicalTextOptions) {
    this.#message = message;
    this.#authorization = authorization;
    this.#topVia = topVia;
    this.#text = `${startLineText(message)}\r\n`;
  }

  write(): Buffer {
    for (let index = 0; index < this.#message.headerCount; index += 1) this.#header(index);
    if (this.#authorization !== undefined && this.#authorization !== '')
      this.#text += `${HEADER.authorization.name}: ${harmlessText(this.#authorization)}\r\n`;
    this.#contentLength();
    return Buffer.concat([Buffer.from(`${this.#text}\r\n`, 'utf8'), this.#message.body]);
  }

  #header(index: number): void {
    const known = this.#message.knownAt(index);
    if (known === HEADER.contentLength) this.#contentLength();
    else if (known === HEADER.authorization && this.#authorization !== undefined) return;
    else if (known === undefined) this.#unknown(index);
    else this.#known(known, collapseBlanks(this.#message.valueAt(index)));
  }

  #known(known: HeaderName, value: string): void {
    const simple = this.#topVia === undefined || known !== HEADER.via ? findSimple(known, value) : undefined;
    if (simple !== undefined) {
      this.#text += `${known.name}: ${simple}\r\n`;
      return;
    }
    const values = readableValues(known, value);
    if (known === HEADER.via && this.#topVia !== undefined && values.length > 0) {
      const stamped = readableValues(known, this.#topVia);
      this.#topVia = undefined;
      values.splice(0, stamped.length, ...stamped);
    }
    for (const each of values) this.#text += `${known.name}: ${readableText(each)}\r\n`;
  }

  #unknown(index: number): void {
    const name = findReadableName(this.#message.nameAt(index));
    if (name === undefined) return;
    this.#text += `${name}: ${collapseBlanks(readableText(this.#message.valueAt(index)))}\r\n`;
  }

  #contentLength(): void {
    if (this.#hasLength) return;
    this.#hasLength = true;
    this.#text += `${HEADER.contentLength.name}: ${String(this.#message.body.length)}\r\n`;
  }
}

/** Returns the canonical form of a message: UTF-8 headers followed by the unchanged body. */
export function canonicalText(message: SipMessage, options: CanonicalTextOptions = {}): Buffer {
  return new CanonicalWriter(message, options).write();
}
