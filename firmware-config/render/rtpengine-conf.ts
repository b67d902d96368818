/**
 * Renders the config for rtpengine 10.5 and 12.5, with the settings tested for two nodes that replicate each other's calls
 * (docs/developer/media-relay.md; continuity rules 10, 17). Pure.
 */
import {
  findPartner,
  fullNodeIndex,
  getNode,
  relayDatabaseOf,
  relayInterfaceOf,
  relayLoopbackOf,
  type Site,
} from '../derive/site-nodes.js';
import { REALTIME } from '../derive/realtime.js';
import type { NodeConfig } from '../schema/node.js';
import type { SiteNode } from '../schema/site.js';

/** Syslog levels. At 6, rtpengine logs every command and call teardown, which is 20 lines per call. */
const LOG_LEVELS: Readonly<Record<NodeConfig['logLevel'], number>> = {
  debug: 6,
  info: 5,
  warn: 4,
  error: 3,
};

/**
 * The loopback interface for copying a node's calls to the recorder and for its self-test calls. Each node has its own
 * address, so ports never collide.
 */
function recorderInterface(site: Site, nodeId: string): string {
  return `${relayLoopbackOf(nodeId)}/127.0.0.${String(21 + fullNodeIndex(site, nodeId))}`;
}

/**
 * Lists rtpengine's interfaces. The first is the default for media that belongs to no service address. Interface names
 * are stored with each call, so they must exist on both partners. An address after "!" is the one advertised in SDP.
 */
function interfaces(site: Site, nodes: readonly SiteNode[]): string {
  const service = nodes.map(
    ({ id, serviceAddress = '', publicAddress }) =>
      `${relayInterfaceOf(id)}/${serviceAddress}${publicAddress === undefined ? '' : `!${publicAddress}`}`,
  );
  return [...service, ...nodes.map((node) => recorderInterface(site, node.id))].join(';');
}

function redisLines(site: Site, node: NodeConfig, partner: SiteNode | undefined, password: string): string[] {
  const own = `${password}@127.0.0.1:${String(site.ports.redisOwn)}/${String(relayDatabaseOf(site, node.nodeId))}`;
  const tail = [
    '# An unavailable partner must not prevent this node from starting.',
    'no-redis-required = true',
    'redis-num-threads = 4',
    '# By default a hung Redis blocks forever; two errors open the circuit breaker for two seconds.',
    'redis-cmd-timeout = 500',
    'redis-connect-timeout = 500',
    'redis-allowed-errors = 2',
    'redis-disable-time = 2',
  ];
  if (partner === undefined) return [`redis = ${own}`, ...tail];
  const theirs = relayDatabaseOf(site, partner.id);
  return [
    "# The partner's calls are read from the local replica: a subscription to the partner itself dies silently",
    '# when the partner loses power (measured).',
    `redis = ${password}@127.0.0.1:${String(site.ports.redisPartner)}/${String(theirs)}`,
    `redis-write = ${own}`,
    `subscribe-keyspace = ${String(theirs)}`,
    ...tail,
  ];
}

/** @param password The Redis password. It must not contain "@" or "/". */
export function renderRtpengineConf(site: Site, node: NodeConfig, password: string): string {
  const own = getNode(site, node.nodeId);
  const partner = findPartner(site, node.nodeId);
  const lines = [
    '[rtpengine]',
    '# Do not use the kernel module.',
    'table = -1',
    `interface = ${interfaces(site, partner === undefined ? [own] : [own, partner])}`,
    '# The control interfaces have no authentication, so they listen on loopback only.',
    `listen-http = 127.0.0.1:${String(site.ports.rtpengineHttp)}`,
    `listen-ng = 127.0.0.1:${String(site.ports.rtpengineHttp)}`,
    '# DTMF events, one datagram per digit.',
    `dtmf-log-dest = 127.0.0.1:${String(site.ports.dtmfLog)}`,
    `port-min = ${String(site.rtp.portMin)}`,
    `port-max = ${String(site.rtp.portMax)}`,
    '# Expedited Forwarding (RFC 4594 4.1), so that switches prioritise voice over imaging and backup traffic.',
    'tos = 184',
    ...redisLines(site, node, partner, password),
    "# The first packet, offer or answer on a partner's call makes this node its owner.",
    'active-switchover = true',
    `timeout = ${String(site.media.timeoutSeconds)}`,
    '# This applies to the send-only streams of a media tap, which would otherwise keep a dead call open.',
    `silent-timeout = ${String(site.media.timeoutSeconds)}`,
    "# This timeout is the only thing that removes an orphaned replica of a partner's call.",
    `final-timeout = ${String(site.media.finalTimeoutSeconds)}`,
    '# With a delay, a reused call-id would collide with the call that is still being deleted.',
    'delete-delay = 0',
    `log-level = ${String(LOG_LEVELS[node.logLevel])}`,
    '# The node service polls /ping every second, and each request would be logged.',
    'log-level-http = 5',
    '# Every thread that sends played or transcoded audio wakes for each packet, although only one handles it.',
    'media-num-threads = 1',
    '# Reduced the worst packet gap at 300 calls from 323 to 204 ms. The priority is below that of keepalived.',
    'scheduling = rr',
    `priority = ${String(REALTIME.rtpengine)}`,
  ];
  return `${lines.join('\n')}\n`;
}
