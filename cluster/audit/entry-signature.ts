/**
 * A seal is the node's signature over one entry and its position, written as `<index>.<signature in base64>`. A head
 * shows that a log was changed; the seals show where, and let a search result be checked without reading the whole log.
 */
import { createPrivateKey, sign, verify, X509Certificate, type KeyObject } from 'node:crypto';

function sealedBytes(logId: string, index: number, leafHash: Buffer): Buffer {
  return Buffer.from(`wardline audit entry\n${logId}\n${String(index)}\n${leafHash.toString('hex')}`);
}

/** @param privateKey As PEM. */
export function createSealer(logId: string, privateKey: string): (index: number, leafHash: Buffer) => string {
  const key = createPrivateKey(privateKey);
  return (index, leafHash) =>
    `${String(index)}.${sign('sha256', sealedBytes(logId, index, leafHash), key).toString('base64')}`;
}

export class SealChecker {
  readonly #logId: string;
  readonly #keys: readonly KeyObject[];

  /** @param certificates The verified certificates with which the log's node has signed heads. */
  constructor(logId: string, certificates: readonly string[]) {
    this.#logId = logId;
    this.#keys = [...new Set(certificates)].map((pem) => new X509Certificate(pem).publicKey);
  }

  /** Returns the index at which the node sealed this leaf, or undefined if the seal is invalid. */
  findIndex(seal: string, leafHash: Buffer): number | undefined {
    const [index = '', signature = ''] = seal.split('.');
    const bytes = sealedBytes(this.#logId, Number(index), leafHash);
    const isValid = this.#keys.some((key) => verify('sha256', bytes, key, Buffer.from(signature, 'base64')));
    return isValid ? Number(index) : undefined;
  }
}
