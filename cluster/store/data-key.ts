/**
 * Encrypts fields with AES-256-GCM, or with SM4 and HMAC-SM3, and hashes them with HMAC-SHA-256, under keys derived from
 * the site data key.
 */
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
import { every } from '../base/every.js';
import type { CryptoProfile } from '../contracts/crypto-profiles.js';
import { clusterErrors } from '../errors.js';
import { JobRunner, type Changes, type Job, type JobContext } from '../jobs/job.js';
import { RELOAD_INTERVAL_MS } from '../pki/credentials.js';
import { profileJob } from './crypto-profile.js';
import { decryptSm4, deriveSm4Keys, encryptSm4, type Sm4Keys } from '../sm/sm4.js';
import type { DataKeyPort, EncryptedField, Refusal } from './data-key-port.js';
import type { Statement, StorePort } from './store-port.js';

const CIPHER = 'aes-256-gcm';
const NONCE_BYTES = 12;
/** A call to the generator for each nonce took over a third of the time of encrypting a field (measured). */
const NONCES_AT_ONCE = 64;
const TAG_BYTES = 16;
const READ_DEADLINE_MS = 5000;
const HASH_CHARACTERS = 8;
const ENCRYPTED = /^enc:([0-9a-f]{8}):(sm4:)?([\w-]{38,})$/;
const REFUSALS_MAX = 100;
/** Call control writes these in clear if it has no key, rather than lose a CDR or a callback (docs/adr/0054). */
const MAY_BE_CLEAR: ReadonlySet<EncryptedField> = new Set([
  'calls.caller',
  'calls.dialled',
  'call_steps.number',
  'queue_entries.number',
]);

interface Key {
  readonly id: string;
  /** Its line of the key file. */
  readonly line: string;
  readonly cipher: KeyObject;
  readonly hash: KeyObject;
  readonly getSm4Keys: () => Sm4Keys;
}

function parseKey(line: string): Key {
  const [id = '', hex = ''] = line.split(':');
  const secret = Buffer.from(hex, 'hex');
  if (dataKeyId(secret) !== id) throw new Error('a line of the file is damaged');
  const derive = (purpose: string): KeyObject =>
    createSecretKey(Buffer.from(hkdfSync('sha256', secret, '', `wardline ${purpose}`, 32)));
  let sm4Keys: Sm4Keys | undefined;
  return {
    id,
    line,
    cipher: derive('field encryption'),
    hash: derive('lookup hash'),
    getSm4Keys: () => (sm4Keys ??= deriveSm4Keys(secret)),
  };
}

function sm4ContextOf(keyId: string, field: EncryptedField): Buffer {
  return Buffer.from(`${keyId}:${field}:`);
}

function decryptAes({ id, cipher }: Key, field: EncryptedField, encrypted: Buffer): Buffer {
  const decipher = createDecipheriv(CIPHER, cipher, encrypted.subarray(0, NONCE_BYTES))
    .setAAD(Buffer.from(`${id}:${field}`))
    .setAuthTag(encrypted.subarray(-TAG_BYTES));
  return Buffer.concat([decipher.update(encrypted.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()]);
}

export class DataKey implements DataKeyPort {
  /** The first key encrypts. The others only read. */
  #keys: readonly Key[];
  /** Keys that archive files need and the key file lacks, after a restore onto a site with another key. They only read. */
  #archiveKeys: readonly Key[] = [];
  /** Why no key is loaded. */
  problem: string | undefined;
  profile: CryptoProfile | undefined;
  #path: string | undefined;
  #nonces = Buffer.alloc(0);
  readonly #refusals = new Map<string, Refusal>();

  /** @throws Error if the text is not the content of a key file. */
  static parse(text: string): DataKey {
    return new DataKey(text.trim().split(/\s+/).map(parseKey));
  }

  /** Never rejects, because calls must run without the key. */
  static async read(path: string): Promise<DataKey> {
    const dataKey = new DataKey([]);
    dataKey.#path = path;
    await dataKey.#load();
    return dataKey;
  }

  private constructor(keys: readonly Key[]) {
    this.#keys = keys;
  }

  get isLoaded(): boolean {
    return this.#keys.length > 0;
  }

  get ids(): readonly string[] {
    return this.#keys.map(({ id }) => id);
  }

  /** Follows the site's profile and the key file from now on, so that a rotation needs no restart. */
  follow(store: StorePort, changes: Changes, context: JobContext): void {
    const job = profileJob(store, (profile) => {
      this.profile = profile;
    });
    void new JobRunner(context, job).follow(changes);
    every(RELOAD_INTERVAL_MS, context, () => this.#load());
  }

  /** Returns the statements that keep this site's keys in the store, for as long as archive files may need them. */
  planKeepKeys(): readonly Statement[] {
    const sql = 'INSERT OR IGNORE INTO archive_keys (key_id, sealed) VALUES (?, ?)';
    return this.#keys.map(({ id, line }) => [sql, id, this.encrypt('archive_keys.sealed', line)]);
  }

  /** Returns the job that loads those keys. It omits the other rows, and a key that cannot be decrypted. */
  archiveKeysJob(store: StorePort): Job {
    const run = async (): Promise<void> => {
      const rows = await store.query(['SELECT sealed FROM archive_keys'], 'none', READ_DEADLINE_MS);
      this.#archiveKeys = rows.flatMap(({ sealed }) => {
        try {
          return parseKey(this.decrypt('archive_keys.sealed', String(sealed)));
        } catch {
          return [];
        }
      });
    };
    return { name: 'archive-keys', topics: ['archive_keys'], run };
  }

  encrypt(field: EncryptedField, text: string, profile = this.profile): string {
    const [{ id, cipher: key, getSm4Keys }] = this.#getKeys();
    if (profile === 'sm') {
      const encrypted = encryptSm4(getSm4Keys(), sm4ContextOf(id, field), Buffer.from(text));
      return `enc:${id}:sm4:${encrypted.toString('base64url')}`;
    }
    if (this.#nonces.length === 0) this.#nonces = randomBytes(NONCE_BYTES * NONCES_AT_ONCE);
    const nonce = this.#nonces.subarray(0, NONCE_BYTES);
    this.#nonces = this.#nonces.subarray(NONCE_BYTES);
    const cipher = createCipheriv(CIPHER, key, nonce).setAAD(Buffer.from(`${id}:${field}`));
    const encrypted = Buffer.concat([
      nonce,
      cipher.update(text, 'utf8'),
      cipher.final(),
      cipher.getAuthTag(),
    ]);
    return `enc:${id}:${encrypted.toString('base64url')}`;
  }

  decrypt(field: EncryptedField, stored: string): string {
    const text = this.findDecrypted(field, stored);
    if (text !== undefined) return text;
    if (stored === '' || (MAY_BE_CLEAR.has(field) && !ENCRYPTED.test(stored))) return stored;
    this.noteRefusal({ table: field.slice(0, field.indexOf('.')), id: field });
    throw clusterErrors.DATA_KEY_DAMAGED_VALUE({ field });
  }

  findDecrypted(field: EncryptedField, stored: string): string | undefined {
    const [, keyId, algorithm, encoded = ''] = ENCRYPTED.exec(stored) ?? [];
    if (keyId === undefined) return undefined;
    const key = this.#getKeys().find(({ id }) => id === keyId);
    if (key === undefined) throw clusterErrors.DATA_KEY_WRONG({ field, keyId, own: this.ids.join(', ') });
    const encrypted = Buffer.from(encoded, 'base64url');
    try {
      return algorithm === undefined
        ? decryptAes(key, field, encrypted).toString()
        : decryptSm4(key.getSm4Keys(), sm4ContextOf(keyId, field), encrypted).toString();
    } catch {
      return undefined;
    }
  }

  noteRefusal(refusal: Refusal): void {
    if (this.#refusals.size < REFUSALS_MAX) this.#refusals.set(JSON.stringify(refusal), refusal);
  }

  takeRefusals(): readonly Refusal[] {
    const refusals = [...this.#refusals.values()];
    this.#refusals.clear();
    return refusals;
  }

  hashes(text: string): readonly string[] {
    return this.#getKeys().map(({ hash }) =>
      createHmac('sha256', hash).update(text).digest('base64url').slice(0, HASH_CHARACTERS),
    );
  }

  /** Keeps the loaded keys if the file cannot be read. */
  async #load(): Promise<void> {
    if (this.#path === undefined) return;
    try {
      this.#keys = DataKey.parse(await readFile(this.#path, 'utf8')).#keys;
      this.problem = undefined;
    } catch (error) {
      if (!this.isLoaded) this.problem = `${this.#path}: ${(error as Error).message}`;
    }
  }

  #getKeys(): readonly [Key, ...Key[]] {
    const [first, ...others] = this.#keys;
    if (first === undefined) throw clusterErrors.DATA_KEY_MISSING({ problem: this.problem ?? '' });
    const isForeign = ({ id }: Key): boolean => !this.#keys.some((own) => own.id === id);
    return [first, ...others, ...this.#archiveKeys.filter(isForeign)];
  }
}
