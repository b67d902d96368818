/**
 * The signature of a package (docs/adr/0062). It is a last `ar` member of a fixed size, which dpkg and apt ignore, so it
 * is verified before any program parses the archive. It covers the version and every byte before it.
 */
import { createHash, createPublicKey, sign, verify, type KeyObject } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { appendFile, stat } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { findFileText } from '#cluster/base/durable-file.js';
import { RELEASE_KEYS_FILE } from './release.js';

const CONTENT_BYTES = 256;
/** Name, time, owner, group, mode, size and the end marker, as in deb(5). */
const HEADER = `${'_wardline-sig'.padEnd(16)}${'0'.padEnd(12)}0     0     100644  ${String(CONTENT_BYTES).padEnd(10)}\`\n`;
const MEMBER_BYTES = HEADER.length + CONTENT_BYTES;
const CONTENT = /^(\d[\w.+~-]{0,63}) ([\w-]{86}) *$/;

async function statementOf(path: string, bytes: number, version: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path, { end: bytes - 1 })) hash.update(chunk as Buffer);
  return `wardline package\n${version}\n${hash.digest('hex')}`;
}

/**
 * @param statement Its first line names the kind of file, so that the signature of one kind is valid for no other.
 * @param key An Ed25519 private key.
 * @returns 86 characters of base64url.
 */
export function signStatement(statement: string, key: KeyObject): string {
  return sign(null, Buffer.from(statement), key).toString('base64url');
}

export function isSignedBy(keys: readonly KeyObject[], statement: string, signature: string): boolean {
  return keys.some((key) => verify(null, Buffer.from(statement), key, Buffer.from(signature, 'base64url')));
}

export async function signPackage(path: string, version: string, key: KeyObject): Promise<void> {
  const signature = signStatement(await statementOf(path, (await stat(path)).size, version), key);
  await appendFile(path, HEADER + `${version} ${signature}`.padEnd(CONTENT_BYTES));
}

/** Reads the signature without verifying it. Returns undefined if the file is missing or has none. */
export async function findSignature(
  path: string,
): Promise<{ readonly version: string; readonly signature: string; readonly bytes: number } | undefined> {
  const bytes = ((await stat(path).catch(() => undefined))?.size ?? 0) - MEMBER_BYTES;
  if (bytes <= 0) return undefined;
  const member = await text(createReadStream(path, { start: bytes }));
  const [, version, signature] = CONTENT.exec(member.slice(HEADER.length)) ?? [];
  if (!member.startsWith(HEADER) || version === undefined || signature === undefined) return undefined;
  return { version, signature, bytes };
}

/** Returns the Ed25519 public keys in a PEM file, and ignores anything else. */
export function parseReleaseKeys(pem: string): readonly KeyObject[] {
  return (pem.match(/-----BEGIN PUBLIC KEY-----[^-]+-----END PUBLIC KEY-----/g) ?? []).flatMap((block) => {
    try {
      const key = createPublicKey(block);
      return key.asymmetricKeyType === 'ed25519' ? [key] : [];
    } catch {
      return [];
    }
  });
}

/** Returns the keys that a machine trusts, which only root can change: those of its console, or else of its release. */
export async function readReleaseKeys(
  paths: Readonly<Record<'config' | 'wardline', string>>,
): Promise<readonly KeyObject[]> {
  return parseReleaseKeys(
    (await findFileText(`${paths.config}/${RELEASE_KEYS_FILE}`)) ??
      (await findFileText(`${paths.wardline}/${RELEASE_KEYS_FILE}`)) ??
      '',
  );
}

/** Returns the package's version if one of the keys has signed it. */
export async function findSignedVersion(
  path: string,
  keys: readonly KeyObject[],
): Promise<string | undefined> {
  const found = await findSignature(path);
  if (found === undefined) return undefined;
  const statement = await statementOf(path, found.bytes, found.version);
  return isSignedBy(keys, statement, found.signature) ? found.version : undefined;
}
