/** Writes an ONNX model. The field numbers are those of onnx.proto, IR version 8. */
import { writeFile } from 'node:fs/promises';

/** An encoded protobuf message, in pieces so that the weights are not copied. */
type Message = readonly Uint8Array[];
type TensorData = Float32Array | Int8Array | Uint8Array | BigInt64Array;
type Attributes = Readonly<Record<string, number | readonly number[]>>;

const ELEMENT_TYPES = { float: 1, uint8: 2, int8: 3, int64: 7 } as const;
const ATTRIBUTE_TYPES = { int: 2, ints: 7 } as const;
const OPSETS = { '': 17, 'com.microsoft': 1 };

function varint(value: number): Uint8Array {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return Uint8Array.of(...bytes, Number(rest));
}

function field(id: number, value: number | string | Message): Message {
  if (typeof value === 'number') return [varint(id << 3), varint(value)];
  const pieces = typeof value === 'string' ? [Buffer.from(value)] : value;
  const length = pieces.reduce((sum, piece) => sum + piece.length, 0);
  return [varint((id << 3) | 2), varint(length), ...pieces];
}

function repeated(id: number, values: readonly (number | string | Message)[]): Message {
  return values.flatMap((value) => field(id, value));
}

function elementTypeOf(data: TensorData): number {
  if (data instanceof Float32Array) return ELEMENT_TYPES.float;
  if (data instanceof Uint8Array) return ELEMENT_TYPES.uint8;
  return data instanceof Int8Array ? ELEMENT_TYPES.int8 : ELEMENT_TYPES.int64;
}

function attribute(name: string, value: number | readonly number[]): Message {
  return typeof value === 'number'
    ? [...field(1, name), ...field(3, value), ...field(20, ATTRIBUTE_TYPES.int)]
    : [...field(1, name), ...repeated(8, value), ...field(20, ATTRIBUTE_TYPES.ints)];
}

/** Declares a tensor of any shape. */
function valueInfo(name: string, type: keyof typeof ELEMENT_TYPES): Message {
  return [...field(1, name), ...field(2, field(1, field(1, ELEMENT_TYPES[type])))];
}

/** Collects the nodes of a graph. Each method returns the name of the value that it adds. */
export class OnnxGraph {
  readonly #nodes: Message[] = [];
  readonly #constants: Message[] = [];
  readonly #inputs: Message[] = [];

  input(name: string, type: 'float' | 'int64'): string {
    this.#inputs.push(valueInfo(name, type));
    return name;
  }

  constant(data: TensorData, shape: readonly number[] = [data.length]): string {
    const name = `c${String(this.#constants.length)}`;
    this.#constants.push([
      ...repeated(1, shape),
      ...field(2, elementTypeOf(data)),
      ...field(8, name),
      ...field(9, [new Uint8Array(data.buffer, data.byteOffset, data.byteLength)]),
    ]);
    return name;
  }

  integers(...values: readonly number[]): string {
    return this.constant(BigInt64Array.from(values, BigInt));
  }

  /** @param operator The operator's name, with the prefix `com.microsoft:` for one of ONNX Runtime's own. */
  node(operator: string, inputs: readonly string[], attributes: Attributes = {}): string {
    const name = `n${String(this.#nodes.length)}`;
    const [type = '', domain = ''] = operator.split(':').reverse();
    const encoded = Object.entries(attributes).map(([key, value]) => attribute(key, value));
    this.#nodes.push([
      ...repeated(1, inputs),
      ...field(2, name),
      ...field(4, type),
      ...repeated(5, encoded),
      ...field(7, domain),
    ]);
    return name;
  }

  /** @param outputs Values of type float. */
  async write(
    file: string,
    outputs: readonly string[],
    metadata: Readonly<Record<string, string | number>> = {},
  ): Promise<void> {
    const declared = outputs.map((name) => valueInfo(name, 'float'));
    const graph = [
      ...repeated(1, this.#nodes),
      ...field(2, 'main'),
      ...repeated(5, this.#constants),
      ...repeated(11, this.#inputs),
      ...repeated(12, declared),
    ];
    const opsets = Object.entries(OPSETS).map(([domain, at]) => [...field(1, domain), ...field(2, at)]);
    const entries = Object.entries(metadata).map(([key, it]) => [...field(1, key), ...field(2, String(it))]);
    const model = [...field(1, 8), ...field(7, graph), ...repeated(8, opsets), ...repeated(14, entries)];
    await writeFile(file, Buffer.concat(model));
  }
}
