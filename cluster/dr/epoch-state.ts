/**
 * The durable DR state of a node, and the decisions about it (continuity rule 22, docs/adr/0055). Pure.
 *
 * The epoch counts promotions and takeovers (docs/adr/0126). Each epoch has its own Raft port and node IDs, so rqlited processes of different epochs
 * cannot reach each other.
 *
 *     DR node:      waiting ──► promoting ──► serving ──► returning ──► handingBack ──► waiting
 *       its store:  voter       sole          sole        sole          sole            voter
 *
 *     other nodes:  voter ──higher epoch──► salvage ──merged──► replica ──failback──► voter
 *
 * In the single layout the DR node ends a failback as a replica, so that the primary node is the only voter again.
 */
import { epochPorts, renderJoinFlags, salvagePorts, type StoreTopology } from '../base/epoch-ports.js';
import type { DrPhase, EpochReport, EpochState } from '../contracts/node-service.js';

/** Whether the primary site may serve the hospital while the DR site is in this phase. */
export function isPrimarySiteActive(phase: DrPhase): boolean {
  return phase === 'waiting' || phase === 'handingBack';
}

export const FIRST_EPOCH: EpochState = {
  epoch: 0,
  folderEpoch: 0,
  storeMode: 'voter',
  phase: 'waiting',
  isFenced: false,
  replicatedWallMs: 0,
};

/**
 * Returns the state of a node that has heard from another node.
 * @param isSingle The layout is single.
 */
export function decideAfterReport(
  own: EpochState,
  other: EpochState,
  isFromDrNode: boolean,
  isSingle = false,
): EpochState {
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
      ...(isNext && other.isLossless === true ? { isLossless: true } : {}),
      ...(other.takenOverBy === undefined ? {} : { takenOverBy: other.takenOverBy }),
    };
  }
  // This node was promoted without having heard of a takeover, so two stores have this epoch. The serving one prevails.
  if (own.storeMode === 'sole' && own.takenOverBy === undefined && other.takenOverBy !== undefined)
    return { ...own, epoch: own.epoch + 1 };
  // The DR node itself, when it has been rebuilt, follows the voters of the primary site.
  const mayVote = isFromDrNode
    ? other.phase === 'returning' || !isFenced
    : !isSingle && other.storeMode === 'voter' && !other.isFenced;
  const storeMode = own.storeMode === 'replica' && mayVote ? 'voter' : own.storeMode;
  if (isSingle && storeMode !== own.storeMode) return { ...own, isFenced, storeMode, mustJoin: true };
  return storeMode === own.storeMode && isFenced === own.isFenced ? own : { ...own, isFenced, storeMode };
}

/** Returns the state in which a node is the sole voter of the next epoch. */
export function planTakeOver(state: EpochState, raftId: string, isLossless: boolean): EpochState {
  const isServing = state.phase !== 'waiting';
  return {
    ...state,
    epoch: state.epoch + 1,
    storeMode: 'sole',
    isFenced: false,
    replicatedWallMs: 0,
    takenOverBy: raftId,
    isLossless,
    isDrill: isServing && state.isDrill === true,
    mustHoldWork: !isLossless || (isServing && state.mustHoldWork === true),
  };
}

/**
 * Adds the two halves of a takeover to `decideAfterReport`. The other nodes leave the old epoch first, and the node that
 * takes over follows when it hears so. In the other order it could lose power in between, and return with an outdated
 * copy that outranks the store in use.
 * @param self.raftId Undefined until rqlited has been started.
 */
export function decideAfterQuery(
  own: EpochState,
  report: EpochReport,
  self: { readonly nodeId: string; readonly raftId: string | undefined; readonly isSingle: boolean },
  isFromDrNode: boolean,
): EpochState {
  const { proposal, takenOverBy } = report;
  if (report.epoch === own.epoch + 1 && takenOverBy?.split('.')[0] === self.nodeId) {
    if (self.raftId === undefined) return own;
    if (self.raftId === takenOverBy) return planTakeOver(own, takenOverBy, report.isLossless === true);
  }
  return decideAfterReport(
    own,
    proposal?.epoch === own.epoch + 1 ? proposal : report,
    isFromDrNode,
    self.isSingle,
  );
}

/** Returns the state of a node whose site may have gained or lost machines since the state was saved. */
export function decideForLayout(state: EpochState, { peers, hasLease }: StoreTopology): EpochState {
  if (hasLease === true && state.storeMode === 'replica') return { ...state, storeMode: 'voter' };
  return state.isFenced && !peers.some(({ location }) => location === 'dr')
    ? { ...state, isFenced: false }
    : state;
}

/** Returns a node's Raft ID from epoch 1 on. The launcher appends the tag of the Raft directory. */
export function raftIdOf(nodeId: string, { epoch, storeMode }: EpochState): string {
  return `${nodeId}.${String(epoch)}${storeMode === 'salvage' ? '.salvage' : ''}`;
}

/** Returns the epoch of a Raft ID, such as `a`, `a.2` or `a.2.5f03c1de`. */
export function epochOfRaftId(raftId: string): number {
  return Number(raftId.split('.')[1] ?? 0);
}

/**
 * Renders the line from which rqlited is started (firmware-config/services/rqlited-launcher.ts): the directory, the
 * peers to recover with or `-`, and flags that override the configured ones. Empty in epoch 0.
 */
export function renderLaunch(state: EpochState, topology: StoreTopology): string {
  const { own, peers, raftPort, raftLoopback, isSingle = false } = topology;
  const { epoch, folderEpoch, storeMode, isFenced } = state;
  if (epoch === 0) return '';
  const salvage = salvagePorts(raftPort);
  const { voter, replica } = epochPorts(raftPort, epoch);
  const port = String({ voter, sole: voter, replica, salvage: salvage.raft }[storeMode]);
  const [id, address] = [raftIdOf(own.id, state), `${own.address}:${port}`];
  const isAlone = storeMode === 'sole' || storeMode === 'salvage';
  // After a failback, the only voter of a single site must start without its DR node.
  const isOnlyVoter = isSingle && storeMode === 'voter' && !isFenced && state.mustJoin !== true;
  const joins = !isAlone && !isOnlyVoter && peers.length > 0;
  return [
    folderEpoch === 0 ? '.' : `epoch-${String(folderEpoch)}`,
    isAlone ? JSON.stringify([{ id, address, non_voter: false }]) : '-',
    `-node-id=${id}`,
    `-raft-addr=${raftLoopback}:${port}`,
    `-raft-adv-addr=${address}`,
    // Two empty nodes must never bootstrap a cluster of their own.
    '-bootstrap-expect=0',
    ...(joins ? renderJoinFlags(topology, epoch) : ['-join=']),
    ...(storeMode === 'replica' && joins ? ['-raft-non-voter'] : []),
    ...(storeMode === 'salvage' ? [`-http-addr=${own.address}:${String(salvage.http)}`] : []),
  ].join(' ');
}

/** Returns whether an rqlited that was started from `launched` needs no restart for `launch`. One that has joined already needs no list to join. */
export function isLaunchCurrent(launched: string, launch: string): boolean {
  return launched === launch || (launch.endsWith(' -join=') && launched.startsWith(launch));
}
