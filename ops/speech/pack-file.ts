/**
 * The speech pack: a line with the format and the pack's ID, a line of JSON that lists the models, their files in that
 * order, and the signature of the ID. It is no archive, so it can hold no link, no mode and nothing that expands.
 */
import type { KeyObject } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { appendFile, mkdir, readdir, rename, rm, stat, truncate } from 'node:fs/promises';
import { dirname } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { sum } from '#cluster/base/lists.js';
import { array, findInvalidParam, integer, object, oneOf, text, type Schema } from '#cluster/base/params.js';
import { hashFile, sha256Of } from '#cluster/base/sha256.js';
import { isSignedBy, signStatement } from '../release/signature.js';
import { speechSetupErrors } from './errors.js';

const PACK_PARTS = ['recogniser', 'encoder'] as const;
export const PACK_BYTES_MAX = 4e9;
export const PACK_FILE_PATH = /^(?:recogniser|encoder)\/\w[\w.-]{0,63}$/;

const FORMAT = 'wardline-speech-pack 1';
const HEAD_BYTES_MAX = 32 * 1024;
const SIGNATURE_BYTES = 86;
const CHUNK_BYTES = 512 * 1024;

const MANIFEST = object({
  models: array(object({ part: oneOf(...PACK_PARTS), name: text(80), licence: text(400) })),
  files: array(object({ path: text(80), bytes: integer(1), sha256: text(64) })),
});
type Manifest = typeof MANIFEST extends Schema<infer Value> ? Value : never;
export type PackEntry = Manifest['files'][number];
export type PackedModel = Manifest['models'][number] & { readonly folder: string };

export interface Pack extends Manifest {
  /** The SHA-256 of the manifest, which has that of each file. */
  readonly id: string;
  /** Not verified yet; see `isPackSigned`. */
  readonly signature?: string;
}

/** Returns the next bytes of one of a pack's files. */
export type EntryReader = (entry: PackEntry, offset: number) => Promise<Buffer>;

export interface PackFile {
  readonly pack: Pack;
  readonly read: EntryReader;
}

const damaged = (problem: string): Error => speechSetupErrors.SPEECH_PACK_DAMAGED({ problem });
const unsupported = (problem: string): Error => speechSetupErrors.SPEECH_PACK_UNSUPPORTED({ problem });

export function bytesOf(entries: readonly PackEntry[]): number {
  return sum(entries.map(({ bytes }) => bytes));
}

export function readChunk(path: string, start: number, bytesMax = CHUNK_BYTES): Promise<Buffer> {
  const bytes = Math.min(bytesMax, CHUNK_BYTES);
  return buffer(createReadStream(path, { start, end: start + bytes - 1, highWaterMark: bytes }));
}

/** @throws Error with the reason. The ID and the paths become file names. */
export function checkPack({ id, models, files, signature }: Pack): Pack {
  const invalid = findInvalidParam(MANIFEST, { models, files });
  if (invalid !== undefined) throw unsupported(`${invalid.field} must be ${invalid.expected}`);
  if (sha256Of(JSON.stringify({ models, files })) !== id) throw damaged('its list of files is damaged');
  if (models.map(({ part }) => part).join() !== PACK_PARTS.join())
    throw unsupported('it must have a recogniser and an encoder');
  for (const [index, { path }] of files.entries()) {
    if (!PACK_FILE_PATH.test(path) || files.findIndex((one) => one.path === path) < index)
      throw unsupported(`the file name ${JSON.stringify(path)} is not allowed`);
  }
  if (bytesOf(files) > PACK_BYTES_MAX) throw unsupported('it is larger than 4 GB');
  return { id, models, files, ...(typeof signature === 'string' && { signature }) };
}

const statementOf = ({ id }: Pack): string => `wardline speech pack\n${id}`;

export function isPackSigned(pack: Pack, keys: readonly KeyObject[]): boolean {
  return isSignedBy(keys, statementOf(pack), pack.signature ?? '');
}

/**
 * Checks the list and the length. The files are verified as they are copied out.
 * @throws Error with the reason.
 */
export async function openPackFile(path: string): Promise<PackFile> {
  const [first = '', json = ''] = (await readChunk(path, 0, HEAD_BYTES_MAX)).toString().split('\n', 2);
  if (!first.startsWith(`${FORMAT} `)) throw unsupported('it is not a speech pack for this release');
  const id = first.slice(FORMAT.length + 1);
  if (sha256Of(json) !== id) throw damaged('its list of files is damaged');
  const { models, files } = JSON.parse(json) as Manifest;
  const pack = checkPack({ id, models, files });
  const headBytes = Buffer.byteLength(`${first}\n${json}\n`);
  const [{ size }, expected] = [await stat(path), headBytes + bytesOf(files)];
  const isSigned = size === expected + SIGNATURE_BYTES;
  if (size !== expected && !isSigned)
    throw damaged(`it has ${String(size)} bytes instead of ${String(expected)}`);
  const read: EntryReader = (entry, offset) => {
    const index = files.findIndex((one) => one.path === entry.path);
    return readChunk(path, headBytes + bytesOf(files.slice(0, index)) + offset, entry.bytes - offset);
  };
  if (!isSigned) return { pack, read };
  return {
    pack: { ...pack, signature: (await readChunk(path, expected, SIGNATURE_BYTES)).toString() },
    read,
  };
}

/** Adds or replaces the signature. The pack keeps its ID. */
export async function signPackFile(path: string, key: KeyObject): Promise<Pack> {
  const { pack } = await openPackFile(path);
  if (pack.signature !== undefined) await truncate(path, (await stat(path)).size - SIGNATURE_BYTES);
  await appendFile(path, signStatement(statementOf(pack), key));
  return pack;
}

/** Packs every file of each model's folder. */
export async function writePackFile(target: string, packed: readonly PackedModel[]): Promise<Pack> {
  const files: PackEntry[] = [];
  const sources: string[] = [];
  for (const { part, folder } of packed)
    for (const name of (await readdir(folder)).sort()) {
      const source = `${folder}/${name}`;
      sources.push(source);
      files.push({
        path: `${part}/${name}`,
        bytes: (await stat(source)).size,
        sha256: await hashFile(source),
      });
    }
  const json = JSON.stringify({
    models: packed.map(({ part, name, licence }) => ({ part, name, licence })),
    files,
  });
  async function* content(): AsyncIterable<string | Buffer> {
    yield `${FORMAT} ${sha256Of(json)}\n${json}\n`;
    for (const source of sources) yield* createReadStream(source) as AsyncIterable<Buffer>;
  }
  const partial = `${target}.partial`;
  await mkdir(dirname(target), { recursive: true });
  try {
    await pipeline(content(), createWriteStream(partial));
    const { pack } = await openPackFile(partial);
    await rename(partial, target);
    return pack;
  } finally {
    await rm(partial, { force: true });
  }
}

/** Anyone can name a model, so the text also has enough of the ID to tell packs apart. */
export function describePack({ id, models }: Pack): string {
  return `${id.slice(0, 32)} (${models.map(({ name }) => name).join(', ')})`;
}
