/** Encrypts fields with AES-256-GCM, and hashes them with HMAC-SHA-256, under keys derived from the site data key. */
import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createSecretKey,
  hkdfSync,
  randomBytes,
  type KeyObject,
} from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { dataKeyId } from '../base/data-key-file.js';
import { clusterErrors } from '../errors.js';
import type { DataKeyPort, EncryptedField } from './data-key-port.js';

const CIPHER = 'aes-256-gcm';
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const HASH_CHARACTERS = 8;
const ENCRYPTED = /^enc:([0-9a-f]{8}):([\w-]{38,})$/;

interface Key {
  readonly id: string;
  readonly cipher: KeyObject;
  readonly hash: KeyObject;
}

function parseKey(line: string): Key {
  const [id = '', hex = ''] = line.split(':');
  const secret = Buffer.from(hex, 'hex');
  if (dataKeyId(secret) !== id) throw new Error('a line of the file is damaged');
  const derive = (purpose: string): KeyObject =>
    createSecretKey(Buffer.from(hkdfSync('sha256', secret, '', `wardline ${purpose}`, 32)));
  return { id, cipher: derive('field encryption'), hash: derive('lookup hash') };
}

export class DataKey implements DataKeyPort {
  /** The first key encrypts. The others only read. */
  readonly #keys: readonly Key[];
  /** Why no key is loaded. */
  readonly problem: string | undefined;

  /** @throws Error if the text is not the content of a key file. */
  static parse(text: string): DataKey {
    return new DataKey(text.trim().split(/\s+/).map(parseKey), undefined);
  }

  /** Never rejects, because calls must run without the key. */
  static async read(path: string): Promise<DataKey> {
    try {
      return DataKey.parse(await readFile(path, 'utf8'));
    } catch (error) {
      return new DataKey([], `${path}: ${(error as Error).message}`);
    }
  }

  private constructor(keys: readonly Key[], problem: string | undefined) {
    this.#keys = keys;
    this.problem = problem;
  }

  get isLoaded(): boolean {
    return this.#keys.length > 0;
  }

  get ids(): readonly string[] {
    return this.#keys.map(({ id }) => id);
  }

  encrypt(field: EncryptedField, text: string): string {
    const [{ id, cipher: key }] = this.#getKeys();
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv(CIPHER, key, nonce).setAAD(Buffer.from(`${id}:${field}`));
    const sealed = Buffer.concat([nonce, cipher.update(text, 'utf8'), cipher.final(), cipher.getAuthTag()]);
    return `enc:${id}:${sealed.toString('base64url')}`;
  }

  decrypt(field: EncryptedField, stored: string): string {
    const [, keyId, encoded = ''] = ENCRYPTED.exec(stored) ?? [];
    if (keyId === undefined) return stored;
    const key = this.#getKeys().find(({ id }) => id === keyId);
    if (key === undefined) throw clusterErrors.DATA_KEY_WRONG({ field, keyId, own: this.ids.join(', ') });
    const sealed = Buffer.from(encoded, 'base64url');
    const decipher = createDecipheriv(CIPHER, key.cipher, sealed.subarray(0, NONCE_BYTES))
      .setAAD(Buffer.from(`${keyId}:${field}`))
      .setAuthTag(sealed.subarray(-TAG_BYTES));
    try {
      return Buffer.concat([
        decipher.update(sealed.subarray(NONCE_BYTES, -TAG_BYTES)),
        decipher.final(),
      ]).toString();
    } catch (error) {
      throw clusterErrors.DATA_KEY_DAMAGED_VALUE({ field }, error);
    }
  }

  hashes(text: string): readonly string[] {
    return this.#getKeys().map(({ hash }) =>
      createHmac('sha256', hash).update(text).digest('base64url').slice(0, HASH_CHARACTERS),
    );
  }

  #getKeys(): readonly [Key, ...Key[]] {
    const [first, ...others] = this.#keys;
    if (first === undefined) throw clusterErrors.DATA_KEY_MISSING({ problem: this.problem ?? '' });
    return [first, ...others];
  }
}
