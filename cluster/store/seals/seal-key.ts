/** The seal key, which only the panels and root hold. Its file has the format of the data key's: the first line seals. */
import { createHmac, createSecretKey, hkdfSync, timingSafeEqual, type KeyObject } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { createDataKeyFile } from '../../base/data-key-file.js';
import { DataKey } from '../data-key.js';

export class SealKey {
  /** Encrypts TOTP secrets. */
  readonly cipher: DataKey;
  /** Why the file could not be loaded. The key is then a random one, which no other panel accepts. */
  readonly problem: string | undefined;
  readonly #macKeys = new Map<string, KeyObject>();

  /** Never rejects, because the panel must start without the key. */
  static async read(path: string): Promise<SealKey> {
    try {
      return new SealKey(await readFile(path, 'utf8'));
    } catch (error) {
      return new SealKey(createDataKeyFile(), `${path}: ${(error as Error).message}`);
    }
  }

  /** @throws Error if the text is not the content of a key file. */
  constructor(text: string, problem?: string) {
    this.cipher = DataKey.parse(text);
    this.problem = problem;
    for (const [id = '', hex = ''] of text
      .trim()
      .split(/\s+/)
      .map((line) => line.split(':'))) {
      const derived = hkdfSync('sha256', Buffer.from(hex, 'hex'), '', 'wardline row seal', 32);
      this.#macKeys.set(id, createSecretKey(Buffer.from(derived)));
    }
  }

  /** Returns `<key ID>:<HMAC-SHA-256 in base64url>`. */
  seal(text: string, keyId = this.cipher.ids[0] ?? ''): string {
    const key = this.#macKeys.get(keyId);
    if (key === undefined) throw new RangeError(`there is no seal key ${keyId}`);
    return `${keyId}:${createHmac('sha256', key).update(text).digest('base64url')}`;
  }

  verify(text: string, seal: string): 'valid' | 'forged' | 'unknownKey' {
    const [, keyId] = /^([0-9a-f]{8}):[\w-]{43}$/.exec(seal) ?? [];
    if (keyId === undefined) return 'forged';
    if (!this.#macKeys.has(keyId)) return 'unknownKey';
    return timingSafeEqual(Buffer.from(this.seal(text, keyId)), Buffer.from(seal)) ? 'valid' : 'forged';
  }
}
