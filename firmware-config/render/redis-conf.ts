/**
 * Renders the Redis configs for live state. Each node runs its own primary and a read-only replica of the partner's
 * (architecture decision 3). Neither writes to disk or survives a power cut, because the data contains SRTP keys. Pure.
 */
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import { liveStateFiles } from '../paths/live-state-files.js';
import type { NodeConfig } from '../schema/node.js';

/**
 * TLS settings for the replication link (docs/adr/0021). Both ends present the certificate derived from their shared
 * secret.
 */
function linkLines(node: NodeConfig): string[] {
  const { certificate, key } = liveStateFiles(node);
  return [
    `tls-cert-file ${certificate}`,
    `tls-key-file ${key}`,
    `tls-ca-cert-file ${certificate}`,
    'tls-auth-clients yes',
    'tls-protocols TLSv1.3',
  ];
}

interface Instance {
  readonly which: 'own' | 'partner';
  readonly port: number;
  readonly password: string;
}

function common(node: NodeConfig, { which, port, password }: Instance): string[] {
  return [
    'daemonize no',
    'supervised systemd',
    `port ${String(port)}`,
    '# Other users of this machine must not be able to read SRTP keys.',
    `requirepass ${password}`,
    `dir ${node.paths.run}/live-state/${which}`,
    '# The folder is on tmpfs: data survives a process crash but not a power failure (continuity rule 10).',
    '# Without the log, a master restarted after 100 ms comes back empty and wipes its replica (measured).',
    'save ""',
    'appendonly yes',
    'appendfsync no',
    '# rtpengine discovers calls through these events; a replica also emits them for replicated keys (measured).',
    'notify-keyspace-events KEA',
    '# A partner that loses power sends no FIN, so dead connections must be detected here.',
    'tcp-keepalive 10',
    'repl-timeout 5',
    'repl-ping-replica-period 1',
    '# A full resynchronisation is streamed over the socket and never written to a file.',
    'repl-diskless-sync yes',
    'repl-diskless-sync-delay 0',
    'repl-diskless-load swapdb',
    '# When memory is full, fail writes and raise an alarm instead of silently evicting calls.',
    'maxmemory-policy noeviction',
  ];
}

/** Renders the config of the primary, which holds this node's own records. */
export function renderRedisOwnConf(site: Site, node: NodeConfig, password: string): string {
  const { address } = getNode(site, node.nodeId);
  const hasPartner = findPartner(site, node.nodeId) !== undefined;
  const lines = [
    ...common(node, { which: 'own', port: site.ports.redisOwn, password }),
    hasPartner ? `bind 127.0.0.1 ${address}` : 'bind 127.0.0.1',
    ...(hasPartner
      ? [
          '# nftables lets the partner connect to this port only, and blocks all other hosts.',
          `tls-port ${String(site.ports.redisLink)}`,
        ]
      : []),
    ...(hasPartner ? linkLines(node) : []),
  ];
  return `${lines.join('\n')}\n`;
}

/**
 * Renders the config of the replica, which keeps the partner's records readable when the partner is down.
 * @throws RangeError if the node has no partner.
 */
export function renderRedisPartnerConf(site: Site, node: NodeConfig, password: string): string {
  const partner = findPartner(site, node.nodeId);
  if (partner === undefined) throw new RangeError(`node ${node.nodeId} has no partner`);
  const lines = [
    ...common(node, { which: 'partner', port: site.ports.redisPartner, password }),
    'bind 127.0.0.1',
    `replicaof ${partner.address} ${String(site.ports.redisLink)}`,
    `masterauth ${password}`,
    'tls-replication yes',
    ...linkLines(node),
    "# rtpengine deletes a call that it cannot restore from every writable Redis, so it must not reach the owner's.",
    'replica-read-only yes',
    'replica-serve-stale-data yes',
  ];
  return `${lines.join('\n')}\n`;
}
