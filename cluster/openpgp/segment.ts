/**
 * Encrypts recordings to the vaults' public keys. A key packet followed by a segment is a standard OpenPGP message
 * (RFC 9580). open-segment.ts reads segments.
 */
import { createCipheriv, hkdfSync, randomBytes } from 'node:crypto';
// oxlint-disable-next-line no-restricted-imports -- It yields to the event loop, and waits for no time.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { readKey, type Subkey } from 'openpgp';
import type { KeyPacket } from '../contracts/recorder.js';
import { wrapKeyPacket } from '../sm/recording-envelope.js';
import { createKeyPacket } from './key-packet.js';
import {
  checkSegmentData,
  CIPHER_OCTETS,
  formatSegmentHeader,
  KEY_BYTES,
  LITERAL_DATE_BYTES,
  parseSegmentHeader,
  SEGMENT_KEY_BYTES,
  SEIPD_TAG,
  uint64,
  type SegmentHeader,
} from './open-segment.js';
import { packet as encodePacket, PACKET_TAG, uint } from './token-signature.js';

const SESSION_KEY_BYTES = 32;
const SALT_BYTES = 32;
const CHUNK_SIZE_OCTET = 12;
const CHUNK_BYTES = 2 ** (CHUNK_SIZE_OCTET + 6);
/** Both the HKDF info and the associated data of each chunk. */
const SEIPD_INFO = Buffer.of(SEIPD_TAG, ...CIPHER_OCTETS, CHUNK_SIZE_OCTET);
const BINARY_FORMAT = Buffer.from('b');
/** openpgp skips its checks of creation and expiry times for a null date, which its types omit. */
export const ANY_DATE = null as unknown as Date;

/** The subkey of one vault to which session keys are encrypted. */
export interface Recipient {
  readonly vaultId: string;
  /** Its binding signature has been verified. */
  readonly subkey: Subkey;
  /** Infinity if the subkey never expires. */
  readonly expiresWallMs: number;
  /** The subkey's SM2 public key. If present, the key packet gets an SM2 envelope. */
  readonly sm2Key?: string | undefined;
}

export interface SessionKey {
  readonly sessionKey: Buffer;
  /** One for each recipient. */
  readonly keyPackets: readonly KeyPacket[];
  /** True if the part's segments get an SM4 envelope. */
  readonly isSm?: boolean;
}

/**
 * Selects the newest valid encryption subkey of a certificate. If none is valid now, it selects the newest one
 * regardless, because a missed rotation must not stop recording.
 * @throws Error if the certificate is malformed or has no correctly bound encryption subkey.
 */
export async function readRecipient(
  vaultId: string,
  armoredKey: string,
  nowWallMs: number,
): Promise<Recipient> {
  const certificate = (await readKey({ armoredKey })).toPublic();
  const subkey = (await certificate
    .getEncryptionKey(undefined, new Date(nowWallMs))
    .catch(() => certificate.getEncryptionKey(undefined, ANY_DATE))) as Subkey;
  const expires = await subkey.getExpirationTime(ANY_DATE);
  return { vaultId, subkey, expiresWallMs: Number(expires ?? Infinity) };
}

/** Encrypts an existing session key to a recipient. It costs about 3 ms of CPU, so it first lets waiting I/O run. */
export async function wrapSessionKey(sessionKey: Uint8Array, recipient: Recipient): Promise<KeyPacket> {
  await nextTurn();
  const { subkey, sm2Key } = recipient;
  const { Q: publicPoint } = subkey.keyPacket.publicParams as { readonly Q: Uint8Array };
  const packet = createKeyPacket(sessionKey, subkey.getFingerprint(), publicPoint);
  const stored = sm2Key === undefined ? packet : wrapKeyPacket(sm2Key, sessionKey, packet);
  return {
    vaultId: recipient.vaultId,
    fingerprint: subkey.getFingerprint(),
    packet: stored.toString('base64'),
  };
}

export async function createSessionKey(recipients: readonly Recipient[]): Promise<SessionKey> {
  const sessionKey = randomBytes(SESSION_KEY_BYTES);
  const keyPackets = await Promise.all(recipients.map((recipient) => wrapSessionKey(sessionKey, recipient)));
  return { sessionKey, keyPackets };
}

/** Returns the ciphertext and its authentication tag. */
function encryptChunk(
  segmentKey: Buffer,
  index: number,
  associated: Buffer,
  chunk: Buffer,
): readonly Buffer[] {
  const nonce = Buffer.concat([segmentKey.subarray(KEY_BYTES), uint64(index)]);
  const cipher = createCipheriv('aes-256-gcm', segmentKey.subarray(0, KEY_BYTES), nonce).setAAD(associated);
  return [cipher.update(chunk), cipher.final(), cipher.getAuthTag()];
}

/**
 * Returns one SEIPD packet (RFC 9580 section 5.13.2) with one literal data packet (section 5.9). openpgp's streams take
 * several times the CPU for this, and several turns of the event loop.
 * @param data As in `OpenedSegment`.
 * @throws RangeError if the header could not be read back, or does not match the audio.
 */
export function encryptSegment(sessionKey: Uint8Array, header: SegmentHeader, data: Uint8Array): Buffer {
  const filename = formatSegmentHeader(header);
  checkSegmentData(parseSegmentHeader(filename), data);
  const name = Buffer.from(filename);
  const date = uint(Math.floor(header.startWallMs / 1000) >>> 0, LITERAL_DATE_BYTES);
  const literal = encodePacket(
    PACKET_TAG.literal,
    Buffer.concat([BINARY_FORMAT, uint(name.length, 1), name, date, data]),
  );
  const salt = randomBytes(SALT_BYTES);
  const segmentKey = Buffer.from(hkdfSync('sha256', sessionKey, salt, SEIPD_INFO, SEGMENT_KEY_BYTES));
  const chunks = Array.from({ length: Math.ceil(literal.length / CHUNK_BYTES) }, (_, index) =>
    encryptChunk(
      segmentKey,
      index,
      SEIPD_INFO,
      literal.subarray(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES),
    ),
  );
  const summary = Buffer.concat([SEIPD_INFO, uint64(literal.length)]);
  chunks.push(encryptChunk(segmentKey, chunks.length, summary, Buffer.of()));
  segmentKey.fill(0);
  return encodePacket(PACKET_TAG.seipd, Buffer.concat([SEIPD_INFO.subarray(1), salt, ...chunks.flat()]));
}
