/**
 * Version 4 OpenPGP signatures (RFC 9580 section 5.2.3) by an ECDSA P-384 key that is in a token. openpgp.js cannot use
 * an external signer, so these packets are written here.
 */
import { createHash, type Hash } from 'node:crypto';

export const ECDSA = 19;
export const SHA384 = 9;
const SCALAR_BYTES = 48;

export const SIGNATURE_TYPE = {
  binary: 0x00,
  positiveCertification: 0x13,
  subkeyBinding: 0x18,
  primaryKeyBinding: 0x19,
} as const;

export const SUBPACKET = {
  creationTime: 2,
  keyExpiry: 9,
  preferredCiphers: 11,
  issuerKeyId: 16,
  preferredHashes: 21,
  preferredCompression: 22,
  keyFlags: 27,
  features: 30,
  embeddedSignature: 32,
  issuerFingerprint: 33,
  preferredAeadSuites: 39,
} as const;

export const PACKET_TAG = {
  keyPacket: 1,
  signature: 2,
  publicKey: 6,
  literal: 11,
  userId: 13,
  publicSubkey: 14,
  seipd: 18,
} as const;

/** Encodes an unsigned big-endian integer. */
export function uint(value: number, bytes: number): Buffer {
  const encoded = Buffer.alloc(bytes);
  encoded.writeUIntBE(value, 0, bytes);
  return encoded;
}

/** Encodes a multiprecision integer (RFC 9580 section 3.2) that is not zero. */
export function mpi(value: Uint8Array): Buffer {
  const digits = value.subarray(value.findIndex((byte) => byte !== 0));
  const bits = (digits.length - 1) * 8 + (32 - Math.clz32(digits[0] ?? 0));
  return Buffer.concat([uint(bits, 2), digits]);
}

/** Encodes a length (RFC 9580 section 4.2.1). */
function encodeLength(length: number): Buffer {
  if (length >= 8384) return Buffer.concat([uint(255, 1), uint(length, 4)]);
  return length < 192 ? uint(length, 1) : uint(length - 192 + 0xc000, 2);
}

export function packet(tag: number, body: Uint8Array): Buffer {
  return Buffer.concat([uint(0xc0 | tag, 1), encodeLength(body.length), body]);
}

export function subpacket(type: number, body: Uint8Array): Buffer {
  return Buffer.concat([encodeLength(body.length + 1), uint(type, 1), body]);
}

export interface SignatureInput {
  readonly type: number;
  /** The fingerprint of the signing key, in hexadecimal. */
  readonly issuer: string;
  readonly createdWallMs: number;
  readonly subpackets: readonly Buffer[];
  /** A SHA-384 hash of streamed data that precedes `data`. */
  readonly hash?: Hash;
  /** The signed data, in the form that RFC 9580 section 5.2.4 gives for the type. */
  readonly data: readonly Uint8Array[];
}

export interface PreparedSignature {
  /** The SHA-384 digest that the token signs. */
  readonly digest: Buffer;
  /** Returns the body of the signature packet, given the token's r || s. */
  readonly finish: (signature: Uint8Array) => Buffer;
}

export function prepareSignature(input: SignatureInput): PreparedSignature {
  const issuer = Buffer.from(input.issuer, 'hex');
  const subpackets = Buffer.concat([
    subpacket(SUBPACKET.creationTime, uint(Math.floor(input.createdWallMs / 1000), 4)),
    subpacket(SUBPACKET.issuerFingerprint, Buffer.concat([uint(4, 1), issuer])),
    subpacket(SUBPACKET.issuerKeyId, issuer.subarray(-8)),
    ...input.subpackets,
  ]);
  const hashed = Buffer.concat([
    Buffer.of(4, input.type, ECDSA, SHA384),
    uint(subpackets.length, 2),
    subpackets,
  ]);
  const hash = input.hash ?? createHash('sha384');
  for (const part of [...input.data, hashed, Buffer.of(4, 0xff), uint(hashed.length, 4)]) hash.update(part);
  const digest = hash.digest();
  const noUnhashedSubpackets = uint(0, 2);
  return {
    digest,
    finish: (signature) =>
      Buffer.concat([
        hashed,
        noUnhashedSubpackets,
        digest.subarray(0, 2),
        mpi(signature.subarray(0, SCALAR_BYTES)),
        mpi(signature.subarray(SCALAR_BYTES)),
      ]),
  };
}
