/** The interface of signing providers. */
import { sign, X509Certificate } from 'node:crypto';
import type { DerivedCertificate } from '#firmware-config/secrets/deterministic-certificate.js';

/** An RSA or ECDSA key. To add a provider, implement this and add its line to `PROVIDERS` in sign-document.ts. */
export interface SigningKey {
  /** The key's certificate, followed by those of its CAs. */
  readonly certificates: readonly [X509Certificate, ...X509Certificate[]];
  /**
   * Signs the SHA-256 hash of `data`.
   * @returns An RSA PKCS#1 v1.5 signature, or an ECDSA signature either in DER or as r || s.
   * @throws DeniedError
   */
  sign(data: Buffer): Promise<Buffer>;
}

/** @throws If the text has no certificate, or one that cannot be read. */
export function parseCertificates(pem: string): SigningKey['certificates'] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  const [first, ...others] = blocks.map((block) => new X509Certificate(block));
  if (first === undefined) throw new Error('there is no certificate');
  return [first, ...others];
}

export const isRsa = ({ publicKey }: X509Certificate): boolean => publicKey.asymmetricKeyType === 'rsa';

/** Only for the demo CA. */
export function softwareKey({ certificate, key }: DerivedCertificate, root: string): SigningKey {
  return {
    certificates: parseCertificates(certificate + root),
    sign: (data) => Promise.resolve(sign('sha256', data, key)),
  };
}
