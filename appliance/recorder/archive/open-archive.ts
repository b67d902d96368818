/** Opens the archive of a node from its configuration. */
import type { ReplicationContract } from '#cluster/contracts/recorder-replication.js';
import { openConnector } from '#cluster/outbound/open-connector.js';
import { mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { getNode, type Site } from '#firmware-config/derive/site-nodes.js';
import { recorderFiles } from '#firmware-config/paths/recording-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import type { SiteNode } from '#firmware-config/schema/site.js';
import type { Peer } from './copy-call.js';
import { measureDisk } from './disk-space.js';
import { startArchive, type Archive, type ArchiveOptions } from './start-archive.js';

/** Short, because the partner's open parts become searchable only after a request to it has failed. */
const LAN_DEADLINE_MS = 4000;
const WAN_DEADLINE_MS = 30_000;

export interface OpenArchiveOptions extends Pick<
  ArchiveOptions,
  'store' | 'credentials' | 'captureStatus' | 'clock' | 'log'
> {
  readonly site: Site;
  readonly node: NodeConfig;
}

export function openArchive(options: OpenArchiveOptions): Promise<Archive> {
  const { site, node, store, credentials, captureStatus, clock, log } = options;
  const own = getNode(site, node.nodeId);
  const isNear = ({ location }: SiteNode): boolean => location === own.location;
  const others = site.nodes
    .filter(({ id }) => id !== own.id)
    .toSorted((one, other) => Number(isNear(other)) - Number(isNear(one)));
  const peerOf = (other: SiteNode): Peer => ({
    nodeId: other.id,
    request:
      credentials === undefined
        ? () => Promise.reject(new Error('this recorder has no cluster certificate'))
        : mtlsClient<ReplicationContract>({
            credentials,
            peer: { service: 'recorder', hostId: other.id },
            address: other.address,
            port: site.ports.recorder,
            deadlineMs: isNear(other) ? LAN_DEADLINE_MS : WAN_DEADLINE_MS,
          }),
  });
  const { folder } = recorderFiles(node);
  return startArchive({
    folder,
    nodeId: own.id,
    peers: others.filter(({ role }) => role === 'full').map(peerOf),
    store,
    credentials,
    timeZone: site.timeZone,
    measureDisk: () => measureDisk(folder),
    captureStatus,
    connector: openConnector({ site, nodeId: own.id, store, clock, log }),
    clock,
    log,
  });
}
