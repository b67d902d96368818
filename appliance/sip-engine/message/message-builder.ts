/**
 * Builds a new message, or a modified copy of a received one. Untouched lines are copied byte for byte, including
 * folding and spelling, so that other parties' signatures and quirks are preserved.
 *
 * Values are wire text (wire-text.ts). A value containing a line break throws `TypeError`, because it would allow
 * header injection. Sanitising it is the caller's responsibility.
 */
import { codeAt } from './code-at.js';
import { foldedWithCrLf, unfold } from './folding.js';
import { findHeaderName, HEADER, type HeaderName } from './header-names.js';
import { splitTrimmed } from './header-values.js';
import { findNumber, isAllOf, TOKEN, trimBlanks, URI } from './sip-characters.js';
import type { SipMessage } from './sip-message.js';
import { quoteForError } from './sip-syntax-error.js';

/** Known headers are keyed by identity, others by their lower-case name. */
type HeaderKey = HeaderName | string;

const NO_BODY: Buffer = Buffer.alloc(0);
const CONTENT_LENGTH_MAX = 2 ** 31 - 1;

function keyOf(name: string): HeaderKey {
  return findHeaderName(name) ?? name.toLowerCase();
}

/**
 * Rejects NUL, LF and CR, which some parser treats as a line end, and characters above 0xff, which could be truncated
 * to one of them.
 */
function assertWireText(text: string, what: string): void {
  for (let index = 0; index < text.length; index += 1) {
    const code = codeAt(text, index);
    if (code === 0 || code === 0x0a || code === 0x0d || code > 0xff)
      throw new TypeError(`${what}: not a valid single-line value: ${quoteForError(text)}`);
  }
}

function lineOf(name: string, value: string): string {
  if (!isAllOf(name, TOKEN)) throw new TypeError(`invalid header name: ${quoteForError(name)}`);
  assertWireText(value, name);
  return `${findHeaderName(name)?.name ?? name}: ${value}`;
}

function valueOf(line: string): string {
  return trimBlanks(unfold(line.slice(line.indexOf(':') + 1)));
}

/**
 * Returns the values after the first on a line (RFC 3261 7.3.1). They belong to other parties and are not validated.
 */
function otherValuesOf(line: string): string[] {
  return splitTrimmed(valueOf(line)).slice(1);
}

function requestLine(method: string, uri: string): string {
  if (!isAllOf(method, TOKEN) || !isAllOf(uri, URI))
    throw new TypeError(`invalid request line: ${quoteForError(`${method} ${uri}`)}`);
  return `${method} ${uri} SIP/2.0`;
}

function statusLine(status: number, reason: string): string {
  if (!Number.isInteger(status) || status < 100 || status > 699)
    throw new TypeError(`invalid response status: ${String(status)}`);
  assertWireText(reason, 'reason');
  return `SIP/2.0 ${String(status)} ${reason}`;
}

export class MessageBuilder {
  readonly #keys: HeaderKey[] = [];
  readonly #lines: string[] = [];
  #startLine: string;
  #body: Buffer = NO_BODY;

  private constructor(startLine: string) {
    this.#startLine = startLine;
  }

  /** @throws TypeError for text that would break out of its line, as do all methods of this class. */
  static request(method: string, uri: string): MessageBuilder {
    return new MessageBuilder(requestLine(method, uri));
  }

  static response(status: number, reason: string): MessageBuilder {
    return new MessageBuilder(statusLine(status, reason));
  }

  /** Starts from a copy of a message. The body buffer is shared and must not be modified afterwards. */
  static from(message: SipMessage): MessageBuilder {
    const builder = new MessageBuilder(message.startLineText);
    builder.#body = message.body;
    for (let index = 0; index < message.headerCount; index += 1) builder.#copyLine(message, index);
    return builder;
  }

  setRequestLine(method: string, uri: string): this {
    this.#startLine = requestLine(method, uri);
    return this;
  }

  /** Appends a header. All methods accept long or compact names in any case and write the canonical long name. */
  add(name: string, value: string): this {
    const line = lineOf(name, value);
    this.#keys.push(keyOf(name));
    this.#lines.push(line);
    return this;
  }

  /** Inserts a header before the first one with that name, or at the top if there is none. */
  prepend(name: string, value: string): this {
    const line = lineOf(name, value);
    const key = keyOf(name);
    const at = Math.max(this.#keys.indexOf(key), 0);
    this.#keys.splice(at, 0, key);
    this.#lines.splice(at, 0, line);
    return this;
  }

  /** Replaces all headers with that name by one, at the position of the first. */
  set(name: string, value: string): this {
    const line = lineOf(name, value);
    const key = keyOf(name);
    const first = this.#keys.indexOf(key);
    if (first < 0) return this.add(name, value);
    this.#lines[first] = line;
    this.#removeFrom(key, first + 1);
    return this;
  }

  /** Replaces only the first value with that name, such as the top Via. Adds the header if it is missing. */
  setFirst(name: string, value: string): this {
    const line = lineOf(name, value);
    const first = this.#keys.indexOf(keyOf(name));
    if (first < 0) return this.add(name, value);
    this.#lines[first] = [line, ...otherValuesOf(this.#lines[first] ?? '')].join(', ');
    return this;
  }

  /** Removes only the first value with that name, even if it shares a line with others. */
  removeFirst(name: string): this {
    const first = this.#keys.indexOf(keyOf(name));
    if (first < 0) return this;
    const others = otherValuesOf(this.#lines[first] ?? '');
    if (others.length > 0) {
      this.#lines[first] = `${findHeaderName(name)?.name ?? name}: ${others.join(', ')}`;
      return this;
    }
    this.#keys.splice(first, 1);
    this.#lines.splice(first, 1);
    return this;
  }

  remove(name: string): this {
    this.#removeFrom(keyOf(name), 0);
    return this;
  }

  has(name: string): boolean {
    return this.#keys.includes(keyOf(name));
  }

  /** Returns the first value with that name, unfolded and trimmed. */
  get(name: string): string | undefined {
    const line = this.#lines[this.#keys.indexOf(keyOf(name))];
    return line === undefined ? undefined : valueOf(line);
  }

  /** Appends the named headers verbatim, grouped by name and otherwise in their original order. */
  copyHeaders(from: SipMessage, ...names: readonly string[]): this {
    for (const name of names) {
      for (let index = from.findLine(name); index >= 0; index = from.findLine(name, index + 1)) {
        this.#copyLine(from, index);
      }
    }
    return this;
  }

  /**
   * Copies the first line with that name verbatim and appends `suffix` (`;tag=...`). A verbatim copy is needed because
   * a quoted name may contain characters that `add` rejects (RFC 3261 25.1, quoted-pair). Does nothing if the header is
   * missing.
   */
  copyWithSuffix(from: SipMessage, name: string, suffix: string): this {
    const index = from.findLine(name);
    if (index < 0) return this;
    assertWireText(suffix, name);
    this.#copyLine(from, index);
    this.#lines.push(`${this.#lines.pop() ?? ''}${suffix}`);
    return this;
  }

  /** Sets the body. The buffer is shared and must not be modified afterwards. */
  body(bytes: Buffer): this {
    this.#body = bytes;
    return this;
  }

  /** Serialises the message with exactly one correct Content-Length, which frames it on streams (RFC 3261 20.14). */
  build(): Buffer {
    this.#settleLength();
    const head = `${this.#startLine}\r\n${this.#lines.join('\r\n')}\r\n\r\n`;
    const bytes = Buffer.allocUnsafe(head.length + this.#body.length);
    bytes.write(head, 'latin1');
    this.#body.copy(bytes, head.length);
    return bytes;
  }

  #copyLine(message: SipMessage, index: number): void {
    this.#keys.push(message.knownAt(index) ?? message.nameAt(index).toLowerCase());
    this.#lines.push(foldedWithCrLf(message.rawAt(index)));
  }

  #removeFrom(key: HeaderKey, start: number): void {
    for (let at = this.#keys.indexOf(key, start); at >= 0; at = this.#keys.indexOf(key, at)) {
      this.#keys.splice(at, 1);
      this.#lines.splice(at, 1);
    }
  }

  #settleLength(): void {
    const key = HEADER.contentLength;
    const first = this.#keys.indexOf(key);
    if (first >= 0) this.#removeFrom(key, first + 1);
    const written = findNumber(this.get(key.name) ?? '', CONTENT_LENGTH_MAX);
    if (written !== this.#body.length) this.set(key.name, String(this.#body.length));
  }
}
