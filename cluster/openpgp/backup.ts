/** Encrypts backups and recovery kits. The formats are those that GnuPG 2.2 reads: version 4 keys and SEIPD version 1. */
import {
  createMessage,
  decrypt,
  encrypt,
  enums,
  generateKey,
  readMessage,
  readPrivateKey,
  type Message,
} from 'openpgp';
import { streamOf } from './export.js';

export interface BackupKey {
  /** The ID of the encryption subkey, as gpg prints it. */
  readonly keyId: string;
  /** The private key, armoured and without a passphrase. */
  readonly armored: string;
}

type Chunks = AsyncIterable<Uint8Array>;

/** Keys and signatures have a fixed date, so that a wrong clock cannot make a backup unreadable. */
const date = new Date('2020-01-01T00:00:00Z');
/** Limits what a forged file can make this process allocate. */
const LIMITS = { maxArgon2MemoryExponent: 16, maxDecompressedMessageSize: 16 * 1024 * 1024 };

/** @throws Error if the text is not a private key. */
export async function readBackupKey(armored: string): Promise<BackupKey> {
  const key = await (await readPrivateKey({ armoredKey: armored })).getEncryptionKey(undefined, date);
  return { keyId: key.getKeyID().toHex().toUpperCase(), armored };
}

export async function createBackupKey(siteId: string): Promise<BackupKey> {
  const userIDs = { name: `Wardline backup key of ${siteId}` };
  const { privateKey } = await generateKey({ type: 'ecc', curve: 'curve25519Legacy', userIDs, date });
  return readBackupKey(privateKey);
}

/** Signs the content with the key, and encrypts it to the same key. */
export async function* encryptBackup(content: Chunks, { armored }: BackupKey): AsyncGenerator<Uint8Array> {
  const key = await readPrivateKey({ armoredKey: armored });
  const encrypted: unknown = await encrypt({
    message: await createMessage({ binary: streamOf(content[Symbol.asyncIterator]()), date }),
    encryptionKeys: key.toPublic(),
    signingKeys: key,
    format: 'binary',
    date,
  });
  yield* encrypted as Chunks;
}

/**
 * Yields the content, which must not be used until the generator has ended without an error.
 * @param getKey Returns the key with this ID, or throws.
 * @throws Error if the file is damaged, or not signed with the key.
 */
export async function* decryptBackup(
  file: Chunks,
  getKey: (keyId: string) => BackupKey,
): AsyncGenerator<Uint8Array> {
  const config = { ...LIMITS, allowUnauthenticatedStream: true };
  const message: Message<ReadableStream<Uint8Array>> = await readMessage({
    binaryMessage: streamOf(file[Symbol.asyncIterator]()),
    config,
  });
  const [keyId] = message.getEncryptionKeyIDs();
  if (keyId === undefined) throw new Error('it is not encrypted to a key');
  const key = await readPrivateKey({ armoredKey: getKey(keyId.toHex().toUpperCase()).armored });
  const decrypted = await decrypt({
    message,
    decryptionKeys: key,
    verificationKeys: key.toPublic(),
    format: 'binary',
    date,
    config,
  });
  const [signature] = decrypted.signatures;
  if (signature === undefined) throw new Error('it is not signed');
  yield* decrypted.data as Chunks;
  await signature.verified;
}

/** Returns an armoured message. The passphrase is stretched as far as OpenPGP's iterated hash allows. */
export async function encryptWithPassphrase(text: string, passphrase: string): Promise<string> {
  const armored: unknown = await encrypt({
    message: await createMessage({ binary: Buffer.from(text), date }),
    passwords: passphrase,
    config: { s2kType: enums.s2k.iterated, s2kIterationCountByte: 255 },
  });
  return armored as string;
}

/**
 * @returns Undefined if the passphrase is wrong or the content was changed, which OpenPGP cannot tell apart.
 * @throws Error if the text is not an OpenPGP message.
 */
export async function findDecrypted(armored: string, passphrase: string): Promise<string | undefined> {
  const message = await readMessage({ armoredMessage: armored, config: LIMITS });
  // Each key packet costs one stretching of the passphrase.
  if (message.packets.filterByTag(enums.packet.symEncryptedSessionKey).length !== 1)
    throw new Error('it is not encrypted with one passphrase');
  return decrypt({ message, passwords: passphrase, format: 'binary', config: LIMITS }).then(
    ({ data }) => Buffer.from(data as Uint8Array).toString(),
    () => undefined,
  );
}
