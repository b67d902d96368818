/**
 * A certificate that is made from 32 secret bytes and never runs out: whoever knows the bytes makes the very same one,
 * so that two nodes can pin each other without an authority and without a copy that somebody has to carry. Ed25519,
 * because its signatures have no randomness (RFC 8032). Version 1 of X.509: it has nothing to extend. Pure but for
 * node:crypto.
 */
import { createPrivateKey, createPublicKey, sign } from 'node:crypto';
import { certificatePem, commonName, der, FOR_EVER, SEQUENCE } from './der.js';

export interface LastingCertificate {
  /** Both in PEM. */
  readonly certificate: string;
  readonly key: string;
}

/** id-Ed25519 (RFC 8410). */
const ALGORITHM = der(SEQUENCE, Buffer.from('06032b6570', 'hex'));
/** PrivateKeyInfo up to the 32 bytes of the key (RFC 8410 section 7). */
const KEY_HEAD = Buffer.from('302e020100300506032b657004220420', 'hex');

/** @param seed 32 bytes that nobody else knows. @param name at most 60 characters */
export function makeLastingCertificate(seed: Buffer, name: string): LastingCertificate {
  const key = createPrivateKey({ key: Buffer.concat([KEY_HEAD, seed]), format: 'der', type: 'pkcs8' });
  const publicKey = createPublicKey(key).export({ format: 'der', type: 'spki' });
  const subject = commonName(name);
  const serial = der(0x02, Buffer.from([1]));
  const signed = der(SEQUENCE, serial, ALGORITHM, subject, FOR_EVER, subject, publicKey);
  const signature = der(0x03, Buffer.from([0]), sign(null, signed, key));
  return {
    certificate: certificatePem(der(SEQUENCE, signed, ALGORITHM, signature)),
    key: key.export({ format: 'pem', type: 'pkcs8' }).toString(),
  };
}
