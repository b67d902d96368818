/** Builds version 4 OpenPGP certificates (RFC 9580 section 10.1) for P-384 keys whose private halves are in a token. */
import { createHash } from 'node:crypto';
import { armor, enums, readKey } from 'openpgp';
import { CURVE_OID, ECDH, KDF_PARAMETERS } from './key-packet.js';
import { ANY_DATE, type Recipient } from './segment.js';
import {
  ECDSA,
  mpi,
  packet,
  PACKET_TAG,
  prepareSignature,
  SHA384,
  SIGNATURE_TYPE,
  subpacket,
  SUBPACKET,
  uint,
  type SignatureInput,
} from './token-signature.js';

const KEY_FLAGS = { certify: 0x01, sign: 0x02, encrypt: 0x0c } as const;
const AES256 = 9;
const GCM = 3;
const OCB = 2;
const SEIPD_V1_AND_V2 = 0x09;
const UNCOMPRESSED = 0;

export interface PublicKey {
  /** The body of the key's packet. */
  readonly body: Buffer;
  /** In lower-case hexadecimal. */
  readonly fingerprint: string;
  readonly createdWallMs: number;
}

export interface SigningKey extends PublicKey {
  /** Returns r || s. */
  readonly sign: (digest: Buffer) => Uint8Array;
}

function hashedForm(body: Buffer): Buffer {
  return Buffer.concat([Buffer.of(0x99), uint(body.length, 2), body]);
}

/**
 * @param point An uncompressed P-384 point.
 * @param createdWallMs Whole seconds.
 */
export function describePublicKey(usage: 'sign' | 'derive', point: Buffer, createdWallMs: number): PublicKey {
  const body = Buffer.concat([
    Buffer.of(4),
    uint(createdWallMs / 1000, 4),
    Buffer.of(usage === 'sign' ? ECDSA : ECDH),
    CURVE_OID,
    mpi(point),
    ...(usage === 'sign' ? [] : [KDF_PARAMETERS]),
  ]);
  return { body, fingerprint: createHash('sha1').update(hashedForm(body)).digest('hex'), createdWallMs };
}

function signWith(key: SigningKey, input: Omit<SignatureInput, 'issuer'>): Buffer {
  const { digest, finish } = prepareSignature({ ...input, issuer: key.fingerprint });
  return finish(key.sign(digest));
}

/**
 * Returns the packets with which a certificate starts: the primary key, the user ID and its self-signature.
 * @param canSign Whether the primary key also signs documents.
 */
export function primaryPackets(key: SigningKey, userId: string, canSign: boolean): Buffer {
  const name = Buffer.from(userId);
  const signature = signWith(key, {
    type: SIGNATURE_TYPE.positiveCertification,
    createdWallMs: key.createdWallMs,
    subpackets: [
      subpacket(SUBPACKET.keyFlags, Buffer.of(KEY_FLAGS.certify | (canSign ? KEY_FLAGS.sign : 0))),
      subpacket(SUBPACKET.preferredCiphers, Buffer.of(AES256)),
      subpacket(SUBPACKET.preferredHashes, Buffer.of(SHA384)),
      subpacket(SUBPACKET.preferredCompression, Buffer.of(UNCOMPRESSED)),
      // Without this list, openpgp.js falls back to AES-128 with OCB, which it computes in JavaScript.
      subpacket(SUBPACKET.preferredAeadSuites, Buffer.of(AES256, GCM, AES256, OCB)),
      subpacket(SUBPACKET.features, Buffer.of(SEIPD_V1_AND_V2)),
    ],
    data: [hashedForm(key.body), Buffer.of(0xb4), uint(name.length, 4), name],
  });
  return Buffer.concat([
    packet(PACKET_TAG.publicKey, key.body),
    packet(PACKET_TAG.userId, name),
    packet(PACKET_TAG.signature, signature),
  ]);
}

function subkeyPackets(primary: SigningKey, subkey: PublicKey, subpackets: readonly Buffer[]): Buffer {
  const binding = signWith(primary, {
    type: SIGNATURE_TYPE.subkeyBinding,
    createdWallMs: Math.max(primary.createdWallMs, subkey.createdWallMs),
    subpackets,
    data: [hashedForm(primary.body), hashedForm(subkey.body)],
  });
  return Buffer.concat([packet(PACKET_TAG.publicSubkey, subkey.body), packet(PACKET_TAG.signature, binding)]);
}

/** Returns an encryption subkey and its binding signature. */
export function encryptionSubkeyPackets(
  primary: SigningKey,
  subkey: PublicKey,
  expiresWallMs: number,
): Buffer {
  return subkeyPackets(primary, subkey, [
    subpacket(SUBPACKET.keyFlags, Buffer.of(KEY_FLAGS.encrypt)),
    subpacket(SUBPACKET.keyExpiry, uint((expiresWallMs - subkey.createdWallMs) / 1000, 4)),
  ]);
}

/** Returns a signing subkey and its binding signature, which embeds the subkey's signature over the primary key. */
export function signingSubkeyPackets(primary: SigningKey, subkey: SigningKey): Buffer {
  const backSignature = signWith(subkey, {
    type: SIGNATURE_TYPE.primaryKeyBinding,
    createdWallMs: subkey.createdWallMs,
    subpackets: [],
    data: [hashedForm(primary.body), hashedForm(subkey.body)],
  });
  return subkeyPackets(primary, subkey, [
    subpacket(SUBPACKET.keyFlags, Buffer.of(KEY_FLAGS.sign)),
    subpacket(SUBPACKET.embeddedSignature, backSignature),
  ]);
}

/** Includes the optional checksum, without which gpg 2.2 misreads some armoured data. */
function armour(type: enums.armor, packets: Buffer): string {
  return armor(type, packets, undefined, undefined, undefined, true);
}

export function armourCertificate(packets: readonly Buffer[]): string {
  return armour(enums.armor.publicKey, Buffer.concat(packets));
}

/** Returns an armoured, detached signature over the UTF-8 bytes of a text. */
export function signDetached(key: SigningKey, text: string, createdWallMs: number): string {
  const data = [Buffer.from(text)];
  const signature = signWith(key, { type: SIGNATURE_TYPE.binary, createdWallMs, subpackets: [], data });
  return armour(enums.armor.signature, packet(PACKET_TAG.signature, signature));
}

/** Returns the fingerprint of a certificate's primary key. */
export async function readFingerprint(armoredKey: string): Promise<string> {
  return (await readKey({ armoredKey })).getFingerprint();
}

/**
 * Selects a subkey by fingerprint, even an expired one.
 * @throws Error if it is not correctly bound to the certificate as an encryption key.
 */
export async function findRecipient(
  vaultId: string,
  armoredKey: string,
  fingerprint: string,
): Promise<Recipient | undefined> {
  const certificate = await readKey({ armoredKey });
  const subkey = certificate.subkeys.find((candidate) => candidate.getFingerprint() === fingerprint);
  if (subkey === undefined) return undefined;
  const verified = await certificate.getEncryptionKey(subkey.getKeyID(), ANY_DATE);
  return verified === subkey ? { vaultId, subkey, expiresWallMs: Infinity } : undefined;
}
