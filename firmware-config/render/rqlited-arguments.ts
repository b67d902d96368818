/** Command-line arguments for rqlited. Pure. */
import { getNode, type Site } from '../derive/site-nodes.js';
import type { NodeConfig } from '../schema/node.js';

/** The heartbeat flag was renamed in rqlite 10 (see rqlite's documentation of its flags). */
const HEARTBEAT_RENAMED_IN = 10;

export function rqlitedArguments(site: Site, node: NodeConfig): readonly string[] {
  const { rqliteHttp, rqliteRaft } = site.ports;
  const { address } = getNode(site, node.nodeId);
  const heartbeatFlag =
    node.rqlitedMajor >= HEARTBEAT_RENAMED_IN ? '-raft-heartbeat-timeout' : '-raft-timeout';
  const voters = site.nodes.map((voter) => `${voter.address}:${String(rqliteRaft)}`);
  return [
    '-node-id',
    node.nodeId,
    '-http-addr',
    `${address}:${String(rqliteHttp)}`,
    '-raft-addr',
    `${address}:${String(rqliteRaft)}`,
    // The timers must be equal on every voter, including DR. A voter with longer timers delays the replacement of a
    // failed leader (measured: 2.6-4.1 s).
    heartbeatFlag,
    `${String(site.raft.heartbeatTimeoutMs)}ms`,
    '-raft-election-timeout',
    `${String(site.raft.electionTimeoutMs)}ms`,
    '-raft-leader-lease-timeout',
    `${String(site.raft.leaderLeaseMs)}ms`,
    '-bootstrap-expect',
    String(voters.length),
    '-join',
    voters.join(','),
    `${node.paths.data}/rqlite`,
  ];
}
