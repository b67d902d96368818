/** Self-signed node certificates, used until the hospital installs one from its own CA. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { getNode, type Site } from '../derive/site-nodes.js';
import type { Command } from './service-spec.js';

export interface OwnCertificate {
  readonly key: string;
  readonly certificate: string;
  /** The user that reads the files. */
  readonly user: string;
}

/**
 * Returns commands that generate the certificate unless it exists. It covers the node's own addresses and the service
 * addresses, which may move to this node.
 */
export function makeCertificate(
  site: Site,
  node: NodeConfig,
  { key, certificate, user }: OwnCertificate,
): Command[] {
  const { id, address, serviceAddress } = getNode(site, node.nodeId);
  const services = site.nodes.flatMap((one) => [one.serviceAddress ?? [], one.publicAddress ?? []].flat());
  const names = [
    'DNS:localhost',
    'DNS:wardline',
    `DNS:wardline-${id}`,
    'IP:127.0.0.1',
    `IP:${address}`,
    ...services.map((one) => `IP:${one}`),
  ];
  const script =
    '[ -s "$2" ] || { umask 077 && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 ' +
    '-subj "/CN=$3" -addext "subjectAltName=$4" -keyout "$1" -out "$2" 2>/dev/null; }';
  const subject = `wardline ${id} ${serviceAddress ?? address}`;
  return [
    ['sh', '-c', script, 'sh', key, certificate, subject, names.join(',')],
    ['chown', `${user}:${user}`, key, certificate],
  ];
}
