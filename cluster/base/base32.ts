/** Base32, for codes that people type. Pure. */

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Encodes base32 without padding (RFC 4648 section 6). */
export function encodeBase32(bytes: Uint8Array): string {
  const bits = [...bytes].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  return (bits.match(/.{1,5}/g) ?? [])
    .map((chunk) => BASE32.charAt(Number.parseInt(chunk.padEnd(5, '0'), 2)))
    .join('');
}

/** Formats the first 100 bits of a secret in groups of four characters. */
export function formatCode(secret: Uint8Array): string {
  return encodeBase32(secret)
    .slice(0, 20)
    .replaceAll(/(.{4})(?=.)/g, '$1-');
}

/** Removes what a person may type differently: letter case, hyphens and spaces. */
export function normaliseCode(code: string): string {
  return code.toUpperCase().replaceAll(/[^A-Z2-7]/g, '');
}
