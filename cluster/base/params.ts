/**
 * Builds and checks the JSON Schemas of RPC parameters.
 *
 * The schemas are plain objects that typebox accepts, but typebox is not loaded here. Importing its schema builder takes
 * about 370 ms of CPU and its validator about 490 ms (measured, unbundled), and callers wait for that time whenever the
 * SIP engine, call control or the node service restarts. A test compares this checker with typebox's.
 */
import { isObject } from './json.js';

/** The subset of JSON Schema that `findInvalidParam` understands. */
export interface Schema<T = unknown> {
  readonly type?: 'string' | 'integer' | 'number' | 'boolean' | 'array' | 'object';
  /** A noun phrase that completes "expected ..." in an error message. */
  readonly description: string;
  readonly enum?: readonly unknown[];
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  /** Carries the type of a valid value. Never set at run time. */
  readonly valueType?: T;
}

export interface Optional<T = unknown> {
  readonly optional: Schema<T>;
}

export type Fields = Readonly<Record<string, Schema | Optional>>;

type ValueOf<Field> = Field extends Optional<infer T> | Schema<infer T> ? T : never;

export type ObjectOf<F extends Fields> = {
  readonly [Name in keyof F as F[Name] extends Optional ? never : Name]: ValueOf<F[Name]>;
} & {
  readonly [Name in keyof F as F[Name] extends Optional ? Name : never]?: ValueOf<F[Name]>;
};

export const anyValue: Schema = { description: 'any JSON value' };
export const boolean: Schema<boolean> = { type: 'boolean', description: 'true or false' };
export const string: Schema<string> = { type: 'string', description: 'a string' };

/** Binary data in an RPC between hosts. It arrives as base64 until the sender knows that the binary form is accepted (cluster/pki/rpc-body.ts). */
export type Bytes = Uint8Array | string;
export const bytes: Schema<Bytes> = { description: 'binary data' };

/** @throws TypeError if a peer has sent something else. */
export function toBuffer(value: Bytes): Buffer {
  if (typeof value === 'string') return Buffer.from(value, 'base64');
  if (!(value instanceof Uint8Array)) throw new TypeError('expected binary data');
  return Buffer.isBuffer(value) ? value : Buffer.from(value.buffer, value.byteOffset, value.length);
}

/** A non-empty string. */
export function text(maxLength?: number): Schema<string> {
  if (maxLength === undefined) return { type: 'string', minLength: 1, description: 'a non-empty string' };
  const description = `a string of 1 to ${String(maxLength)} characters`;
  return { type: 'string', minLength: 1, maxLength, description };
}

/** @param description Completes "expected ...". */
export function matching({ source }: RegExp, description: string): Schema<string> {
  return { type: 'string', pattern: source, description };
}

export function integer(minimum: number, maximum = Number.MAX_SAFE_INTEGER): Schema<number> {
  const most = maximum === Number.MAX_SAFE_INTEGER ? '' : ` and at most ${String(maximum)}`;
  return {
    type: 'integer',
    minimum,
    maximum,
    description: `an integer of at least ${String(minimum)}${most}`,
  };
}

export function number(minimum: number, maximum: number): Schema<number> {
  const description = `a number from ${String(minimum)} to ${String(maximum)}`;
  return { type: 'number', minimum, maximum, description };
}

export function oneOf<T extends string>(...values: readonly T[]): Schema<T> {
  return { enum: values, description: `one of ${values.join(', ')}` };
}

export function array<T>(items: Schema<T>): Schema<readonly T[]> {
  return { type: 'array', items, description: `an array in which each item is ${items.description}` };
}

export function optional<T>(schema: Schema<T>): Optional<T> {
  return { optional: schema };
}

/** An object with the given fields. Other fields are allowed. */
export function object<F extends Fields>(fields: F): Schema<ObjectOf<F>> {
  const properties: Record<string, Schema> = {};
  const required: string[] = [];
  for (const [name, field] of Object.entries(fields)) {
    properties[name] = 'optional' in field ? field.optional : field;
    if (!('optional' in field)) required.push(name);
  }
  return { type: 'object', properties, required, description: 'an object' };
}

export interface InvalidParam {
  /** The path of the field, such as `version` or `change.kind`. */
  readonly field: string;
  /** What the field must be, such as "an integer of at least 1". */
  readonly expected: string;
}

function isWithin(value: number, min = -Infinity, max = Infinity): boolean {
  return value >= min && value <= max;
}

/** JSON Schema and the panel count code points. Counting them matters only for a text that seems too long. */
function lengthOf(value: string, maxLength = Infinity): number {
  return value.length > maxLength && value.length <= 2 * maxLength ? Array.from(value).length : value.length;
}

/** Checks a value, except for the fields of an object. */
function matches(schema: Schema, value: unknown): boolean {
  const { type, items, minLength, maxLength, pattern, minimum, maximum } = schema;
  if (type === undefined) return schema.enum?.includes(value) ?? true;
  switch (type) {
    case 'boolean':
      return typeof value === 'boolean';
    case 'string':
      return (
        typeof value === 'string' &&
        isWithin(lengthOf(value, maxLength), minLength, maxLength) &&
        (pattern === undefined || new RegExp(pattern, 'u').test(value))
      );
    case 'integer':
      return typeof value === 'number' && Number.isInteger(value) && isWithin(value, minimum, maximum);
    case 'number':
      return typeof value === 'number' && isWithin(value, minimum, maximum);
    case 'array':
      return (
        Array.isArray(value) &&
        (items === undefined || value.every((item) => findInvalidParam(items, item) === undefined))
      );
    case 'object':
      return isObject(value);
  }
}

/** Returns the first field that is missing or does not match its schema. */
export function findInvalidParam(schema: Schema, value: unknown, path = ''): InvalidParam | undefined {
  if (!matches(schema, value)) return { field: path, expected: schema.description };
  if (!isObject(value)) return undefined;
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    const field = path === '' ? name : `${path}.${name}`;
    if (value[name] === undefined) {
      if (schema.required?.includes(name) === true) return { field, expected: property.description };
      continue;
    }
    const invalid = findInvalidParam(property, value[name], field);
    if (invalid !== undefined) return invalid;
  }
  return undefined;
}
