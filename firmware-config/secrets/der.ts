/** Distinguished encoding (X.690), as far as certificates need it. Pure. */

/** Tag, length, value; up to 65 535 bytes. */
export function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const value = Buffer.concat(parts);
  const { length } = value;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), value]);
}

export const SEQUENCE = 0x30;

/** From before any clock that stands still to the end of time, as RFC 5280 4.1.2.5 writes it. */
export const FOR_EVER = der(
  SEQUENCE,
  der(0x17, Buffer.from('700101000000Z')),
  der(0x18, Buffer.from('99991231235959Z')),
);

/** A name that is a common name alone. */
export function commonName(name: string): Buffer {
  const attribute = der(SEQUENCE, Buffer.from('0603550403', 'hex'), der(0x0c, Buffer.from(name)));
  return der(SEQUENCE, der(0x31, attribute));
}

export function certificatePem(bytes: Buffer): string {
  const lines = bytes.toString('base64').match(/.{1,64}/g) ?? [];
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n');
}
