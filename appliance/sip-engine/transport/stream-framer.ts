/**
 * Splits a stream into messages by Content-Length (RFC 3261 18.3). Pure: the result does not depend on chunk
 * boundaries, and the cost is linear even if bytes arrive one at a time.
 *
 * CRLFs between messages are skipped (RFC 3261 7.5). A double CRLF is a ping that must be answered (RFC 5626 3.5.1).
 */
import { isInClass, TOKEN } from '../message/sip-characters.js';
import { readBodyLength } from './content-length.js';

export interface FramerLimits {
  readonly headerBytesMax: number;
  readonly bodyBytesMax: number;
}

export interface FramedMessage {
  readonly bytes: Buffer;
  /** Set if the message length is unusable. `bytes` then holds only the header section. */
  readonly problem?: string;
}

export interface Framed {
  readonly messages: readonly FramedMessage[];
  readonly pings: number;
  /** The stream cannot be parsed any further, and the framer emits nothing more. */
  readonly fault?: string;
}

const CR = 0x0d;
const LF = 0x0a;
const NOTHING: Framed = { messages: [], pings: 0 };
const EMPTY: Buffer = Buffer.alloc(0);
const PING = [CR, LF, CR, LF];

export class StreamFramer {
  readonly #limits: FramerLimits;
  /** Unconsumed bytes are between `#start` and `#end`; the rest is spare capacity. */
  #buffer = EMPTY;
  #start = 0;
  #end = 0;
  /** The header section does not end before this offset. */
  #scanned = 0;
  /** The empty line that ends the headers, in the line-ending style of the start line. */
  #terminator: '\r\n\r\n' | '\n\n' | undefined;
  /** Known once the header section is complete. */
  #messageEnd: number | undefined;
  /** Number of `PING` bytes matched so far between messages. */
  #pingBytes = 0;
  #pings = 0;
  #fault: string | undefined;

  constructor(limits: FramerLimits) {
    this.#limits = limits;
  }

  /** True if an incomplete message is buffered. */
  get isPartial(): boolean {
    return this.#end > this.#start;
  }

  push(chunk: Buffer): Framed {
    if (this.#fault !== undefined) return NOTHING;
    this.#append(chunk);
    this.#pings = 0;
    const messages: FramedMessage[] = [];
    for (let next = this.#next(); next !== undefined; next = this.#next()) messages.push(next);
    return this.#framed(messages);
  }

  #framed(messages: readonly FramedMessage[]): Framed {
    const [pings, fault] = [this.#pings, this.#fault];
    if (this.#start === this.#end || fault !== undefined) this.#forgetAll();
    return fault === undefined ? { messages, pings } : { messages, pings, fault };
  }

  /** The buffer grows by doubling, so a message that arrives byte by byte is copied only a few times. */
  #append(chunk: Buffer): void {
    if (this.#start === this.#end) {
      this.#forgetAll();
      this.#buffer = chunk;
      this.#end = chunk.length;
      return;
    }
    if (this.#end + chunk.length > this.#buffer.length) this.#makeRoom(chunk.length);
    chunk.copy(this.#buffer, this.#end);
    this.#end += chunk.length;
  }

  #makeRoom(bytes: number): void {
    const used = this.#end - this.#start;
    const larger = Buffer.allocUnsafe(2 * (used + bytes));
    this.#buffer.copy(larger, 0, this.#start, this.#end);
    this.#buffer = larger;
    this.#scanned = Math.max(0, this.#scanned - this.#start);
    if (this.#messageEnd !== undefined) this.#messageEnd -= this.#start;
    this.#start = 0;
    this.#end = used;
  }

  /** Releases the buffer, so that an idle connection holds no memory. */
  #forgetAll(): void {
    this.#buffer = EMPTY;
    this.#start = 0;
    this.#end = 0;
    this.#scanned = 0;
  }

  #next(): FramedMessage | undefined {
    if (this.#fault !== undefined) return undefined;
    if (this.#messageEnd !== undefined) return this.#takeMessage(this.#messageEnd);
    if (!this.#skipEmptyLines()) return undefined;
    const headerEnd = this.#findHeaderEnd();
    const headerBytes = (headerEnd ?? this.#end) - this.#start;
    if (headerBytes > this.#limits.headerBytesMax) {
      this.#fault = 'the header section is too large';
      return undefined;
    }
    return headerEnd === undefined ? undefined : this.#measure(headerEnd);
  }

  /** @returns Whether a message starts. */
  #skipEmptyLines(): boolean {
    while (this.#start < this.#end) {
      const byte = this.#buffer[this.#start];
      if (byte !== CR && byte !== LF) break;
      this.#countPing(byte);
      this.#start += 1;
    }
    this.#scanned = Math.max(this.#scanned, this.#start);
    if (this.#start === this.#end) return false;
    this.#pingBytes = 0;
    if (isInClass(this.#buffer[this.#start] ?? NaN, TOKEN)) return true;
    this.#fault = 'not a SIP message';
    return false;
  }

  #countPing(byte: number): void {
    if (byte === PING[this.#pingBytes]) this.#pingBytes += 1;
    else this.#pingBytes = byte === CR ? 1 : 0;
    if (this.#pingBytes < PING.length) return;
    this.#pingBytes = 0;
    this.#pings += 1;
  }

  /** Returns the offset just after the empty line that ends the headers. */
  #findHeaderEnd(): number | undefined {
    const bytes = this.#buffer.subarray(0, this.#end);
    if (this.#terminator === undefined) {
      const lineEnd = bytes.indexOf(LF, this.#scanned);
      this.#scanned = lineEnd < 0 ? this.#end : lineEnd - 1;
      if (lineEnd < 0) return undefined;
      this.#terminator = bytes[lineEnd - 1] === CR ? '\r\n\r\n' : '\n\n';
    }
    const at = bytes.indexOf(this.#terminator, this.#scanned, 'latin1');
    if (at >= 0) return at + this.#terminator.length;
    this.#scanned = Math.max(this.#scanned, this.#end - this.#terminator.length + 1);
    return undefined;
  }

  #measure(headerEnd: number): FramedMessage | undefined {
    const isCrLf = this.#terminator === '\r\n\r\n';
    const text = this.#buffer.toString('latin1', this.#start, headerEnd - (isCrLf ? 2 : 1));
    const length = readBodyLength(text, isCrLf);
    if ('problem' in length) return this.#giveUp(headerEnd, length.problem);
    if (length.bytes > this.#limits.bodyBytesMax) return this.#giveUp(headerEnd, 'the body is too large');
    this.#messageEnd = headerEnd + length.bytes;
    return this.#takeMessage(this.#messageEnd);
  }

  #giveUp(headerEnd: number, problem: string): FramedMessage {
    this.#fault = problem;
    return { bytes: Buffer.from(this.#buffer.subarray(this.#start, headerEnd)), problem };
  }

  #takeMessage(end: number): FramedMessage | undefined {
    if (end > this.#end) return undefined;
    // Copy, so that a retained message does not retain the whole chunk.
    const bytes = Buffer.from(this.#buffer.subarray(this.#start, end));
    this.#start = end;
    this.#scanned = end;
    this.#messageEnd = undefined;
    this.#terminator = undefined;
    return { bytes };
  }
}
