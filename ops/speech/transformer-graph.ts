/** The layers that transformer models share, built from their safetensors weights. */
import { OnnxGraph } from './onnx-graph.js';
import type { Safetensors, Tensor } from './safetensors.js';

/** Seven bits, because sums of eight-bit products overflow on processors without VNNI instructions. */
const WEIGHT_MAX = 63;

/** Returns the transposed matrix as integers, and one scale for each of its columns. */
export function quantise({ data, shape: [rows = 0, columns = 0] }: Tensor): {
  integers: Int8Array;
  scales: Float32Array;
} {
  const integers = new Int8Array(data.length);
  const scales = Float32Array.from({ length: rows }, (_, row) => {
    const values = data.subarray(row * columns, (row + 1) * columns);
    const scale = values.reduce((largest, value) => Math.max(largest, Math.abs(value)), 1e-9) / WEIGHT_MAX;
    for (let column = 0; column < columns; column += 1)
      integers[column * rows + row] = Math.round((values[column] ?? 0) / scale);
    return scale;
  });
  return { integers, scales };
}

export class TransformerGraph extends OnnxGraph {
  readonly #weights: Safetensors;
  readonly #prefix: string;

  /** @param prefix What the name of every tensor starts with. */
  constructor(weights: Safetensors, prefix: string) {
    super();
    this.#weights = weights;
    this.#prefix = prefix;
  }

  weight(name: string): string {
    const { data, shape } = this.#weights.get(`${this.#prefix}${name}`);
    return this.constant(data, shape);
  }

  /** Multiplies by the transposed matrix, in eight-bit arithmetic. */
  multiply(input: string, matrix: Tensor): string {
    const { integers, scales } = quantise(matrix);
    const weights = [this.constant(integers, matrix.shape.toReversed()), this.constant(scales)];
    return this.node('com.microsoft:DynamicQuantizeMatMul', [input, ...weights]);
  }

  linear(input: string, name: string): string {
    const product = this.multiply(input, this.#weights.get(`${this.#prefix}${name}.weight`));
    return this.#weights.has(`${this.#prefix}${name}.bias`)
      ? this.node('Add', [product, this.weight(`${name}.bias`)])
      : product;
  }

  normalise(input: string, name: string): string {
    return this.node('LayerNormalization', [
      input,
      this.weight(`${name}.weight`),
      this.weight(`${name}.bias`),
    ]);
  }

  /** Returns the position embeddings from `start` on, one for each row of `input` plus `surplus`. */
  positions(table: string, input: string, start: string, surplus = 0): string {
    const count = this.node('Add', [
      this.node('Shape', [input], { start: 1, end: 2 }),
      this.integers(surplus),
    ]);
    return this.node('Slice', [table, start, this.node('Add', [start, count])]);
  }
}
