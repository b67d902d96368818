/** MLLP framing: each message is sent as VT, its bytes, FS, CR. None of these occurs inside a multi-byte character. */

const START = 0x0b;
const END = 0x1c;
const CR = 0x0d;
const LF = 0x0a;

export const FRAME_BYTES_MAX = 16 * 1024 * 1024;
const INITIAL_BYTES = 4096;

export interface Frame {
  /** Only the beginning if the frame is oversized. */
  readonly bytes: Buffer;
  readonly defect?: 'oversized' | 'unterminated';
}

export function frame(bytes: Buffer): Buffer {
  return Buffer.concat([Buffer.of(START), bytes, Buffer.of(END, CR)]);
}

/** Reassembles frames from a byte stream. It holds at most FRAME_BYTES_MAX, however the stream is split. */
export class FrameReader {
  #state: 'outside' | 'inside' | 'ending' = 'outside';
  #buffer = Buffer.alloc(0);
  /** Includes the bytes beyond the limit, which are not kept. */
  #length = 0;
  #strayBytes = 0;

  get isInsideFrame(): boolean {
    return this.#state !== 'outside';
  }

  /** The size of the frame in progress. */
  get pendingBytes(): number {
    return this.#length;
  }

  /** The number of bytes that were ignored outside frames, not counting line breaks. */
  get strayBytes(): number {
    return this.#strayBytes;
  }

  /** Yields the frames that end in this chunk. */
  *read(chunk: Buffer): Generator<Frame> {
    for (let index = 0; index < chunk.length; index += 1) {
      const byte = chunk[index];
      if (this.#state === 'ending') {
        yield this.#take(byte === CR);
        if (byte === START) this.#state = 'inside';
      } else if (byte === START) {
        if (this.#state === 'inside' && this.#length > 0) yield this.#take(false);
        this.#state = 'inside';
      } else if (this.#state === 'outside') {
        if (byte !== CR && byte !== LF) this.#strayBytes += 1;
      } else if (byte === END) this.#state = 'ending';
      else index += this.#append(chunk.subarray(index)) - 1;
    }
  }

  /** Ends the frame in progress, if there is one, and returns it as defective. */
  abandon(): Frame | undefined {
    return this.isInsideFrame ? this.#take(false) : undefined;
  }

  /** Takes the bytes before the next delimiter, and returns their number. */
  #append(rest: Buffer): number {
    const before = (bytes: Buffer, delimiter: number): Buffer => {
      const index = bytes.indexOf(delimiter);
      return index < 0 ? bytes : bytes.subarray(0, index);
    };
    const bytes = before(before(rest, START), END);
    const needed = Math.min(FRAME_BYTES_MAX, this.#length + bytes.length);
    if (needed > this.#buffer.length)
      this.#buffer = Buffer.concat(
        [this.#buffer],
        Math.max(INITIAL_BYTES, 2 ** Math.ceil(Math.log2(needed))),
      );
    if (this.#length < FRAME_BYTES_MAX) bytes.copy(this.#buffer, this.#length);
    this.#length += bytes.length;
    return bytes.length;
  }

  #take(isTerminated: boolean): Frame {
    const bytes = this.#buffer.subarray(0, this.#length);
    const isOversized = this.#length > FRAME_BYTES_MAX;
    this.#state = 'outside';
    this.#buffer = Buffer.alloc(0);
    this.#length = 0;
    if (isOversized) return { bytes: bytes.subarray(0, INITIAL_BYTES), defect: 'oversized' };
    return isTerminated ? { bytes } : { bytes, defect: 'unterminated' };
  }
}
