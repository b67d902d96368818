/** A partner's signatures, which are those of `openssl dgst -sha256 -sign` with an EC or RSA key. */
import { verify } from 'node:crypto';

export interface WitnessedHead {
  readonly logId: string;
  readonly size: number;
  readonly rootHash: string;
}

/** Returns the text that a witness signs. */
export function witnessTextOf({ logId, size, rootHash }: WitnessedHead): string {
  return `wardline witness\n${logId}\n${String(size)}\n${rootHash}\n`;
}

/**
 * @param publicKey As PEM.
 * @param signature As base64.
 */
export function isSignedBy(publicKey: string, text: string, signature: string): boolean {
  try {
    return verify('sha256', Buffer.from(text), publicKey, Buffer.from(signature, 'base64'));
  } catch {
    return false;
  }
}
