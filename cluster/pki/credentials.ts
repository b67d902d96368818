/**
 * The certificate with which a service authenticates to other hosts and signs its records. The cluster CA issues one
 * for each service on each host, with the common name `<service>.<host ID>`.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { pkiErrors } from './errors.js';

export interface ServiceName {
  /** Such as `admin`, `recorder` or `vault`. */
  readonly service: string;
  /** A node ID, or the ID of a vault host. */
  readonly hostId: string;
}

/** All three are PEM, and are named as Node's TLS options are. */
export interface Credentials {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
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
  return {
    ca: await read(paths.ca, (pem) => new X509Certificate(pem)),
    cert: await read(paths.cert, (pem) => new X509Certificate(pem)),
    key: await read(paths.key, createPrivateKey),
  };
}

export function expiresWallMsOf({ cert }: Pick<Credentials, 'cert'>): number {
  return Date.parse(new X509Certificate(cert).validTo);
}
