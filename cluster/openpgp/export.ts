/** Signs an exported recording with the vault's key and encrypts it to a recipient's OpenPGP key. */
import { createMessage, encrypt, readKey, readSignature, type Key } from 'openpgp';
import { exportErrors } from './export-errors.js';
import { packet, PACKET_TAG, prepareSignature, SIGNATURE_TYPE } from './token-signature.js';

async function readRecipientKey(armoredKey: string, date: Date): Promise<Key> {
  if (armoredKey.includes('PRIVATE KEY BLOCK')) throw exportErrors.EXPORT_KEY_PRIVATE();
  const key = await readKey({ armoredKey }).catch((error: unknown) => {
    throw exportErrors.EXPORT_KEY_INVALID({}, error);
  });
  if (key.isPrivate()) throw exportErrors.EXPORT_KEY_PRIVATE();
  const fingerprint = key.getFingerprint().toUpperCase();
  await key.getEncryptionKey(undefined, date).catch((error: unknown) => {
    const problem = (error as Error).message;
    throw problem.includes('is expired')
      ? exportErrors.EXPORT_KEY_EXPIRED({ fingerprint }, error)
      : exportErrors.EXPORT_KEY_UNUSABLE({ fingerprint, problem }, error);
  });
  return key;
}

/**
 * Checks a recipient's key, so that a bad key is reported before a use of the grant is spent.
 * @returns The key's fingerprint, in lower-case hexadecimal.
 * @throws EXPORT_KEY_INVALID, EXPORT_KEY_PRIVATE, EXPORT_KEY_EXPIRED, EXPORT_KEY_UNUSABLE
 */
export async function checkRecipientKey(recipientKey: string, nowWallMs: number): Promise<string> {
  return (await readRecipientKey(recipientKey, new Date(nowWallMs))).getFingerprint();
}

export interface ExportInput {
  readonly data: Uint8Array;
  readonly filename: string;
  /** An armoured public key. */
  readonly recipientKey: string;
  /** `VaultCertificates.signing` of the vault that `signDigest` calls. */
  readonly signingCertificate: string;
  /** Returns r || s for a SHA-384 digest; see `signExport` in the vault's contract. */
  readonly signDigest: (digest: Buffer) => Promise<Uint8Array>;
  readonly nowWallMs: number;
}

/**
 * Returns a binary OpenPGP message. It uses SEIPD version 2 if the recipient's key declares support for it, and
 * otherwise version 1, which gpg needs.
 * @throws The errors of `checkRecipientKey` and of `signDigest`.
 */
export async function encryptExport(input: ExportInput): Promise<Uint8Array> {
  const { data, filename, nowWallMs } = input;
  const date = new Date(nowWallMs);
  const recipient = await readRecipientKey(input.recipientKey, date);
  const certificate = await readKey({ armoredKey: input.signingCertificate });
  const signingKey = await certificate.getSigningKey(undefined, date);
  const { digest, finish } = prepareSignature({
    type: SIGNATURE_TYPE.binary,
    issuer: signingKey.getFingerprint(),
    createdWallMs: nowWallMs,
    subpackets: [],
    data: [data],
  });
  const binarySignature = packet(PACKET_TAG.signature, finish(await input.signDigest(digest)));
  const encrypted: unknown = await encrypt({
    message: await createMessage({ binary: data, filename, date }),
    encryptionKeys: recipient,
    signature: await readSignature({ binarySignature }),
    format: 'binary',
    date,
  });
  return encrypted as Uint8Array;
}
