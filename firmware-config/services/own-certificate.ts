/** The TLS certificates of a node's listeners, which are self-signed until the hospital installs its own. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { getNode, type Site } from '../derive/site-nodes.js';
import type { Command } from './service-spec.js';

export interface OwnCertificate {
  readonly key: string;
  readonly certificate: string;
}

/**
 * Returns a command that generates the certificate unless it exists. It covers the node's own addresses and the service
 * addresses, which may move to this node.
 */
export function makeCertificate(site: Site, node: NodeConfig, { key, certificate }: OwnCertificate): Command {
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
    '[ -s "$2" ] || { umask 077 && rm -f "$1" "$2" && ' +
    'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 ' +
    '-subj "/CN=$3" -addext "subjectAltName=$4" -keyout "$1" -out "$2" 2>/dev/null; }';
  const subject = `wardline ${id} ${serviceAddress ?? address}`;
  return ['sh', '-c', script, 'sh', key, certificate, subject, names.join(',')];
}

/**
 * Returns a command for root that copies the hospital's certificate, or else the site's, for a group to read.
 * @param files The paths of each key and its certificate. All lie in folders of root's.
 */
export function installCertificate(
  group: string,
  files: Readonly<Record<'copy' | 'site' | 'hospital', readonly [string, string]>>,
): Command {
  const install = `install -m 0440 -g ${group}`;
  const script = `[ -s "$6" ] && set -- "$1" "$2" "$5" "$6"; ${install} "$3" "$1" && ${install} "$4" "$2"`;
  return ['sh', '-c', script, 'sh', ...files.copy, ...files.site, ...files.hospital];
}
