/**
 * The panel's token signing key, which is generated on first start and loaded afterwards, and a cache of public keys.
 */
import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';

export interface PanelKeys {
  readonly privateKey: KeyObject;
  /** SPKI in PEM format. */
  readonly publicKey: string;
}

/** Loads or generates the key that signs this node's tokens. The private key never leaves the node. */
export async function openPanelKeys(path: string): Promise<PanelKeys> {
  const pem = await readFile(path, 'utf8').catch(() => undefined);
  const privateKey = pem === undefined ? generateKeyPairSync('ed25519').privateKey : createPrivateKey(pem);
  if (pem === undefined)
    await writeFile(path, privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
  const publicKey = createPublicKey(privateKey).export({ type: 'spki', format: 'pem' });
  return { privateKey, publicKey };
}

const KEYS_MAX = 100;

/** Caches public keys by their PEM. Parsing one costs more than the rest of a request, and a site has only a few. */
export class PublicKeys {
  readonly #known = new Map<string, KeyObject>();

  /**
   * Returns the parsed key.
   * @throws Node's crypto error if `pem` is not a valid key.
   */
  read(pem: string): KeyObject {
    const known = this.#known.get(pem) ?? createPublicKey(pem);
    // Bound the cache, because the keys of replaced nodes would accumulate.
    if (this.#known.size >= KEYS_MAX) this.#known.clear();
    this.#known.set(pem, known);
    return known;
  }
}
