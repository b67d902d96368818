/**
 * SIP and SIPS URIs (RFC 3261 19.1). The user part is kept as written: unescaping and rewriting it would change the URI
 * and, with `%40`, the address.
 */
import { codeAt } from './code-at.js';
import {
  hasWholeEscapes,
  isAllOf,
  isInClass,
  PASSWORD,
  SCHEME,
  skipClass,
  URI,
  URI_HEADER,
  URI_PARAM,
  USER,
} from './sip-characters.js';
import { quoteForError, SipSyntaxError } from './sip-syntax-error.js';
import type { Draft } from './draft.js';
import { NO_PARAMS, ValueScanner, type SipParams } from './value-scanner.js';

/** No legitimate URI is longer, and drachtio-srf's parser is quadratic in the length. */
export const URI_BYTES_MAX = 2048;

export interface SipUri {
  readonly scheme: 'sip' | 'sips';
  /** As written, including escapes. */
  readonly user?: string;
  readonly password?: string;
  /** As written. An IPv6 reference keeps its brackets. */
  readonly host: string;
  readonly port?: number;
  /** Names are in lower case. Names and values are unescaped, as RFC 3261 19.1.4 requires for comparison. */
  readonly params: SipParams;
  /** The headers after `?`, normalised like `params`. Empty values are allowed. */
  readonly headers: Readonly<Record<string, string>>;
}

const AT = 0x40;
const COLON = 0x3a;
const SEMICOLON = 0x3b;
const EQUALS = 0x3d;
const QUESTION = 0x3f;
const AMPERSAND = 0x26;

const NO_HEADERS = Object.freeze(Object.create(null) as Record<string, string>);

/** @returns The scheme in lower case, or undefined if the text is not a URI. */
export function findUriScheme(text: string): string | undefined {
  const end = text.indexOf(':');
  if (end <= 0) return undefined;
  const scheme = text.slice(0, end);
  const first = codeAt(scheme, 0) | 0x20;
  return isAllOf(scheme, SCHEME) && first >= 0x61 && first <= 0x7a ? scheme.toLowerCase() : undefined;
}

/** Decodes all escapes (`%41` -> `A`) to wire text. */
function unescapeAll(text: string): string {
  if (!text.includes('%')) return text;
  let plain = '';
  for (let index = 0; index < text.length; index += 1) {
    if (text.charAt(index) !== '%') plain += text.charAt(index);
    else {
      plain += String.fromCharCode(parseInt(text.slice(index + 1, index + 3), 16));
      index += 2;
    }
  }
  return plain;
}

/** Scans a URI, which unlike a header allows no white space between its parts. */
class UriScanner extends ValueScanner {
  constructor(text: string, start: number) {
    super(text, 'URI', start);
  }

  #part(bits: number): string {
    const start = this.pos;
    this.pos = skipClass(this.text, start, this.text.length, bits);
    const part = this.text.slice(start, this.pos);
    if (!hasWholeEscapes(part)) throw this.error('invalid escape sequence');
    return unescapeAll(part);
  }

  #take(code: number): boolean {
    if (this.code !== code) return false;
    this.pos += 1;
    return true;
  }

  optionalPort(): number | undefined {
    return this.#take(COLON) ? this.port() : undefined;
  }

  uriParams(): SipParams {
    if (this.code !== SEMICOLON) return NO_PARAMS;
    const params = Object.create(null) as Record<string, string | true>;
    while (this.#take(SEMICOLON)) {
      const name = this.#part(URI_PARAM).toLowerCase();
      if (name === '') throw this.error('expected a parameter');
      // RFC 3261 19.1.1: a name must not appear more than once.
      if (params[name] !== undefined) throw this.error(`duplicate parameter ${quoteForError(name)}`);
      params[name] = this.#take(EQUALS) ? this.#part(URI_PARAM) : true;
    }
    return params;
  }

  uriHeaders(): Readonly<Record<string, string>> {
    if (!this.#take(QUESTION)) return NO_HEADERS;
    const headers = Object.create(null) as Record<string, string>;
    do {
      const name = this.#part(URI_HEADER).toLowerCase();
      if (name === '') throw this.error('expected a header');
      // Applications also escape the "=" in `?Replaces=`, and drachtio-server accepts that as a header without a value.
      const value = this.#take(EQUALS) ? this.#part(URI_HEADER) : '';
      // A repeated header forms a list, as in a message.
      headers[name] = headers[name] === undefined ? value : `${headers[name]},${value}`;
    } while (this.#take(AMPERSAND));
    return headers;
  }
}

interface UserInfo {
  readonly user?: string;
  readonly password?: string;
}

/** Parses the text before the first `@`. A user part may contain `;`, `?` and `/`, but `@` only if escaped. */
function parseUserInfo(text: string): UserInfo {
  // Kamailio-based gateways send `sip:@host` for a caller without a number.
  if (text === '') return {};
  const colon = text.indexOf(':');
  const user = colon < 0 ? text : text.slice(0, colon);
  if (!isAllOf(user, USER) || !hasWholeEscapes(text))
    throw new SipSyntaxError(`URI: invalid user ${quoteForError(user)}`);
  if (colon < 0) return { user };
  const password = text.slice(colon + 1);
  if (password !== '' && !isAllOf(password, PASSWORD)) throw new SipSyntaxError('URI: invalid password');
  return { user, password };
}

/**
 * Parses a SIP or SIPS URI.
 * @throws SipSyntaxError if it is invalid or has another scheme.
 */
export function parseSipUri(text: string): SipUri {
  const scheme = findUriScheme(text);
  if (scheme !== 'sip' && scheme !== 'sips')
    throw new SipSyntaxError(`URI: not a SIP URI: ${quoteForError(text)}`);
  const start = scheme.length + 1;
  const at = text.indexOf(String.fromCharCode(AT), start);
  const userInfo = at < 0 ? undefined : parseUserInfo(text.slice(start, at));
  const scanner = new UriScanner(text, at < 0 ? start : at + 1);
  const host = scanner.host();
  const port = scanner.optionalPort();
  const params = scanner.uriParams();
  const headers = scanner.uriHeaders();
  if (!scanner.isAtEnd) throw scanner.error('unexpected text');
  const uri: Draft<SipUri> = { scheme, host, params, headers };
  if (userInfo?.user !== undefined) uri.user = userInfo.user;
  if (userInfo?.password !== undefined) uri.password = userInfo.password;
  if (port !== undefined) uri.port = port;
  return uri;
}

/**
 * Validates a URI of any scheme. SIP URIs are parsed fully; for other schemes only the characters are checked.
 * @throws SipSyntaxError
 */
export function assertUri(text: string): void {
  if (text.length > URI_BYTES_MAX) throw new SipSyntaxError('URI: too long');
  const scheme = findUriScheme(text);
  if (scheme === 'sip' || scheme === 'sips') {
    parseSipUri(text);
    return;
  }
  if (scheme === undefined || text.length === scheme.length + 1 || !isAllOf(text, URI))
    throw new SipSyntaxError(`URI: invalid syntax: ${quoteForError(text)}`);
}

/**
 * Checks whether a character may appear in a URI without angle brackets, which `;`, `,` and `?` terminate (RFC 3261
 * 20).
 */
export function isBareUriCharacter(code: number): boolean {
  return isInClass(code, URI) && code !== SEMICOLON && code !== 0x2c && code !== QUESTION;
}
