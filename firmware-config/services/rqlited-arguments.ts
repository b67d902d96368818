/** Command-line arguments for rqlited and its Raft guard. Pure. */
import { lastEpochRaftPort, type StoreTopology } from '#cluster/base/epoch-ports.js';
import { layoutOf, votersOf } from '#cluster/base/site-layout.js';
import { getNode, type Site } from '../derive/site-nodes.js';
import { dataPath } from '../paths/data-folders.js';
import { rqlitedFiles } from '../paths/store-files.js';
import type { NodeConfig } from '../schema/node.js';
import { RAFT_NAME } from '../secrets/cluster-ca.js';
import { JOIN_USER } from '../secrets/store-users.js';

/** The heartbeat flag was renamed in rqlite 10 (see rqlite's documentation of its flags). */
const HEARTBEAT_RENAMED_IN = 10;

/** Where rqlited listens behind its guard. It differs between nodes, so that tests can run several on one host. */
export function raftLoopback(site: Site, node: NodeConfig): string {
  return `127.0.1.${String(site.nodes.findIndex(({ id }) => id === node.nodeId) + 101)}`;
}

/** Returns the addresses from which a node's Raft identity in any epoch is rendered. */
export function storeTopology(site: Site, node: NodeConfig): StoreTopology {
  return {
    own: getNode(site, node.nodeId),
    peers: site.nodes.filter(({ id, role }) => id !== node.nodeId && role === 'full'),
    raftPort: site.ports.rqliteRaft,
    raftLoopback: raftLoopback(site, node),
    isSingle: layoutOf(site.nodes) === 'single',
    hasLease: site.layout === 'two-two-one',
  };
}

/** Returns the arguments for cluster/store/raft-guard-main.ts. */
export function raftGuardArguments(site: Site, node: NodeConfig): readonly string[] {
  const { ca, cert, key } = rqlitedFiles(node).raft;
  const { address } = getNode(site, node.nodeId);
  return [address, raftLoopback(site, node), String(site.ports.rqliteRaft), ca, cert, key];
}

/** Requires mutual TLS on both ports, and a password for every request (docs/adr/0054). */
function securityArguments(node: NodeConfig): readonly string[] {
  const { http, raft, users } = rqlitedFiles(node);
  return [
    ['-http-ca-cert', http.ca],
    ['-http-cert', http.cert],
    ['-http-key', http.key],
    ['-http-verify-client'],
    ['-node-ca-cert', raft.ca],
    ['-node-cert', raft.cert],
    ['-node-key', raft.key],
    ['-node-verify-client'],
    ['-node-verify-server-name', RAFT_NAME],
    ['-auth', users],
  ].flat();
}

function membershipArguments(site: Site, isVoter: boolean): readonly string[] {
  const voters = votersOf(site.nodes).map(({ address }) => `${address}:${String(site.ports.rqliteRaft)}`);
  const join = ['-join', voters.join(',')];
  // rqlited exits after its last attempt, and the voter may be unreachable for days.
  if (!isVoter) return ['-raft-non-voter', '-join-attempts=100000000', '-join-interval=2s', ...join];
  // A sole voter bootstraps itself.
  return voters.length === 1 ? [] : ['-bootstrap-expect', String(voters.length), ...join];
}

export function rqlitedArguments(site: Site, node: NodeConfig): readonly string[] {
  const { rqliteHttp, rqliteRaft } = site.ports;
  const { address } = getNode(site, node.nodeId);
  const heartbeatFlag =
    node.rqlitedMajor >= HEARTBEAT_RENAMED_IN ? '-raft-heartbeat-timeout' : '-raft-timeout';
  const isVoter = votersOf(site.nodes).some(({ id }) => id === node.nodeId);
  // When the site grows, the non-voter gets its vote by rejoining from another port (cluster/base/epoch-ports.ts).
  const raftPort = String(isVoter ? rqliteRaft : lastEpochRaftPort(rqliteRaft));
  return [
    '-node-id',
    node.nodeId,
    '-http-addr',
    `${address}:${String(rqliteHttp)}`,
    '-raft-addr',
    `${raftLoopback(site, node)}:${raftPort}`,
    '-raft-adv-addr',
    `${address}:${raftPort}`,
    // The timers must be equal on every voter, including DR. A voter with longer timers delays the replacement of a
    // failed leader (measured: 2.6-4.1 s).
    heartbeatFlag,
    `${String(site.raft.heartbeatTimeoutMs)}ms`,
    '-raft-election-timeout',
    `${String(site.raft.electionTimeoutMs)}ms`,
    '-raft-leader-lease-timeout',
    `${String(site.raft.leaderLeaseMs)}ms`,
    ...securityArguments(node),
    '-join-as',
    JOIN_USER,
    ...membershipArguments(site, isVoter),
    dataPath(node.paths, 'rqlite'),
  ];
}
