/**
 * SM2 signatures and encryption (GB/T 32918.2 and 32918.4) in the DER encodings of GB/T 35276, which OpenSSL also uses.
 * Node.js has SM3 but no usable SM2, so the curve arithmetic comes from @noble/curves. A public key is its SPKI in base64.
 */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { DER } from '@noble/curves/abstract/der.js';
import {
  weierstrass,
  type WeierstrassPoint,
  type WeierstrassPointCons,
} from '@noble/curves/abstract/weierstrass.js';
import { deriveSm3 } from './sm4.js';

type Point = WeierstrassPoint<bigint>;

/** GB/T 32918.5. */
const CURVE = {
  p: 0xfffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffffn,
  a: 0xfffffffeffffffffffffffffffffffffffffffff00000000fffffffffffffffcn,
  b: 0x28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93n,
  n: 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n,
  h: 1n,
  Gx: 0x32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7n,
  Gy: 0xbc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0n,
};
const SPKI_PREFIX = Buffer.from('3059301306072a8648ce3d020106082a811ccf5501822d034200', 'hex');
/** The default signer ID of GB/T 35276, preceded by its length in bits. */
const SIGNER_ID = Buffer.concat([Buffer.of(0, 128), Buffer.from('1234567812345678')]);
const HASH_BYTES = 32;
/** Enough that the reduction modulo the order leaves no usable bias. */
const RANDOM_BYTES = 48;
const TAG = { integer: 0x02, octets: 0x04, sequence: 0x30 };

let curve: WeierstrassPointCons<bigint> | undefined;

/** Built on first use, so that a site with the international profile does not pay for it. */
function getCurve(): WeierstrassPointCons<bigint> {
  return (curve ??= weierstrass(CURVE));
}

const toNumber = (bytes: Buffer): bigint => BigInt(`0x${bytes.toString('hex')}`);
const toBytes = (value: bigint): Buffer => Buffer.from(value.toString(16).padStart(64, '0'), 'hex');
const sm3 = (...parts: readonly Uint8Array[]): Buffer =>
  createHash('sm3').update(Buffer.concat(parts)).digest();
/** A private key must be from 1 to n - 2. */
const toScalar = (bytes: Buffer): bigint => (toNumber(bytes) % (CURVE.n - 2n)) + 1n;

function parsePoint(publicKey: string): Point {
  const spki = Buffer.from(publicKey, 'base64');
  if (!spki.subarray(0, SPKI_PREFIX.length).equals(SPKI_PREFIX)) throw new RangeError('not an SM2 key');
  return getCurve().fromBytes(spki.subarray(SPKI_PREFIX.length));
}

/** Derives a private key from a secret of at least 256 bits. */
export function deriveSm2Key(secret: Uint8Array): bigint {
  return toScalar(deriveSm3(secret, 'SM2 key'));
}

export function sm2PublicKeyOf(privateKey: bigint): string {
  return Buffer.concat([SPKI_PREFIX, getCurve().BASE.multiply(privateKey).toBytes(false)]).toString('base64');
}

/** @throws Error unless the key is a point on the curve. */
export function checkSm2PublicKey(publicKey: string): void {
  parsePoint(publicKey);
}

function digestOf(signer: Point, message: Buffer): bigint {
  const { x, y } = signer.toAffine();
  const identity = sm3(SIGNER_ID, ...[CURVE.a, CURVE.b, CURVE.Gx, CURVE.Gy, x, y].map(toBytes));
  return toNumber(sm3(identity, message));
}

export function signSm2(privateKey: bigint, message: Buffer): Buffer {
  const { BASE, Fn } = getCurve();
  const digest = digestOf(BASE.multiply(privateKey), message);
  for (;;) {
    const nonce = toScalar(randomBytes(RANDOM_BYTES));
    const r = Fn.create(digest + BASE.multiply(nonce).toAffine().x);
    // The time of an inversion depends on its input, so the private key is blinded.
    const blind = toScalar(randomBytes(RANDOM_BYTES));
    const s = Fn.div(Fn.create(blind * (nonce - r * privateKey)), Fn.create(blind * (1n + privateKey)));
    if (r !== 0n && r + nonce !== CURVE.n && s !== 0n) return Buffer.from(DER.hexFromSig({ r, s }), 'hex');
  }
}

/** Never throws. */
export function isSm2Signature(publicKey: string, message: Buffer, signature: Buffer): boolean {
  try {
    const { BASE, Fn } = getCurve();
    const signer = parsePoint(publicKey);
    const { r, s } = DER.toSig(signature);
    if (![r, s, Fn.create(r + s)].every((value) => Fn.isValidNot0(value))) return false;
    const point = BASE.multiplyUnsafe(s).add(signer.multiplyUnsafe(Fn.create(r + s)));
    return !point.is0() && Fn.create(digestOf(signer, message) + point.toAffine().x) === r;
  } catch {
    return false;
  }
}

/** XORs data with the output of the key derivation function. */
function mask(shared: Point, data: Uint8Array): Buffer {
  const { x, y } = shared.toAffine();
  const blocks = Array.from({ length: Math.ceil(data.length / HASH_BYTES) }, (_, index) =>
    sm3(toBytes(x), toBytes(y), toBytes(BigInt(index + 1)).subarray(-4)),
  );
  const stream = Buffer.concat(blocks);
  return Buffer.from(data.map((byte, index) => byte ^ stream.readUInt8(index)));
}

function checksumOf(shared: Point, message: Buffer): Buffer {
  const { x, y } = shared.toAffine();
  return sm3(toBytes(x), message, toBytes(y));
}

/** @param message At least 32 bytes. The standard's retry for a key stream of zeros then never applies. */
export function encryptSm2(publicKey: string, message: Buffer): Buffer {
  const nonce = toScalar(randomBytes(RANDOM_BYTES));
  const { x, y } = getCurve().BASE.multiply(nonce).toAffine();
  const shared = parsePoint(publicKey).multiply(nonce);
  const fields = [
    ...[x, y].map((value) => DER._tlv.encode(TAG.integer, DER._int.encode(value))),
    ...[checksumOf(shared, message), mask(shared, message)].map((bytes) =>
      DER._tlv.encode(TAG.octets, bytes.toString('hex')),
    ),
  ];
  return Buffer.from(DER._tlv.encode(TAG.sequence, fields.join('')), 'hex');
}

/** Returns undefined for every kind of invalid ciphertext. */
export function findSm2Plaintext(privateKey: bigint, ciphertext: Buffer): Buffer | undefined {
  try {
    let rest = DER._tlv.decode(TAG.sequence, ciphertext).v;
    const next = (tag: number): Uint8Array => {
      const { v: value, l: following } = DER._tlv.decode(tag, rest);
      rest = following;
      return value;
    };
    const [x, y] = [DER._int.decode(next(TAG.integer)), DER._int.decode(next(TAG.integer))];
    const ephemeral = getCurve().fromAffine({ x, y });
    ephemeral.assertValidity();
    const shared = ephemeral.multiply(privateKey);
    const checksum = next(TAG.octets);
    const message = mask(shared, next(TAG.octets));
    return timingSafeEqual(checksum, checksumOf(shared, message)) ? message : undefined;
  } catch {
    return undefined;
  }
}
