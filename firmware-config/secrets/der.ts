/** DER encoding (X.690), as far as certificates need it. Pure. */

/** Encodes a tag, length and value. The value may have up to 65 535 bytes. */
export function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const value = Buffer.concat(parts);
  const { length } = value;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), value]);
}

export const SEQUENCE = 0x30;

/** A validity period from 1970, which covers an unset clock, to the "no expiry" date of RFC 5280 4.1.2.5. */
export const NO_EXPIRY = der(
  SEQUENCE,
  der(0x17, Buffer.from('700101000000Z')),
  der(0x18, Buffer.from('99991231235959Z')),
);

/** Encodes a distinguished name that consists only of a common name. */
export function commonName(name: string): Buffer {
  const attribute = der(SEQUENCE, Buffer.from('0603550403', 'hex'), der(0x0c, Buffer.from(name)));
  return der(SEQUENCE, der(0x31, attribute));
}

const SUBJECT_ALT_NAME = Buffer.from('0603551d11', 'hex');

export function subjectAltName(names: readonly string[], addresses: readonly string[]): Buffer {
  const all = [
    ...names.map((name) => der(0x82, Buffer.from(name))),
    ...addresses.map((address) => der(0x87, Buffer.from(address.split('.').map(Number)))),
  ];
  return der(SEQUENCE, SUBJECT_ALT_NAME, der(0x04, der(SEQUENCE, ...all)));
}

export function certificatePem(bytes: Buffer, label = 'CERTIFICATE'): string {
  const lines = bytes.toString('base64').match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
}
