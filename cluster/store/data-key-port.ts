/** Field encryption with the site data key (docs/adr/0054). */
import { isOperatingError } from '../base/errors.js';
import type { CryptoProfile } from '../contracts/crypto-profiles.js';
import type { DeclaredTable } from './catalogue.js';

/** Finds ciphertexts in a text. The groups are the key ID, and `sm4:` unless the algorithm is AES-256-GCM. */
export const CIPHERTEXT = /enc:([0-9a-f]{8}):(sm4:)?[\w-]{38,}/g;

/** A ciphertext is valid only in the field for which it was made. The files in tables/ declare the fields. */
export type EncryptedField = DeclaredTable['encrypted'][number];

/** Returns undefined if `read` meets a ciphertext of a key that this node lacks. */
export function unlessUnknownKey<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (isOperatingError(error, 'DATA_KEY_WRONG')) return undefined;
    throw error;
  }
}

/**
 * Returns the rows that `open` can decrypt, so that a forged row of a queue does not hold up the others. `decrypt` has
 * noted each refusal.
 */
export function openGenuine<From, To>(rows: readonly From[], open: (row: From) => To): To[] {
  return rows.flatMap((row) => {
    try {
      return [open(row)];
    } catch (error) {
      if (isOperatingError(error, 'DATA_KEY_DAMAGED_VALUE')) return [];
      throw error;
    }
  });
}

/** A stored value that was not used, because it was not written with the key. */
export interface Refusal {
  readonly table: string;
  /** The field, or the row's key. */
  readonly id: string;
}

export interface DataKeyPort {
  /** False if the key could not be loaded. The methods then throw DATA_KEY_MISSING. */
  readonly isLoaded: boolean;
  /** The IDs of the keys. The first key encrypts, and the others only read. */
  readonly ids: readonly string[];
  /** Undefined, which means `international`, until the site has switched its profile. */
  readonly profile: CryptoProfile | undefined;
  /**
   * Returns `enc:<key ID>:<base64url>` or `enc:<key ID>:sm4:<base64url>`, which differs each time. After a switch of the
   * profile, stored values are replaced in the background, so do not compare, hash or sign them.
   */
  encrypt(field: EncryptedField, text: string, profile?: CryptoProfile): string;
  /**
   * Refuses clear text, except an erased value (an empty string) and the numbers that call control writes when it has no
   * key. Those are returned as they are.
   * @throws DATA_KEY_WRONG, or DATA_KEY_DAMAGED_VALUE, which is noted as a refusal.
   */
  decrypt(field: EncryptedField, stored: string): string;
  /**
   * Returns undefined unless the text is a ciphertext of this field, and notes no refusal.
   * @throws DATA_KEY_WRONG
   */
  findDecrypted(field: EncryptedField, stored: string): string | undefined;
  noteRefusal(refusal: Refusal): void;
  /** Returns this process's refusals since the last call. The panel collects them and raises the alarm. */
  takeRefusals(): readonly Refusal[];
  /** Returns a keyed hash of 48 bits for each key. Store the first, and search for all. The profile changes none. */
  hashes(text: string): readonly string[];
}
