/** Reads the files that a certificate authority hands out, and tests them as a client would. */
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { isIP } from 'node:net';
import { duplexPair } from 'node:stream';
import { connect, createServer, rootCertificates } from 'node:tls';
import { describeErrorChain } from '#cluster/base/errors.js';
import { badField } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { CertificateSummary } from '#cluster/contracts/site-settings.js';
import { certificateHints } from './hints.js';

export interface KeyPair {
  readonly key: string;
  /** The server's certificate first, and without the root. */
  readonly chain: string;
}

const BLOCK = /-----BEGIN [A-Z\d #]+-----([^-]+)-----END [A-Z\d #]+-----/g;
const LONG_SEQUENCE = Buffer.from([0x30, 0x82]);
/** The keyUsage extension in hex, up to its first byte of flags. Node.js reports only the extended key usage. */
const KEY_USAGE = /0603551d0f(?:0101ff)?040[45]030[23]0[0-7](..)/;
const DIGITAL_SIGNATURE = 0x80;
const RSA_BITS_MIN = 2048;
const CERTIFICATES_MAX = 20;
const HANDSHAKE_MS_MAX = 5000;

function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Searches each PEM block, because a PKCS #7 file holds its certificates unchanged and may have any label. */
export function readCertificates(pem: string): X509Certificate[] {
  const found = new Map<string, X509Certificate>();
  for (const [, base64 = ''] of pem.matchAll(BLOCK)) {
    const bytes = Buffer.from(base64, 'base64');
    for (let at = bytes.indexOf(LONG_SEQUENCE); at >= 0; at = bytes.indexOf(LONG_SEQUENCE, at + 1)) {
      const one = attempt(() => new X509Certificate(bytes.subarray(at, at + 4 + bytes.readUInt16BE(at + 2))));
      if (one !== undefined) found.set(one.fingerprint256, one);
    }
  }
  return [...found.values()];
}

/** @throws PANEL_BAD_REQUEST */
export function getCertificates(input: unknown, field: string): X509Certificate[] {
  const all = typeof input === 'string' ? readCertificates(input) : [];
  if (all.length === 0 || all.length > CERTIFICATES_MAX)
    throw badField(field, 'expected 1 to 20 certificates', certificateHints.files.en);
  return all;
}

export function toPem(certificates: readonly X509Certificate[]): string {
  return certificates.map((one) => one.toString()).join('');
}

/** @param name Undefined if the certificate has only alternative names. */
function commonNameOf(name = ''): string {
  return /^CN=(.*)$/m.exec(name)?.[1] ?? name.replaceAll('\n', ', ');
}

export function summarise(certificate: X509Certificate): CertificateSummary {
  const { subject, subjectAltName, issuer, validTo, fingerprint256 } = certificate;
  return {
    names: subjectAltName?.replaceAll(/DNS:|IP Address:/g, '') ?? commonNameOf(subject),
    issuer: commonNameOf(issuer),
    expiresWallMs: Date.parse(validTo),
    fingerprint: fingerprint256,
  };
}

/** Browsers ignore the common name. */
export function covers(chain: string, name: string): boolean {
  const leaf = new X509Certificate(chain);
  return (isIP(name) === 0 ? leaf.checkHost(name, { subject: 'never' }) : leaf.checkIP(name)) !== undefined;
}

/** @throws PANEL_BAD_REQUEST */
export function checkDates({ subject, validFrom, validTo }: X509Certificate, nowWallMs: number): void {
  if (Date.parse(validFrom) <= nowWallMs && nowWallMs < Date.parse(validTo)) return;
  const format = (time: string): string => new Date(time).toISOString().slice(0, 16).replace('T', ' ');
  const values = { name: commonNameOf(subject), from: format(validFrom), until: format(validTo) };
  throw badField('pem', 'a certificate is not valid now', fillHint(certificateHints.dates, values));
}

/** A browser offers no way past these faults, so they would lock every user out. */
function checkKeyType({ raw }: X509Certificate, key: KeyObject): void {
  const { modulusLength = 0, namedCurve = '' } = key.asymmetricKeyDetails ?? {};
  const isKnown =
    key.asymmetricKeyType === 'rsa'
      ? modulusLength >= RSA_BITS_MIN
      : ['prime256v1', 'secp384r1'].includes(namedCurve);
  const usage = Number.parseInt(KEY_USAGE.exec(raw.toString('hex'))?.[1] ?? 'ff', 16);
  if (!isKnown || (usage & DIGITAL_SIGNATURE) === 0)
    throw badField('pem', 'browsers cannot use this key', certificateHints.keyType.en);
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return (
    certificate.issuer === issuer.subject && attempt(() => certificate.verify(issuer.publicKey)) === true
  );
}

/** Returns the certificate and its issuers, up to a root. */
function buildPath(certificate: X509Certificate, candidates: readonly X509Certificate[]): X509Certificate[] {
  if (isIssuedBy(certificate, certificate)) return [certificate];
  const others = candidates.filter((one) => one !== certificate);
  const issuer = others.find((one) => isIssuedBy(certificate, one));
  if (issuer !== undefined) return [certificate, ...buildPath(issuer, others)];
  const name = commonNameOf(certificate.issuer);
  throw badField('pem', 'the chain is incomplete', fillHint(certificateHints.issuer, { name }));
}

async function shakeHands({ key, chain }: KeyPair, ca: string): Promise<void> {
  const server = createServer({ key, cert: chain });
  const [near, far] = duplexPair();
  server.emit('connection', far);
  const client = connect({ socket: near, ca, checkServerIdentity: () => undefined });
  client.on('error', () => undefined);
  try {
    await once(client, 'secureConnect', { signal: AbortSignal.timeout(HANDSHAKE_MS_MAX) });
  } finally {
    client.destroy();
    far.destroy();
  }
}

/**
 * @param input Certificates in any order, and perhaps a key.
 * @param knownKeys The keys of the site's requests.
 * @throws PANEL_BAD_REQUEST
 */
export async function buildKeyPair(
  input: unknown,
  knownKeys: readonly string[],
  nowWallMs: number,
): Promise<KeyPair> {
  // A renewed certificate wins over its predecessor.
  const all = getCertificates(input, 'pem').toSorted((a, b) => Date.parse(b.validTo) - Date.parse(a.validTo));
  const uploaded = String(input)
    .match(BLOCK)
    ?.filter((block) => /BEGIN (RSA |EC )?PRIVATE KEY/.test(block));
  const keys = [...(uploaded ?? []), ...knownKeys].flatMap(
    (pem) => attempt(() => createPrivateKey(pem)) ?? [],
  );
  const [match] = all.flatMap((leaf) =>
    keys.filter((key) => leaf.checkPrivateKey(key)).map((key) => ({ leaf, key })),
  );
  if (match === undefined) throw badField('pem', 'no key fits the certificate', certificateHints.key.en);
  const { leaf, key } = match;
  checkKeyType(leaf, key);
  const publicRoots = rootCertificates.map((pem) => new X509Certificate(pem));
  // Old clients need an uploaded cross-certificate, but its own issuer may have left the public roots.
  const path =
    attempt(() => buildPath(leaf, [...all, ...publicRoots])) ?? buildPath(leaf, [...publicRoots, ...all]);
  for (const one of path) checkDates(one, nowWallMs);
  const pair = {
    key: key.export({ format: 'pem', type: 'pkcs8' }),
    chain: toPem([leaf, ...path.slice(1, -1)]),
  };
  await shakeHands(pair, toPem(path.slice(-1))).catch((error: unknown) => {
    const problem = describeErrorChain(error);
    throw badField('pem', 'the trial connection failed', fillHint(certificateHints.handshake, { problem }));
  });
  return pair;
}
