/** Decides whether a promotion or a failback may proceed. The panel and the node service both check. Pure. */
import { SPARE_DISK_BYTES } from '../base/store-reserve.js';
import type { DrStatus, PeerStatus } from '../contracts/node-service.js';
import { drErrors } from './errors.js';

const MIB = 1024 * 1024;
/** Recovery writes a working copy of the database and a snapshot of it. */
const STORE_COPIES = 2;
const CLOCK_TOLERANCE_MS = 30_000;

/** @throws DR_WRONG_NODE, DR_LAYOUT_UNSUPPORTED */
export function assertIsDrNode({ nodeId, isDrNode, layout, peers }: DrStatus): void {
  if (layout === 'pair' || (layout === 'single' && peers.length === 0))
    throw drErrors.DR_LAYOUT_UNSUPPORTED({ layout });
  if (!isDrNode) throw drErrors.DR_WRONG_NODE({ node: nodeId });
}

/**
 * A failback that has lost its quorum may be replaced by a new promotion.
 * @throws DR_ALREADY_PROMOTED, DR_DISK_FULL, DR_NO_QUORUM, DR_SITE_ANSWERS, DR_REPLICA_INCOMPLETE,
 *   STORE_COPY_INCOMPLETE, and the errors of `assertIsDrNode`.
 */
export function assertMayPromote(status: DrStatus, isOverride: boolean): void {
  const { own, peers, hasLeader, storeBytes, freeBytes } = status;
  assertIsDrNode(status);
  const isAutomatic = status.layout === 'two-two-one';
  const isFailbackBroken = !isAutomatic && !hasLeader && ['returning', 'handingBack'].includes(own.phase);
  if (own.phase !== 'waiting' && !isFailbackBroken) throw drErrors.DR_ALREADY_PROMOTED();
  if (isAutomatic && !hasLeader) throw drErrors.DR_NO_QUORUM({});
  const neededBytes = (isAutomatic ? 0 : STORE_COPIES * storeBytes) + SPARE_DISK_BYTES;
  if (freeBytes < neededBytes)
    throw drErrors.DR_DISK_FULL({
      freeMib: Math.floor(freeBytes / MIB),
      neededMib: Math.ceil(neededBytes / MIB),
    });
  const evidence = [
    ...peers.filter(({ report }) => report !== null).map(({ nodeId }) => `node ${nodeId} is running`),
    ...(hasLeader && !isAutomatic ? ['the store has a quorum'] : []),
  ];
  if (evidence.length > 0 && !isOverride) throw drErrors.DR_SITE_ANSWERS({ evidence: evidence.join(', ') });
  if (isAutomatic || own.isLearner !== true) return;
  // Part of the store is better than none, but must not replace a complete one that is running.
  if (evidence.length > 0) throw drErrors.STORE_COPY_INCOMPLETE({ node: status.nodeId });
  if (!isOverride) throw drErrors.DR_REPLICA_INCOMPLETE();
}

export type RejoinState = 'silent' | 'outdated' | 'merging' | 'catchingUp' | 'replica' | 'voter';

/** Returns how far a node has come in joining an epoch. */
export function decideRejoinState({ report }: PeerStatus, epoch: number): RejoinState {
  if (report === null) return 'silent';
  if (report.epoch !== epoch) return 'outdated';
  // No node reports on its store in the first epoch.
  if (epoch === 0) return 'voter';
  if (report.storeMode === 'salvage') return 'merging';
  if (!report.isStoreReady) return 'catchingUp';
  return report.storeMode === 'replica' ? 'replica' : 'voter';
}

const PROBLEMS: Readonly<Record<Exclude<RejoinState, 'voter'>, string>> = {
  silent: 'it does not respond',
  outdated: 'it has not adopted the new epoch',
  merging: 'its old records are being merged',
  catchingUp: 'its replica is catching up',
  replica: 'it is not a voter yet',
};

/**
 * Returns the nodes that a failback goes ahead without. In two-two-one, a dead node cannot be removed, and the store has
 * its quorum without it, so one primary node is enough.
 */
export function listAbsentNodeIds({ layout, peers }: DrStatus): readonly string[] {
  const silentIds = peers.filter(({ report }) => report === null).map(({ nodeId }) => nodeId);
  return layout === 'two-two-one' && silentIds.length < peers.length ? silentIds : [];
}

/**
 * @param needed The state that the nodes of the primary site must have reached.
 * @throws DR_NOT_PROMOTED, DR_NODE_NOT_REJOINED, and the errors of `assertIsDrNode`.
 */
export function assertMayFailBack(status: DrStatus, needed: 'replica' | 'voter'): void {
  assertIsDrNode(status);
  if (status.own.phase === 'waiting') throw drErrors.DR_NOT_PROMOTED();
  for (const peer of status.peers) {
    const state = decideRejoinState(peer, status.own.epoch);
    if (state === 'voter' || state === needed || listAbsentNodeIds(status).includes(peer.nodeId)) continue;
    const problem = peer.report?.problem ?? PROBLEMS[state];
    throw drErrors.DR_NODE_NOT_REJOINED({ node: peer.nodeId, problem });
  }
}

/** Compares the DR node's clock with the last ones that it saw, and with the newest call. Returns 0 if it seems right. */
export function decideClockErrorMs({ own, peers, newestCallWallMs }: DrStatus): number {
  const errorMs = Math.max(
    (newestCallWallMs ?? 0) - own.wallMs,
    ...peers.map(({ clockAheadMs }) => Math.abs(clockAheadMs)),
  );
  return errorMs > CLOCK_TOLERANCE_MS ? errorMs : 0;
}

/** The start of the IDs of the automatic promotions by a node. */
export function automaticPromotionPrefix(nodeId: string): string {
  return `automatic.${nodeId}.`;
}
