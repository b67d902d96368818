/**
 * Writes and reads the version 6 PKESK packet of a session key for an ECDH P-384 key in a token (RFC 9580 sections 5.1.2,
 * 5.1.5 and 11.5). The token computes only the shared secret.
 */
import { createCipheriv, createDecipheriv, createECDH, createHash, ECDH as NodeEcdh } from 'node:crypto';
import { PACKET_TAG, SHA384, uint } from './token-signature.js';

export const ECDH = 18;
/** P-384, preceded by its length. */
export const CURVE_OID = Buffer.from('052b81040022', 'hex');
const AES192 = 8;
export const KDF_PARAMETERS = Buffer.of(3, 1, SHA384, AES192);

const POINT_BYTES = 97;
const POINT_BITS = 771;
const WRAPPED_BYTES = 48;
const WRAPPING_KEY_BYTES = 24;
const SESSION_KEY_BYTES = 32;
/** Fills the session key and its checksum up to a multiple of 8 bytes (PKCS #5). */
const PADDING = Buffer.alloc(6, 6);
/** RFC 3394 section 2.2.3.1. */
const KEY_WRAP_IV = Buffer.alloc(8, 0xa6);

/** Every field has a fixed size, so everything before the ephemeral point is known. */
function expectedStart(fingerprint: Buffer): Buffer {
  const fields = Buffer.concat([
    Buffer.of(6, 1 + fingerprint.length, 4),
    fingerprint,
    Buffer.of(ECDH),
    uint(POINT_BITS, 2),
  ]);
  const bodyBytes = fields.length + POINT_BYTES + 1 + WRAPPED_BYTES;
  return Buffer.concat([Buffer.of(0xc0 | PACKET_TAG.keyPacket, bodyBytes), fields]);
}

function isOnCurve(point: Buffer): boolean {
  try {
    NodeEcdh.convertKey(point, 'secp384r1');
    return true;
  } catch {
    return false;
  }
}

/** Erases the shared secret and the key afterwards. */
function withWrappingKey<T>(secret: Buffer, fingerprint: Buffer, use: (wrappingKey: Buffer) => T): T {
  const digest = createHash('sha384')
    .update(uint(1, 4))
    .update(secret)
    .update(Buffer.concat([CURVE_OID, Buffer.of(ECDH), KDF_PARAMETERS]))
    .update('Anonymous Sender    ')
    .update(fingerprint)
    .digest();
  const result = use(digest.subarray(0, WRAPPING_KEY_BYTES));
  secret.fill(0);
  digest.fill(0);
  return result;
}

/**
 * openpgp needs many turns of the event loop for this, which limited a busy recorder to ten calls a second (measured).
 * @param fingerprint Of the encryption subkey, in hexadecimal.
 * @throws Error if `publicPoint` is not on P-384.
 */
export function createKeyPacket(
  sessionKey: Uint8Array,
  fingerprint: string,
  publicPoint: Uint8Array,
): Buffer {
  const fingerprintBytes = Buffer.from(fingerprint, 'hex');
  const ephemeral = createECDH('secp384r1');
  const point = ephemeral.generateKeys();
  const wrapped = withWrappingKey(ephemeral.computeSecret(publicPoint), fingerprintBytes, (key) => {
    const checksum = sessionKey.reduce((sum, byte) => sum + byte, 0);
    const padded = Buffer.concat([sessionKey, uint(checksum, 2), PADDING]);
    const encrypted = createCipheriv('id-aes192-wrap', key, KEY_WRAP_IV).update(padded);
    padded.fill(0);
    return encrypted;
  });
  return Buffer.concat([expectedStart(fingerprintBytes), point, Buffer.of(WRAPPED_BYTES), wrapped]);
}

function findUnwrapped(wrappingKey: Buffer, wrapped: Buffer): Buffer | undefined {
  try {
    const decipher = createDecipheriv('id-aes192-wrap', wrappingKey, KEY_WRAP_IV);
    const padded = decipher.update(wrapped);
    decipher.final();
    // The key wrap is authenticated, so the checksum and padding that follow the key add nothing.
    return padded.subarray(0, SESSION_KEY_BYTES);
  } catch {
    return undefined;
  }
}

/**
 * @param fingerprint Of the encryption subkey, in hexadecimal.
 * @param derive Returns the shared secret for an ephemeral point. It is called only with a point on the curve.
 * @returns Undefined for every kind of invalid packet.
 */
export function findSessionKey(
  packet: Buffer,
  fingerprint: string,
  derive: (point: Buffer) => Buffer,
): Buffer | undefined {
  const fingerprintBytes = Buffer.from(fingerprint, 'hex');
  const start = expectedStart(fingerprintBytes);
  const pointEnd = start.length + POINT_BYTES;
  const point = packet.subarray(start.length, pointEnd);
  const isWellFormed =
    packet.length === pointEnd + 1 + WRAPPED_BYTES &&
    packet.subarray(0, start.length).equals(start) &&
    packet[pointEnd] === WRAPPED_BYTES &&
    isOnCurve(point);
  if (!isWellFormed) return undefined;
  return withWrappingKey(derive(point), fingerprintBytes, (key) =>
    findUnwrapped(key, packet.subarray(pointEnd + 1)),
  );
}
