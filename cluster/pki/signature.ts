/** Signatures by a service over a JSON value. Anyone who has the cluster CA's certificate can verify them offline. */
import { sign, verify, X509Certificate } from 'node:crypto';
import { canonicalize } from 'json-canonicalize';
import { allCasOf } from '../base/ca-file.js';
import { findServiceName, type Credentials, type ServiceName } from './credentials.js';

export interface Signature {
  /** The signer's certificate, as PEM. */
  readonly certificate: string;
  /** ECDSA P-256 with SHA-256 in DER, as base64. */
  readonly value: string;
}

/** The prefix keeps a signature from being reused for another purpose, or as a TLS handshake signature. */
export function signedBytes(purpose: string, value: object): Buffer {
  return Buffer.from(`wardline ${purpose}\n${canonicalize(value)}`);
}

/** @param purpose What the value is, such as `recording manifest`. */
export function signValue(credentials: Credentials, purpose: string, value: object): Signature {
  const signature = sign('sha256', signedBytes(purpose, value), credentials.key);
  return { certificate: credentials.cert, value: signature.toString('base64') };
}

/**
 * Verifies a signature. The certificate may have expired since, because records are kept for decades.
 * @param ca The content of `ca.pem`. Its retired CAs count too.
 * @returns The signer, or undefined if the signature is malformed or invalid, or the CA did not issue its certificate.
 */
export function findSigner(
  ca: string,
  purpose: string,
  value: object,
  signature: Signature,
): ServiceName | undefined {
  try {
    const certificate = new X509Certificate(signature.certificate);
    const isValid =
      allCasOf(ca).some((one) => certificate.verify(new X509Certificate(one).publicKey)) &&
      verify(
        'sha256',
        signedBytes(purpose, value),
        certificate.publicKey,
        Buffer.from(signature.value, 'base64'),
      );
    return isValid ? findServiceName(certificate) : undefined;
  } catch {
    return undefined;
  }
}
