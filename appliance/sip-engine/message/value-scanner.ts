/**
 * A cursor over one unfolded header value. It is hand-written, single-pass and uses no regular expressions, so its cost
 * is linear for any input (a 4 kB message took an application library's parser 21 s).
 */
import { codeAt } from './code-at.js';
import {
  DIGIT,
  HOST,
  isBlank,
  isInClass,
  PARAM_VALUE,
  QUOTED,
  skipClass,
  TOKEN,
  findNumber,
} from './sip-characters.js';
import { findIpv6 } from './ip-address.js';
import { quoteForError, SipSyntaxError } from './sip-syntax-error.js';

/** Parameters by lower-case name. A parameter without a value is `true`; quoted values keep their quotes. */
export type SipParams = Readonly<Record<string, string | true>>;

export const NO_PARAMS: SipParams = Object.freeze(Object.create(null) as Record<string, string | true>);

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const SEMICOLON = 0x3b;
const COMMA = 0x2c;
const PORT_MAX = 65_535;

export class ValueScanner {
  /** Set if an empty or repeated parameter was skipped. */
  hasSurplus = false;
  readonly text: string;
  pos: number;
  readonly #what: string;

  /** @param what The header name, for error messages. */
  constructor(text: string, what: string, start = 0) {
    this.text = text;
    this.pos = start;
    this.#what = what;
  }

  /** Creates an error for the caller to throw: `throw scanner.error('...')`. */
  error(problem: string): SipSyntaxError {
    return new SipSyntaxError(`${this.#what}: ${problem} at ${quoteForError(this.text.slice(this.pos))}`);
  }

  get isAtEnd(): boolean {
    return this.pos >= this.text.length;
  }

  /** The current character code, or NaN at the end. */
  get code(): number {
    return codeAt(this.text, this.pos);
  }

  skipBlanks(): void {
    while (isBlank(codeAt(this.text, this.pos))) this.pos += 1;
  }

  /** Consumes a separator and its surrounding white space (RFC 3261 25.1: SEMI, COMMA, EQUAL, ...). */
  takeSeparator(code: number): boolean {
    this.skipBlanks();
    if (codeAt(this.text, this.pos) !== code) return false;
    this.pos += 1;
    this.skipBlanks();
    return true;
  }

  /**
   * Consumes a run of characters in the class.
   * @throws SipSyntaxError if there is none.
   */
  run(bits: number, expected: string): string {
    const start = this.pos;
    this.pos = skipClass(this.text, start, this.text.length, bits);
    if (this.pos === start) throw this.error(`expected ${expected}`);
    return this.text.slice(start, this.pos);
  }

  token(expected = 'a token'): string {
    return this.run(TOKEN, expected);
  }

  /** @throws SipSyntaxError unless a decimal number up to `max` follows. */
  number(max: number, expected: string): number {
    const start = this.pos;
    const value = findNumber(this.run(DIGIT, expected), max);
    if (value === undefined) {
      this.pos = start;
      throw this.error(`expected ${expected} up to ${String(max)}`);
    }
    return value;
  }

  /**
   * @returns A quoted-string including its quotes.
   * @throws SipSyntaxError if it is not closed or contains a control character.
   */
  quotedString(): string {
    const start = this.pos;
    let index = start + 1;
    for (;;) {
      const code = codeAt(this.text, index);
      if (code === QUOTE) break;
      if (code === BACKSLASH) index += 2;
      else if (isInClass(code, QUOTED)) index += 1;
      else throw this.error('expected a closed quoted string');
      // A quoted-pair is "\" and an ASCII character, so part of a UTF-8 character cannot be escaped.
      if (code === BACKSLASH && codeAt(this.text, index - 1) > 0x7f)
        throw this.error('invalid escape sequence');
    }
    this.pos = index + 1;
    return this.text.slice(start, this.pos);
  }

  /** Consumes a `host` (RFC 3261 25.1). An IPv6 reference keeps its brackets. */
  host(): string {
    if (this.code !== 0x5b) return this.run(HOST, 'a host');
    const end = this.text.indexOf(']', this.pos);
    const address = end < 0 ? undefined : findIpv6(this.text.slice(this.pos + 1, end));
    if (address === undefined) throw this.error('expected an IPv6 reference');
    this.pos = end + 1;
    return `[${address}]`;
  }

  port(): number {
    return this.number(PORT_MAX, 'a port');
  }

  #isAtParamEnd(): boolean {
    return this.isAtEnd || this.code === SEMICOLON || this.code === COMMA;
  }

  /**
   * Consumes `*( SEMI name [ EQUAL value ] )`. Empty parameters, which some phones send, are skipped.
   * @param repeatable A name that may be repeated; its first value is used.
   * @throws SipSyntaxError if any other name is repeated (RFC 3261 7.3.1).
   */
  params(repeatable?: string): SipParams {
    if (this.isAtEnd) return NO_PARAMS;
    const params = Object.create(null) as Record<string, string | true>;
    while (this.takeSeparator(SEMICOLON)) {
      if (this.#isAtParamEnd()) {
        this.hasSurplus = true;
        continue;
      }
      const name = this.token('a parameter').toLowerCase();
      const earlier = params[name];
      if (earlier !== undefined && name !== repeatable)
        throw this.error(`duplicate parameter ${quoteForError(name)}`);
      const value = this.takeSeparator(0x3d) ? this.#paramValue() : true;
      this.hasSurplus ||= earlier !== undefined;
      params[name] = earlier ?? value;
    }
    return params;
  }

  #paramValue(): string {
    return this.code === QUOTE ? this.quotedString() : this.run(PARAM_VALUE, 'a parameter value');
  }

  /** @throws SipSyntaxError if anything but white space remains. */
  end(): void {
    this.skipBlanks();
    if (!this.isAtEnd) throw this.error('unexpected text');
  }
}

/** Serialises parameters as `;name=value`, in their original order. */
export function paramsText(params: SipParams): string {
  let text = '';
  for (const name in params) {
    const value = params[name];
    text += value === true || value === undefined ? `;${name}` : `;${name}=${value}`;
  }
  return text;
}

/** Returns a parameter's value without quotes and escapes, or undefined if it has no value. */
export function plainParam(value: string | true | undefined): string | undefined {
  if (value === undefined || value === true) return undefined;
  return value.startsWith('"') ? unquote(value) : value;
}

/** `"a \"b\""` -> `a "b"`. */
export function unquote(quoted: string): string {
  const inner = quoted.slice(1, -1);
  if (!inner.includes('\\')) return inner;
  let plain = '';
  for (let index = 0; index < inner.length; index += 1) {
    if (codeAt(inner, index) === BACKSLASH) index += 1;
    plain += inner.charAt(index);
  }
  return plain;
}

/**
 * Splits at commas outside quotes and angle brackets. Never throws: an unclosed quote or bracket extends to the end.
 */
export function splitList(text: string): string[] {
  if (!text.includes(',')) return [text];
  const parts: string[] = [];
  let [start, isQuoted, isBracketed] = [0, false, false];
  for (let index = 0; index < text.length; index += 1) {
    const code = codeAt(text, index);
    if (isQuoted && code === BACKSLASH) index += 1;
    else if (code === QUOTE && !isBracketed) isQuoted = !isQuoted;
    else if (isQuoted) continue;
    else if (code === 0x3c) isBracketed = true;
    else if (code === 0x3e) isBracketed = false;
    else if (code === COMMA && !isBracketed) {
      parts.push(text.slice(start, index));
      start = index + 1;
    }
  }
  parts.push(text.slice(start));
  return parts;
}
