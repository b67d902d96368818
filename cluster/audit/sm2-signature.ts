/**
 * The SM2 signature that a panel adds to the heads of its log under the SM profile. The SM2 key is derived from the
 * panel's cluster key, which also certifies it, so there is no further key to issue or to back up.
 */
import type { Credentials } from '../pki/credentials.js';
import { findSigner, signedBytes, signValue, type Signature } from '../pki/signature.js';
import { deriveSm2Key, isSm2Signature, signSm2, sm2PublicKeyOf } from '../sm/sm2.js';
import type { Sm2Signature, TreeHead } from '../contracts/audit.js';

const PURPOSE = 'audit head';
const KEY_PURPOSE = 'audit SM2 key';

export function signHeadWithSm2(credentials: Credentials, head: TreeHead): Sm2Signature {
  const privateKey = deriveSm2Key(Buffer.from(credentials.key));
  const publicKey = sm2PublicKeyOf(privateKey);
  return {
    publicKey,
    keySignature: signValue(credentials, KEY_PURPOSE, { publicKey }).value,
    value: signSm2(privateKey, signedBytes(PURPOSE, head)).toString('base64'),
  };
}

/** @param certificate Of the panel that must have certified the SM2 key. */
export function isSm2HeadSignature(
  ca: string,
  certificate: Signature['certificate'],
  head: TreeHead,
  { publicKey, keySignature, value }: Sm2Signature,
): boolean {
  return (
    findSigner(ca, KEY_PURPOSE, { publicKey }, { certificate, value: keySignature }) !== undefined &&
    isSm2Signature(publicKey, signedBytes(PURPOSE, head), Buffer.from(value, 'base64'))
  );
}
