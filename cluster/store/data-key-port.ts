/** Field encryption with the site data key (docs/adr/0054). */
import type { CryptoProfile } from '../contracts/crypto-profiles.js';
import type { DeclaredTable } from './catalogue.js';

/** Finds ciphertexts in a text. The groups are the key ID, and `sm4:` unless the algorithm is AES-256-GCM. */
export const CIPHERTEXT = /enc:([0-9a-f]{8}):(sm4:)?[\w-]{38,}/g;

/** A ciphertext is valid only in the field for which it was made. The files in tables/ declare the fields. */
export type EncryptedField = DeclaredTable['encrypted'][number];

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
   * A value that is not encrypted yet is returned as it is, even without the key.
   * @throws DATA_KEY_WRONG, DATA_KEY_DAMAGED_VALUE
   */
  decrypt(field: EncryptedField, stored: string): string;
  /** Returns a keyed hash of 48 bits for each key. Store the first, and search for all. The profile changes none. */
  hashes(text: string): readonly string[];
}
