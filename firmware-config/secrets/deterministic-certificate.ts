/**
 * A non-expiring certificate derived deterministically from 32 secret bytes. Two nodes that share the secret generate
 * the same certificate, so they can pin each other without a CA or any copying. It uses Ed25519, whose signatures are
 * deterministic (RFC 8032), and X.509 version 1, since it needs no extensions. Pure apart from node:crypto.
 */
import { createPrivateKey, createPublicKey, sign } from 'node:crypto';
import { certificatePem, commonName, der, NO_EXPIRY, SEQUENCE } from './der.js';

export interface DerivedCertificate {
  /** The certificate and the key are both PEM. */
  readonly certificate: string;
  readonly key: string;
}

/** id-Ed25519 (RFC 8410). */
const ALGORITHM = der(SEQUENCE, Buffer.from('06032b6570', 'hex'));
/** The PrivateKeyInfo prefix that precedes the 32 key bytes (RFC 8410 section 7). */
const KEY_HEAD = Buffer.from('302e020100300506032b657004220420', 'hex');

/**
 * @param seed 32 secret bytes.
 * @param name The common name, at most 60 characters.
 */
export function deriveCertificate(seed: Buffer, name: string): DerivedCertificate {
  const key = createPrivateKey({ key: Buffer.concat([KEY_HEAD, seed]), format: 'der', type: 'pkcs8' });
  const publicKey = createPublicKey(key).export({ format: 'der', type: 'spki' });
  const subject = commonName(name);
  const serial = der(0x02, Buffer.from([1]));
  const signed = der(SEQUENCE, serial, ALGORITHM, subject, NO_EXPIRY, subject, publicKey);
  const signature = der(0x03, Buffer.from([0]), sign(null, signed, key));
  return {
    certificate: certificatePem(der(SEQUENCE, signed, ALGORITHM, signature)),
    key: key.export({ format: 'pem', type: 'pkcs8' }),
  };
}
