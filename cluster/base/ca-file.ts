/**
 * The content of `ca.pem`. Its first certificate is the CA that has issued this host's certificates. During a rotation a
 * second one is trusted too. Retired CAs have a PEM label that TLS libraries skip, so they admit no connection and only
 * verify stored signatures (docs/adr/0072). Pure.
 */
import { X509Certificate } from 'node:crypto';

const TRUSTED = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** Returns the certificates, as PEM, that may vouch for a peer now. */
export function trustedCasOf(caFile: string): readonly string[] {
  return (caFile.match(TRUSTED) ?? []).map((pem) => `${pem}\n`);
}

export function issuingCaOf(caFile: string): string {
  return trustedCasOf(caFile)[0] ?? '';
}

/** Like `trustedCasOf`, including the retired ones. */
export function allCasOf(caFile: string): readonly string[] {
  return [...new Set(trustedCasOf(caFile.replaceAll(' RETIRED CA-----', ' CERTIFICATE-----')))];
}

/** Returns the content with every certificate marked as retired. */
export function retireCas(caFile: string): string {
  return caFile.replaceAll(' CERTIFICATE-----', ' RETIRED CA-----');
}

/** Returns the content with which to verify a signature that was made just now. */
export function withoutRetiredCas(caFile: string): string {
  return trustedCasOf(caFile).join('');
}

export function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0;
  } catch {
    return false;
  }
}
