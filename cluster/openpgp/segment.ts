/**
 * Encrypts recordings to the vaults' public keys. A key packet followed by a segment is a standard OpenPGP message
 * (RFC 9580). open-segment.ts reads segments.
 */
import { randomBytes } from 'node:crypto';
import { createMessage, encrypt, encryptSessionKey, readKey, type PublicKey, type Subkey } from 'openpgp';
import type { KeyPacket } from '../contracts/recorder.js';
import { wrapKeyPacket } from '../sm/recording-envelope.js';
import {
  checkSegmentData,
  formatSegmentHeader,
  parseSegmentHeader,
  type SegmentHeader,
} from './open-segment.js';

/** Without `aeadAlgorithm`, openpgp writes version 3 key packets and version 1 SEIPD. */
const CIPHER = { algorithm: 'aes256', aeadAlgorithm: 'gcm' } as const;
const SESSION_KEY_BYTES = 32;
/** openpgp skips its checks of creation and expiry times for a null date, which its types omit. */
const ANY_DATE = null as unknown as Date;

/** The subkey of one vault to which session keys are encrypted. */
export interface Recipient {
  readonly vaultId: string;
  readonly certificate: PublicKey;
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
  return { vaultId, certificate, subkey, expiresWallMs: Number(expires ?? Infinity) };
}

/** Encrypts an existing session key to a recipient. Costs about 7 ms of CPU for P-384. */
export async function wrapSessionKey(sessionKey: Uint8Array, recipient: Recipient): Promise<KeyPacket> {
  const packet = await encryptSessionKey({
    ...CIPHER,
    data: sessionKey,
    encryptionKeys: recipient.certificate,
    encryptionKeyIDs: recipient.subkey.getKeyID(),
    date: ANY_DATE,
    format: 'binary',
  });
  const { sm2Key } = recipient;
  const stored = sm2Key === undefined ? Buffer.from(packet) : wrapKeyPacket(sm2Key, sessionKey, packet);
  return {
    vaultId: recipient.vaultId,
    fingerprint: recipient.subkey.getFingerprint(),
    packet: stored.toString('base64'),
  };
}

export async function createSessionKey(recipients: readonly Recipient[]): Promise<SessionKey> {
  const sessionKey = randomBytes(SESSION_KEY_BYTES);
  const keyPackets = await Promise.all(recipients.map((recipient) => wrapSessionKey(sessionKey, recipient)));
  return { sessionKey, keyPackets };
}

/**
 * Returns one SEIPD packet.
 * @param data A line of a transcript, or 8 kHz A-law: `header.samples` bytes of the caller, then as many of the callee.
 * @throws RangeError if the header could not be read back, or does not match the audio.
 */
export async function sealSegment(
  sessionKey: Uint8Array,
  header: SegmentHeader,
  data: Uint8Array,
): Promise<Buffer> {
  const filename = formatSegmentHeader(header);
  checkSegmentData(parseSegmentHeader(filename), data);
  const message = await createMessage({ binary: data, filename, date: new Date(header.startWallMs) });
  const sealed = (await encrypt({
    message,
    sessionKey: { ...CIPHER, data: sessionKey },
    format: 'binary',
  })) as Uint8Array;
  return Buffer.from(sealed.buffer, sealed.byteOffset, sealed.length);
}
