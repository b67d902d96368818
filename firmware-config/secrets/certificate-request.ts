/** A certificate signing request (RFC 2986). It uses RSA, which old phones and Windows' default template need. */
import { generateKeyPair, sign } from 'node:crypto';
import { promisify } from 'node:util';
import { certificatePem, commonName, der, SEQUENCE, subjectAltName } from './der.js';

const RSA_SHA256 = Buffer.from('300d06092a864886f70d01010b0500', 'hex');
const EXTENSION_REQUEST = Buffer.from('06092a864886f70d01090e', 'hex');
const COMMON_NAME_LENGTH_MAX = 64;

/** Both are PEM. */
export type CertificateRequest = Readonly<Record<'key' | 'request', string>>;

export async function createCertificateRequest(
  names: readonly string[],
  addresses: readonly string[],
): Promise<CertificateRequest> {
  const { publicKey, privateKey } = await promisify(generateKeyPair)('rsa', { modulusLength: 2048 });
  const extensions = der(SEQUENCE, subjectAltName(names, addresses));
  const signed = der(
    SEQUENCE,
    der(0x02, Buffer.from([0])),
    commonName([...names, ...addresses].find(({ length }) => length <= COMMON_NAME_LENGTH_MAX) ?? 'Wardline'),
    publicKey.export({ format: 'der', type: 'spki' }),
    der(0xa0, der(SEQUENCE, EXTENSION_REQUEST, der(0x31, extensions))),
  );
  const signature = der(0x03, Buffer.from([0]), sign('sha256', signed, privateKey));
  return {
    key: privateKey.export({ format: 'pem', type: 'pkcs8' }),
    request: certificatePem(der(SEQUENCE, signed, RSA_SHA256, signature), 'CERTIFICATE REQUEST'),
  };
}
