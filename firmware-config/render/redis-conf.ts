/**
 * Redis for live state: on each node its own master, and a read-only replica of the partner's (architecture decision
 * 3). Neither outlives a power cut and neither touches a disk: the data holds SRTP keys. Pure.
 */
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import { liveStateFiles } from '../paths/live-state-files.js';
import type { NodeDocument } from '../schema/node.js';

/** The link between the nodes (docs/adr/0021): each end shows the certificate that both have made from their secrets. */
function linkLines(node: NodeDocument): string[] {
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

function common(node: NodeDocument, { which, port, password }: Instance): string[] {
  return [
    'daemonize no',
    'supervised systemd',
    `port ${String(port)}`,
    '# Other users of this machine must not read keys of calls.',
    `requirepass ${password}`,
    `dir ${node.paths.run}/live-state/${which}`,
    '# The folder is on tmpfs: a crash of the process loses nothing, a power cut everything (continuity rule 10).',
    '# Without the log, a master restarted after 100 ms comes back empty and wipes its replica (measured).',
    'save ""',
    'appendonly yes',
    'appendfsync no',
    '# rtpengine learns of calls by these events; a replica emits them for what it replicates too (measured).',
    'notify-keyspace-events KEA',
    '# A partner that lost power sends no FIN: find out by itself.',
    'tcp-keepalive 10',
    'repl-timeout 5',
    'repl-ping-replica-period 1',
    '# A full copy goes through the socket, never through a file.',
    'repl-diskless-sync yes',
    'repl-diskless-sync-delay 0',
    'repl-diskless-load swapdb',
    '# Full memory is an alarm, never silently forgotten calls.',
    'maxmemory-policy noeviction',
  ];
}

/** This node's own facts. */
export function renderRedisOwnConf(site: Site, node: NodeDocument, password: string): string {
  const { address } = getNode(site, node.nodeId);
  const hasPartner = findPartner(site, node.nodeId) !== undefined;
  const lines = [
    ...common(node, { which: 'own', port: site.ports.redisOwn, password }),
    hasPartner ? `bind 127.0.0.1 ${address}` : 'bind 127.0.0.1',
    ...(hasPartner
      ? ['# nftables lets only the partner in, and only here.', `tls-port ${String(site.ports.redisLink)}`]
      : []),
    ...(hasPartner ? linkLines(node) : []),
  ];
  return `${lines.join('\n')}\n`;
}

/** The partner's facts, readable when the partner is gone. @throws RangeError for a node without a partner */
export function renderRedisPartnerConf(site: Site, node: NodeDocument, password: string): string {
  const partner = findPartner(site, node.nodeId);
  if (partner === undefined) throw new RangeError(`node ${node.nodeId} has no partner`);
  const lines = [
    ...common(node, { which: 'partner', port: site.ports.redisPartner, password }),
    'bind 127.0.0.1',
    `replicaof ${partner.address} ${String(site.ports.redisLink)}`,
    `masterauth ${password}`,
    'tls-replication yes',
    ...linkLines(node),
    "# rtpengine deletes a call it cannot restore from every Redis it may write to: it must not reach the owner's.",
    'replica-read-only yes',
    'replica-serve-stale-data yes',
  ];
  return `${lines.join('\n')}\n`;
}
