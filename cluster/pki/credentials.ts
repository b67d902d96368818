/**
 * The certificate with which a service authenticates to other hosts and signs its records. The cluster CA issues one
 * for each service on each host, with the common name `<service>.<host ID>`.
 */
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import type { Clock } from '../base/clock.js';
import { sha256Of } from '../base/sha256.js';
import { every } from '../base/every.js';
import { pkiErrors } from './errors.js';

export interface ServiceName {
  /** Such as `admin`, `recorder` or `vault`. */
  readonly service: string;
  /** A node ID, or the ID of a vault host. */
  readonly hostId: string;
}

/**
 * The keys that may use each name, in a site made by `wardline init`. A certificate alone is not enough there, because
 * the disk of a replaced node contains the CA's key.
 */
export interface Members {
  /** Key fingerprints, keyed by `<service>.<host ID>`. */
  readonly pins: Readonly<Record<string, string>>;
  /** The fingerprints of replaced hosts' keys. */
  readonly revoked: readonly string[];
}

/** It lies next to the CA's certificate. */
export const MEMBERS_FILE = 'members.json';

/** How often a running service reads its certificate and its data key again. */
export const RELOAD_INTERVAL_MS = 10_000;

/** The first three are PEM, and are named as Node's TLS options are. */
export interface Credentials {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  /** If absent, every certificate of the CA is accepted. */
  readonly members?: Members | undefined;
}

export function fingerprintOf(publicKey: KeyObject): string {
  return sha256Of(publicKey.export({ format: 'der', type: 'spki' }));
}

/** Returns the TLS option `checkServerIdentity` that also requires the server's pinned key. */
export function checkPinnedServer({ members }: Credentials): typeof checkServerIdentity {
  return (name: string, certificate: PeerCertificate) => {
    const isPinned =
      members === undefined ||
      members.pins[name] === fingerprintOf(new X509Certificate(certificate.raw).publicKey);
    return isPinned ? checkServerIdentity(name, certificate) : new Error(`this is not the admitted ${name}`);
  };
}

export function formatServiceName({ service, hostId }: ServiceName): string {
  return `${service}.${hostId}`;
}

/** Reads the name from a certificate, without verifying the certificate. */
export function findServiceName(certificate: X509Certificate): ServiceName | undefined {
  const [, service, hostId] = /^CN=([a-z-]+)\.([a-z0-9]+)$/.exec(certificate.subject) ?? [];
  return service === undefined || hostId === undefined ? undefined : { service, hostId };
}

/**
 * @param paths As returned by `pkiFiles`.
 * @throws PKI_UNREADABLE
 */
export async function readCredentials(paths: Credentials): Promise<Credentials> {
  const read = async (path: string, check: (pem: string) => unknown): Promise<string> => {
    try {
      const pem = await readFile(path, 'utf8');
      check(pem);
      return pem;
    } catch (error) {
      throw pkiErrors.PKI_UNREADABLE({ path, problem: (error as Error).message }, error);
    }
  };
  const members = `${dirname(paths.ca)}/${MEMBERS_FILE}`;
  return {
    ...(existsSync(members) ? { members: JSON.parse(await read(members, JSON.parse)) as Members } : {}),
    ca: await read(paths.ca, (pem) => new X509Certificate(pem)),
    cert: await read(paths.cert, (pem) => new X509Certificate(pem)),
    key: await read(paths.key, createPrivateKey),
  };
}

/**
 * Like `readCredentials`, but the result follows the files, so that a renewal or a revocation needs no restart. The
 * clients and servers of mtls-rpc.ts notice the change. Its timer keeps the process alive.
 */
export async function followCredentials(paths: Credentials, clock: Clock): Promise<Credentials> {
  const credentials = await readCredentials(paths);
  every(RELOAD_INTERVAL_MS, { clock }, async () => {
    // The expiry alarm reports files that stay unreadable.
    const next = await readCredentials(paths).catch(() => credentials);
    if (JSON.stringify(next) !== JSON.stringify(credentials)) Object.assign(credentials, next);
  });
  return credentials;
}

export function expiresWallMsOf({ cert }: Pick<Credentials, 'cert'>): number {
  return Date.parse(new X509Certificate(cert).validTo);
}
