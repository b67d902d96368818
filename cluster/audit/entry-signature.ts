/**
 * A node signs each entry with its position. The signature is written as `<index>.<signature in base64>`. A head
 * shows that a log was changed; the signatures show where, and let a search result be checked without reading the whole log.
 */
import { createPrivateKey, sign, verify, X509Certificate, type KeyObject } from 'node:crypto';

function signedBytes(logId: string, index: number, leafHash: Buffer): Buffer {
  return Buffer.from(`wardline audit entry\n${logId}\n${String(index)}\n${leafHash.toString('hex')}`);
}

/** @param privateKey As PEM. */
export function createEntrySigner(
  logId: string,
  privateKey: string,
): (index: number, leafHash: Buffer) => string {
  const key = createPrivateKey(privateKey);
  return (index, leafHash) =>
    `${String(index)}.${sign('sha256', signedBytes(logId, index, leafHash), key).toString('base64')}`;
}

export class EntrySignatureChecker {
  readonly #logId: string;
  readonly #keys: readonly KeyObject[];

  /** @param certificates The verified certificates with which the log's node has signed heads. */
  constructor(logId: string, certificates: readonly string[]) {
    this.#logId = logId;
    this.#keys = [...new Set(certificates)].map((pem) => new X509Certificate(pem).publicKey);
  }

  /** Returns the index at which the node signed this leaf, or undefined if the signature is invalid. */
  findIndex(stored: string, leafHash: Buffer): number | undefined {
    const [index = '', signature = ''] = stored.split('.');
    const bytes = signedBytes(this.#logId, Number(index), leafHash);
    const isValid = this.#keys.some((key) => verify('sha256', bytes, key, Buffer.from(signature, 'base64')));
    return isValid ? Number(index) : undefined;
  }
}
