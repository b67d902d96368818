/**
 * The durable DR state of a node, and the decisions about it (continuity rule 22, docs/adr/0055). Pure.
 *
 * The epoch counts promotions. Each epoch has its own Raft port and node IDs, so rqlited processes of different epochs
 * cannot reach each other.
 *
 *     DR node:      waiting ──► promoting ──► serving ──► returning ──► handingBack ──► waiting
 *       its store:  voter       sole          sole        sole          sole            voter
 *
 *     other nodes:  voter ──higher epoch──► salvage ──merged──► replica ──failback──► voter
 */
import { epochPorts, salvagePorts } from '../base/epoch-ports.js';

/**
 * - promoting: the old site may no longer write, and the store is being recovered.
 * - returning: the voters are being restored.
 * - handingBack: the fence is lifted. The DR site accepts calls until the primary site does.
 */
export type DrPhase = 'waiting' | 'promoting' | 'serving' | 'returning' | 'handingBack';

/** Whether the primary site may serve the hospital while the DR site is in this phase. */
export function isPrimarySiteActive(phase: DrPhase): boolean {
  return phase === 'waiting' || phase === 'handingBack';
}

/**
 * - sole: recovered from this node's replica as the only voter.
 * - salvage: the outdated replica is open on private ports, and its records are being merged.
 * - replica: a non-voter, so that a site that fails again cannot take the quorum from the DR site.
 */
export type StoreMode = 'voter' | 'sole' | 'salvage' | 'replica';

/** Rows of an outdated replica that were not merged, and that the current store lacks or has in another version. */
export interface UnmergedRows {
  readonly table: string;
  readonly count: number;
  /** The primary keys of the first few. */
  readonly keys: readonly string[];
}

export interface SalvageReport {
  readonly mergedRows: number;
  readonly unmerged: readonly UnmergedRows[];
}

export interface EpochState {
  readonly epoch: number;
  /** The epoch in which the Raft directory in use was created. Older directories are kept. */
  readonly folderEpoch: number;
  readonly storeMode: StoreMode;
  /** Always `waiting` at the primary site. */
  readonly phase: DrPhase;
  /** The DR site was serving when this node last heard from it. */
  readonly isFenced: boolean;
  /** The start of the newest call that the DR replica had at the promotion; 0 if unknown. */
  readonly replicatedWallMs: number;
  /** The operation that promoted this node. */
  readonly promotionId?: string;
  /** That promotion is a drill, so the primary site keeps its calls and callbacks. */
  readonly isDrill?: boolean;
  /**
   * The unfinished work that this node has inherited is not held yet (held-work.ts), so the node must send nothing. In a
   * drill this lasts until the failback, unless the primary site stops responding.
   */
  readonly mustHoldWork?: boolean;
  readonly salvage?: SalvageReport;
}

export const FIRST_EPOCH: EpochState = {
  epoch: 0,
  folderEpoch: 0,
  storeMode: 'voter',
  phase: 'waiting',
  isFenced: false,
  replicatedWallMs: 0,
};

/** What a node tells the other nodes. */
export interface EpochReport extends EpochState {
  readonly wallMs: number;
  /** rqlited runs with the identity that the state requires, has a leader and has caught up. */
  readonly isStoreReady: boolean;
  /** Why the node is not making progress. */
  readonly problem?: string;
}

/** Returns the state of a node that has heard from another node. */
export function decideAfterReport(own: EpochState, other: EpochState, isFromDrNode: boolean): EpochState {
  if (other.epoch < own.epoch) return own;
  const isFenced = isFromDrNode ? !isPrimarySiteActive(other.phase) : own.isFenced;
  if (other.epoch > own.epoch) {
    const isNext = other.epoch === own.epoch + 1 && own.storeMode !== 'salvage';
    return {
      epoch: other.epoch,
      folderEpoch: own.folderEpoch,
      storeMode: 'salvage',
      phase: 'waiting',
      isFenced: isFromDrNode ? isFenced : other.isFenced,
      replicatedWallMs: isNext ? other.replicatedWallMs : 0,
    };
  }
  // The DR node itself, when it has been rebuilt, follows the voters of the primary site.
  const mayVote = isFromDrNode
    ? other.phase === 'returning' || !isFenced
    : other.storeMode === 'voter' && !other.isFenced;
  const storeMode = own.storeMode === 'replica' && mayVote ? 'voter' : own.storeMode;
  return storeMode === own.storeMode && isFenced === own.isFenced ? own : { ...own, isFenced, storeMode };
}

/** Returns a node's Raft ID from epoch 1 on. */
export function raftIdOf(nodeId: string, { epoch, storeMode }: EpochState): string {
  return `${nodeId}.${String(epoch)}${storeMode === 'salvage' ? '.salvage' : ''}`;
}

export interface StoreTopology {
  readonly own: { readonly id: string; readonly address: string };
  readonly peers: readonly { readonly id: string; readonly address: string; readonly location: string }[];
  readonly raftPort: number;
  /** The address at which rqlited listens behind its Raft guard. */
  readonly raftLoopback: string;
}

/**
 * Renders the line from which rqlited is started (firmware-config/services/rqlited-launcher.ts): the directory, the
 * peers to recover with or `-`, and flags that override the configured ones. Empty in epoch 0.
 */
export function renderLaunch(state: EpochState, topology: StoreTopology): string {
  const { own, peers, raftPort, raftLoopback } = topology;
  const { epoch, folderEpoch, storeMode } = state;
  if (epoch === 0) return '';
  const salvage = salvagePorts(raftPort);
  const { voter, replica } = epochPorts(raftPort, epoch);
  const port = String({ voter, sole: voter, replica, salvage: salvage.raft }[storeMode]);
  const [id, address] = [raftIdOf(own.id, state), `${own.address}:${port}`];
  const isAlone = storeMode === 'sole' || storeMode === 'salvage';
  return [
    folderEpoch === 0 ? '.' : `epoch-${String(folderEpoch)}`,
    isAlone ? JSON.stringify([{ id, address, non_voter: false }]) : '-',
    `-node-id=${id}`,
    `-raft-addr=${raftLoopback}:${port}`,
    `-raft-adv-addr=${address}`,
    // Two empty nodes must never bootstrap a cluster of their own.
    '-bootstrap-expect=0',
    `-join=${isAlone ? '' : peers.map((peer) => `${peer.address}:${String(voter)}`).join(',')}`,
    // rqlited exits after its last attempt, and a quorum may be missing for days.
    ...(isAlone ? [] : ['-join-attempts=100000000', '-join-interval=2s']),
    ...(storeMode === 'replica' ? ['-raft-non-voter'] : []),
    ...(storeMode === 'salvage' ? [`-http-addr=${own.address}:${String(salvage.http)}`] : []),
  ].join(' ');
}
