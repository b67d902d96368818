/**
 * The body of a request or response in mtls-rpc.ts. It is JSON, in which a Uint8Array becomes a base64 string. For a
 * peer that accepts `BINARY_TYPE`, a value that contains one is sent in this form instead:
 *
 *     <length of the JSON, 4 bytes, big-endian> <JSON> <the bytes of every array, back to back>
 *
 * In that JSON, `{ "$bytes": <length> }` stands for the next array. A receiver reads either form with `toBuffer`.
 */
import type { IncomingMessage } from 'node:http';
import { toBuffer } from '../base/params.js';

export const BINARY_TYPE = 'application/vnd.wardline.rpc';
const BODY_BYTES_MAX = 16 * 1024 * 1024;
const LENGTH_BYTES = 4;

type Tree = Record<string, unknown>;

/** Returns a copy in which the arrays of bytes are replaced, in the order of the JSON text. */
function replaceBytes(value: unknown, replace: (bytes: Uint8Array) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Uint8Array) return replace(value);
  if (Array.isArray(value)) return value.map((item) => replaceBytes(item, replace));
  if ('toJSON' in value) return value;
  const copy: Tree = { ...value };
  for (const key of Object.keys(copy))
    if (typeof copy[key] === 'object') copy[key] = replaceBytes(copy[key], replace);
  return copy;
}

/** Changes the parsed value in place. */
function restoreBytes(value: unknown, take: (length: unknown) => Buffer): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const tree = value as Tree;
  if ('$bytes' in tree) return take(tree['$bytes']);
  for (const key of Object.keys(tree))
    if (typeof tree[key] === 'object') tree[key] = restoreBytes(tree[key], take);
  return tree;
}

export function encodeBody(
  value: unknown,
  acceptsBinary: boolean,
): { readonly type: string; readonly body: Buffer | string } {
  const arrays: Uint8Array[] = [];
  const json = JSON.stringify(
    replaceBytes(value, (bytes) => {
      if (!acceptsBinary) return toBuffer(bytes).toString('base64');
      arrays.push(bytes);
      return { $bytes: bytes.length };
    }),
  );
  if (arrays.length === 0) return { type: 'application/json', body: json };
  const text = Buffer.from(json);
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32BE(text.length);
  return { type: BINARY_TYPE, body: Buffer.concat([length, text, ...arrays]) };
}

/** @throws If the body is malformed. */
export function decodeBody(type: string | undefined, body: Buffer): unknown {
  if (type !== BINARY_TYPE) return JSON.parse(body.toString());
  let end = LENGTH_BYTES + body.readUInt32BE();
  return restoreBytes(JSON.parse(body.toString('utf8', LENGTH_BYTES, end)), (length) => {
    if (typeof length !== 'number' || !Number.isInteger(length) || length < 0 || end + length > body.length)
      throw new RangeError('an array of bytes lies outside the message');
    end += length;
    return body.subarray(end - length, end);
  });
}

/** @throws If the body is too large, incomplete or malformed. */
export async function readBody(message: IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  await new Promise((resolve, reject) => {
    message.on('end', resolve).on('error', reject);
    message.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= BODY_BYTES_MAX) chunks.push(chunk);
      else message.destroy(new RangeError('the message is too large'));
    });
  });
  return decodeBody(message.headers['content-type'], Buffer.concat(chunks));
}
