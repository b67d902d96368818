/**
 * Framing of the control connection: `<len>#<payload>`, where `len` is the payload length in UTF-8 bytes, in decimal.
 *
 * TCP may split a frame anywhere, even inside a character, and may join several frames. The decoder therefore works on
 * bytes, and only complete payloads are decoded as text. It holds at most one payload, in a buffer of exactly the
 * announced size, so a sender that trickles single bytes uses no extra memory.
 */

/** Same limit as drachtio-server, which also closes the connection on a sixth digit. */
export const LENGTH_DIGITS_MAX = 5;
export const PAYLOAD_BYTES_MAX = 99_999;

const HASH = 0x23;
const DIGIT_ZERO = 0x30;
const DIGIT_NINE = 0x39;

export type FrameViolation =
  /** A non-digit before `#`, or `#` without digits. */
  | 'lengthNotDecimal'
  | 'lengthTooLong'
  /** No message is empty. drachtio-srf also throws on a zero length. */
  | 'lengthZero'
  /** The length is well-formed but exceeds the connection's current limit. */
  | 'payloadTooLong';

/** An outgoing payload: a control line, optionally followed by a SIP message. */
export interface ControlReply {
  /** Fields separated by `|`, without a line break. */
  readonly line: string;
  /** The SIP message that follows the line, as it was on the wire. */
  readonly sip?: string | Uint8Array;
}

/** Encodes one frame. Outgoing frames have no size limit. */
export function encodeFrame(reply: ControlReply): Buffer {
  const { line, sip = '' } = reply;
  const text = reply.sip === undefined ? line : `${line}\r\n`;
  const textBytes = Buffer.byteLength(text, 'utf8');
  const sipBytes = typeof sip === 'string' ? Buffer.byteLength(sip, 'utf8') : sip.byteLength;
  const head = `${String(textBytes + sipBytes)}#`;
  const frame = Buffer.allocUnsafe(head.length + textBytes + sipBytes);
  frame.write(head + text, 'utf8');
  if (typeof sip === 'string') frame.write(sip, head.length + textBytes, 'utf8');
  else frame.set(sip, head.length + textBytes);
  return frame;
}

/**
 * Splits a byte stream into payloads. After a violation it ignores all further input, because the frame boundaries are
 * lost.
 */
export class FrameDecoder {
  readonly #onPayload: (payload: Buffer) => void;
  #payloadBytesMax: number;
  #violation: FrameViolation | undefined;
  #isStopped = false;
  #digits = 0;
  #length = 0;
  /** The partial payload. Undefined while the length prefix is being read. */
  #payload: Buffer | undefined;
  #filled = 0;

  /**
   * @param onPayload Called from `push` once per complete payload, in order. The callee owns the buffer.
   * @param payloadBytesMax Initial payload limit; see `allowPayloads`.
   */
  constructor(onPayload: (payload: Buffer) => void, payloadBytesMax = PAYLOAD_BYTES_MAX) {
    this.#onPayload = onPayload;
    this.#payloadBytesMax = payloadBytesMax;
  }

  /**
   * Sets the payload limit from the next frame on. Unauthenticated connections have a lower limit than applications.
   */
  allowPayloads(bytesMax: number): void {
    this.#payloadBytesMax = bytesMax;
  }

  /** Stops emitting payloads, including the rest of the current chunk. */
  stop(): void {
    this.#isStopped = true;
    this.#payload = undefined;
  }

  /** @returns The violation that requires closing the connection, if any. Payloads before it have been emitted. */
  push(chunk: Uint8Array): FrameViolation | undefined {
    let offset = 0;
    while (offset < chunk.length && this.#violation === undefined && !this.#isStopped) {
      offset = this.#payload === undefined ? this.#readLength(chunk, offset) : this.#fill(chunk, offset);
    }
    return this.#violation;
  }

  /** Consumes one byte of the length prefix. */
  #readLength(chunk: Uint8Array, offset: number): number {
    const byte = chunk[offset] ?? 0;
    if (byte === HASH && this.#digits > 0) this.#beginPayload();
    else if (byte < DIGIT_ZERO || byte > DIGIT_NINE) this.#violation = 'lengthNotDecimal';
    else if (this.#digits === LENGTH_DIGITS_MAX) this.#violation = 'lengthTooLong';
    else {
      this.#digits += 1;
      this.#length = this.#length * 10 + byte - DIGIT_ZERO;
    }
    return offset + 1;
  }

  #beginPayload(): void {
    if (this.#length === 0) this.#violation = 'lengthZero';
    else if (this.#length > this.#payloadBytesMax) this.#violation = 'payloadTooLong';
    else {
      this.#payload = Buffer.allocUnsafe(this.#length);
      this.#filled = 0;
    }
  }

  #fill(chunk: Uint8Array, offset: number): number {
    const payload = this.#payload;
    if (payload === undefined) return offset;
    const taken = Math.min(chunk.length - offset, payload.length - this.#filled);
    payload.set(chunk.subarray(offset, offset + taken), this.#filled);
    this.#filled += taken;
    if (this.#filled === payload.length) {
      this.#payload = undefined;
      this.#digits = 0;
      this.#length = 0;
      this.#onPayload(payload);
    }
    return offset + taken;
  }
}
