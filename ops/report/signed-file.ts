/**
 * A signature inside the file that it signs, so that one download can be verified offline. The file contains `MARK`,
 * followed by the signer's certificate and the signature, both in base64 and joined by a dot. The signature covers the
 * certificate and the SHA-256 of the file without those two.
 */
import { sha256Of } from '#cluster/base/sha256.js';
import type { Credentials, ServiceName } from '#cluster/pki/credentials.js';
import { findSigner, signValue } from '#cluster/pki/signature.js';

export const MARK = 'wardline-signature:';
const PURPOSE = 'operation report';

function signedValue(unsigned: Buffer, certificate: string): object {
  return { sha256: sha256Of(unsigned), certificate };
}

/** Inserts the signature after the last `MARK`. */
export function signFile(unsigned: Buffer, credentials: Credentials): Buffer {
  const at = unsigned.lastIndexOf(MARK) + MARK.length;
  const certificate = Buffer.from(credentials.cert).toString('base64');
  const { value } = signValue(credentials, PURPOSE, signedValue(unsigned, certificate));
  return Buffer.concat([
    unsigned.subarray(0, at),
    Buffer.from(`${certificate}.${value}`),
    unsigned.subarray(at),
  ]);
}

/**
 * @param ca The cluster CA's certificate, as PEM.
 * @returns The signer, or undefined if the file has no signature, was changed, or comes from another site.
 */
export function findFileSigner(file: Buffer, ca: string): ServiceName | undefined {
  const at = file.lastIndexOf(MARK) + MARK.length;
  const [inserted, certificate = '', value = ''] =
    /^([\w+/=]+)\.([\w+/=]+)/.exec(file.subarray(at, at + 8192).toString('latin1')) ?? [];
  // Node's decoder accepts several spellings of the same bytes, and a changed byte must never pass.
  if (inserted === undefined || Buffer.from(value, 'base64').toString('base64') !== value) return undefined;
  const unsigned = Buffer.concat([file.subarray(0, at), file.subarray(at + inserted.length)]);
  const signature = { certificate: Buffer.from(certificate, 'base64').toString(), value };
  return findSigner(ca, PURPOSE, signedValue(unsigned, certificate), signature);
}
