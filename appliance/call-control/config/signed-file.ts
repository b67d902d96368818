/**
 * A signed file with the data that this node last accepted, from which it can start when the store is unavailable
 * (continuity rule 21). The signing key never leaves the node (Ed25519, RFC 8032), so a file that is truncated, edited
 * or restored from elsewhere is rejected.
 *
 *     { "signature": "<base64>", "content": "<JSON text>" }
 */
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  sign,
  verify,
  type KeyObject,
} from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { replaceFile } from '#cluster/base/durable-file.js';

export class SignedFile {
  readonly #path: string;
  readonly #key: KeyObject;

  private constructor(path: string, key: KeyObject) {
    this.#path = path;
    this.#key = key;
  }

  /**
   * Opens the file, generating the key if it is missing.
   * @throws The file system error.
   */
  static async open(path: string, keyPath: string): Promise<SignedFile> {
    await mkdir(dirname(path), { recursive: true });
    try {
      return new SignedFile(path, createPrivateKey(await readFile(keyPath)));
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
    const { privateKey } = generateKeyPairSync('ed25519');
    await replaceFile(keyPath, privateKey.export({ type: 'pkcs8', format: 'pem' }));
    return new SignedFile(path, privateKey);
  }

  /**
   * @returns The content, or undefined if the file does not exist.
   * @throws RangeError if this node did not sign the file.
   */
  async read(): Promise<unknown> {
    let text: string;
    try {
      text = await readFile(this.#path, 'utf8');
    } catch (error) {
      if (isMissing(error)) return undefined;
      throw error;
    }
    const { signature, content } = readEnvelope(text);
    const isOurs = verify(
      null,
      Buffer.from(content),
      createPublicKey(this.#key),
      Buffer.from(signature, 'base64'),
    );
    if (!isOurs) throw new RangeError('the file was not signed by this node');
    return JSON.parse(content) as unknown;
  }

  /** Replaces the file atomically. */
  async write(value: unknown): Promise<void> {
    const content = JSON.stringify(value);
    const signature = sign(null, Buffer.from(content), this.#key).toString('base64');
    await replaceFile(this.#path, JSON.stringify({ signature, content }));
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ENOENT';
}

function readEnvelope(text: string): { readonly signature: string; readonly content: string } {
  let read: unknown;
  try {
    read = JSON.parse(text);
  } catch (error) {
    throw new RangeError('the file is not valid JSON', { cause: error });
  }
  const { signature, content } = (read ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof signature !== 'string' || typeof content !== 'string')
    throw new RangeError('the file has no signature or no content');
  return { signature, content };
}
