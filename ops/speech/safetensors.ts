/** Reads a file in Hugging Face's safetensors format: a length, a JSON header and the raw tensors. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

export interface Tensor {
  readonly shape: readonly number[];
  readonly data: Float32Array;
}

interface HeaderEntry {
  readonly dtype: string;
  readonly shape: readonly number[];
  readonly data_offsets: readonly [number, number];
}

const LENGTH_BYTES = 8;
const HEADER_BYTES_MAX = 10_000_000;

export class Safetensors {
  readonly #file: string;
  readonly #header: Readonly<Record<string, HeaderEntry | undefined>>;
  readonly #dataOffset: number;

  /** @throws Error if the file is not in this format. */
  constructor(file: string) {
    this.#file = file;
    const length = Number(Buffer.from(this.#read(0, LENGTH_BYTES)).readBigUInt64LE());
    if (length > HEADER_BYTES_MAX) throw new Error('model.safetensors has no valid header');
    const json = Buffer.from(this.#read(LENGTH_BYTES, length)).toString();
    this.#header = JSON.parse(json) as Record<string, HeaderEntry>;
    this.#dataOffset = LENGTH_BYTES + length;
  }

  has(name: string): boolean {
    return this.#header[name] !== undefined;
  }

  /** @throws Error if the tensor is missing, truncated or not of 32-bit floats. */
  get(name: string): Tensor {
    const entry = this.#header[name];
    if (entry?.dtype !== 'F32') throw new Error(`model.safetensors has no 32-bit tensor ${name}`);
    const [start, end] = entry.data_offsets;
    return { shape: entry.shape, data: new Float32Array(this.#read(this.#dataOffset + start, end - start)) };
  }

  /** Like `get`, for some rows of a matrix. */
  getRows(name: string, rows: readonly number[]): Tensor {
    const { data: all, shape } = this.get(name);
    const [, width = 0] = shape;
    const data = new Float32Array(rows.length * width);
    for (const [at, row] of rows.entries())
      data.set(all.subarray(row * width, (row + 1) * width), at * width);
    return { data, shape: [rows.length, width] };
  }

  #read(offset: number, length: number): ArrayBuffer {
    const descriptor = openSync(this.#file, 'r');
    try {
      if (offset + length > fstatSync(descriptor).size) throw new Error('model.safetensors is truncated');
      const bytes = new Uint8Array(length);
      readSync(descriptor, bytes, 0, length, offset);
      return bytes.buffer;
    } finally {
      closeSync(descriptor);
    }
  }
}
