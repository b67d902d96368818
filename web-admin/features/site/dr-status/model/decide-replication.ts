/** Works out how far each node is behind, and what the loss of the primary site would lose now. Pure. */
import type { ReplicaStatus } from '#cluster/contracts/node-service.js';
import type { RecorderStatus } from '#cluster/contracts/recorder.js';
import type { SnapshotNode } from '#web-admin/site-state/site-snapshot.js';
import type { DrStatus } from '../schemas.js';

export interface ReplicationInput {
  readonly nodes: readonly Pick<
    SnapshotNode,
    'nodeId' | 'location' | 'role' | 'backlogAgeMs' | 'isControlReachable'
  >[];
  /** As this node's node service sees them. */
  readonly replicas: readonly ReplicaStatus[];
  /** The recorders that respond. */
  readonly recorders: readonly Pick<RecorderStatus, 'nodeId' | 'backlog'>[];
}

const NEVER_SEEN = {
  isResponding: false,
  isLeader: false,
  answeredWallMs: null,
  appliedIndex: null,
  behindEntries: null,
  lagMs: null,
};

/** Lag is measured against the leader, so it is unknown without one. */
function describeReplica(replica: ReplicaStatus, hasLeader: boolean) {
  const { isResponding, isLeader, answeredWallMs, appliedIndex, behindEntries, lagMs } = replica;
  return {
    isResponding,
    isLeader: isResponding && isLeader,
    answeredWallMs,
    appliedIndex,
    behindEntries: hasLeader ? behindEntries : null,
    lagMs: hasLeader ? lagMs : null,
  };
}

/** A figure that cannot be measured is null, never 0. */
export function decideReplication({
  nodes,
  replicas,
  recorders,
}: ReplicationInput): Pick<DrStatus, 'rpo' | 'replicas'> {
  const primary = nodes.filter(({ location }) => location === 'site');
  const isPrimary = (id: string): boolean => primary.some(({ nodeId }) => nodeId === id);
  const hasLeader = replicas.some(({ isLeader, isResponding }) => isLeader && isResponding);
  const backlogsTo = (id: string) =>
    recorders
      .filter(({ nodeId }) => isPrimary(nodeId))
      .flatMap(({ backlog }) => backlog.filter(({ target }) => target === id));
  const views = nodes.map(({ nodeId, location }) => {
    const replica = replicas.find((one) => one.nodeId === nodeId);
    const parts = backlogsTo(nodeId).map((backlog) => backlog.parts);
    return {
      nodeId,
      location,
      ...(replica === undefined ? NEVER_SEEN : describeReplica(replica, hasLeader)),
      // Both primary recorders hold the same parts, so their backlogs overlap.
      recordingParts: parts.length === 0 ? null : Math.max(...parts),
    };
  });
  const remote = views.filter(({ location }) => location === 'dr');
  const storeLags = remote.flatMap(({ lagMs }) => lagMs ?? []);
  const outboxAges = primary.flatMap((node) => (node.isControlReachable ? node.backlogAgeMs : []));
  const recordingLags = remote
    .map(({ nodeId }) => backlogsTo(nodeId).map(({ oldestAgeMs }) => oldestAgeMs))
    .flatMap((ages) => (ages.length === 0 ? [] : Math.max(...ages)));
  const isStoreKnown = storeLags.length > 0 && outboxAges.length > 0;
  return {
    replicas: views,
    // The DR node that is furthest ahead decides what survives.
    rpo: {
      storeMs: isStoreKnown ? Math.max(Math.min(...storeLags), ...outboxAges) : null,
      recordingsMs: recordingLags.length === 0 ? null : Math.min(...recordingLags),
    },
  };
}
