/** Signs an exported recording with the vault's key and encrypts it to a recipient's OpenPGP key. */
import { createHash } from 'node:crypto';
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
  /** Called twice, to sign and then to encrypt, so that the content is never in memory as a whole. */
  readonly read: () => AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  readonly filename: string;
  /** An armoured public key. */
  readonly recipientKey: string;
  /** `VaultCertificates.signing` of the vault that `signDigest` calls. */
  readonly signingCertificate: string;
  /** Returns r || s for a SHA-384 digest; see `signExport` in the vault's contract. */
  readonly signDigest: (digest: Buffer) => Promise<Uint8Array>;
  readonly nowWallMs: number;
}

async function* readAgain(read: ExportInput['read'], sha384: Buffer): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha384');
  for await (const chunk of read()) {
    hash.update(chunk);
    yield chunk;
  }
  if (!hash.digest().equals(sha384)) throw new Error('the export changed after it was signed');
}

export function streamOf(chunks: AsyncIterator<Uint8Array>): ReadableStream<Uint8Array> {
  return new ReadableStream({
    pull: async (controller) => {
      const next = await chunks.next();
      if (next.done === true) controller.close();
      else controller.enqueue(next.value);
    },
  });
}

/**
 * Streams a binary OpenPGP message. It uses SEIPD version 2 if the recipient's key declares support for it, and
 * otherwise version 1, which gpg needs.
 * @throws The errors of `checkRecipientKey`, `read` and `signDigest`; an Error if the two readings differ.
 */
export async function* encryptExport(input: ExportInput): AsyncGenerator<Uint8Array> {
  const { read, filename, nowWallMs } = input;
  const date = new Date(nowWallMs);
  const recipient = await readRecipientKey(input.recipientKey, date);
  const certificate = await readKey({ armoredKey: input.signingCertificate });
  const signingKey = await certificate.getSigningKey(undefined, date);
  const hash = createHash('sha384');
  for await (const chunk of read()) hash.update(chunk);
  const signedContent = hash.copy().digest();
  const { digest, finish } = prepareSignature({
    type: SIGNATURE_TYPE.binary,
    issuer: signingKey.getFingerprint(),
    createdWallMs: nowWallMs,
    subpackets: [],
    hash,
    data: [],
  });
  const binarySignature = packet(PACKET_TAG.signature, finish(await input.signDigest(digest)));
  const encrypted: unknown = await encrypt({
    message: await createMessage({ binary: streamOf(readAgain(read, signedContent)), filename, date }),
    encryptionKeys: recipient.toPublic(),
    signature: await readSignature({ binarySignature }),
    format: 'binary',
    date,
  });
  yield* encrypted as AsyncIterable<Uint8Array>;
}
