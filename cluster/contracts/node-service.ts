/** The contract of the node service's admin socket. An invalid parameter is rejected with NODE_BAD_COMMAND. */
import type { LineStatus } from '../base/carrier-lines.js';
import { method } from '../base/contract.js';
import { boolean, integer, oneOf, optional, string, text } from '../base/params.js';

/** cluster/ownership/ownership-state.ts describes the states. */
export type OwnershipStateName =
  | 'Other'
  | 'Preparing'
  | 'Doubting'
  | 'Yielding'
  | 'Damping'
  | 'Taker'
  | 'Settled'
  | 'Offering'
  | 'Leaving'
  | 'Superseded';

/**
 * - promoting: the old site may no longer write, and the store is being recovered.
 * - returning: the voters are being restored.
 * - handingBack: the fence is lifted. The DR site accepts calls until the primary site does.
 */
export type DrPhase = 'waiting' | 'promoting' | 'serving' | 'returning' | 'handingBack';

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
   * The unfinished work that this node has inherited is not held yet (dr/held-work.ts), so the node must send nothing. In a
   * drill this lasts until the failback, unless the primary site stops responding.
   */
  readonly mustHoldWork?: boolean;
  readonly salvage?: SalvageReport;
  /** If the epoch began with a takeover: the Raft ID that its sole voter had before. */
  readonly takenOverBy?: string;
  /** The epoch began with a takeover that lost no acknowledged write, so no unfinished work is held. */
  readonly isLossless?: boolean;
  /** The primary node of a single site has yet to receive its vote from the DR node. */
  readonly mustJoin?: boolean;
}

/** The node that must become the sole voter, and the epoch that this ends. */
export interface StoreTakeOver {
  readonly nodeId: string;
  readonly epoch: number;
}

/**
 * What rqlited's launcher found in the snapshots at its last start (docs/adr/0161).
 * - membersUnknown: the data is whole, but only an operator can say that the node is the sole voter.
 */
export type SnapshotReport =
  | { readonly state: 'repaired'; readonly wallMs: number }
  | { readonly state: 'membersUnknown' | 'unrepairable'; readonly snapshotId: string };

/** What the store of one node says about its Raft group. The Raft fields are empty if its rqlited does not respond. */
export interface StoreMember {
  readonly nodeId: string;
  readonly isWitness: boolean;
  /**
   * - member: a complete copy in the newest epoch. It may be behind.
   * - outdated: a copy of an earlier epoch, which is fenced.
   * - stopped: the node responds, but its rqlited does not.
   */
  readonly state: 'member' | 'learner' | 'outdated' | 'stopped' | 'unreachable';
  readonly epoch: number;
  readonly raftId: string;
  readonly memberRaftIds: readonly string[];
  /** Node IDs. The voters are sorted. */
  readonly leaderId: string;
  readonly voterIds: readonly string[];
  readonly lastLogIndex: number;
  /** The node should be merging its outdated copy, but has not opened it or has met an error. */
  readonly isMergeFailing: boolean;
  /** Only for the node that was asked. */
  readonly snapshot?: SnapshotReport;
}

/** What a node tells the other nodes. */
export interface EpochReport extends EpochState {
  readonly wallMs: number;
  /** rqlited runs with the identity that the state requires, has a leader and has caught up. */
  readonly isStoreReady: boolean;
  /** The member that rqlited was last seen to start as. */
  readonly raftId?: string;
  /** That member started empty, and has not been found equal to the leader's yet. */
  readonly isLearner?: boolean;
  /** The state that this node will enter as soon as another node has left the current epoch for it. */
  readonly proposal?: EpochState;
  /** What an operation on this node asks of another node. */
  readonly takeOver?: StoreTakeOver;
  /** The outdated replica is open, and its records are being merged. */
  readonly isMerging?: boolean;
  /** Why the node is not making progress. */
  readonly problem?: string;
}

export interface OwnershipStatus {
  readonly homeNodeId: string;
  readonly address: string;
  readonly state: OwnershipStateName;
  readonly generation: number;
  readonly holder: string;
  readonly isMaster: boolean;
  readonly isOnInterface: boolean;
  /**
   * This node is yielding the address because the partner is alive but its advertisements have not arrived for a
   * second.
   */
  readonly isPathLost: boolean;
  /** Time since the partner's heartbeat last advanced. Absent if it never has. */
  readonly partnerSilentMs?: number;
  /** Why the partner is not ready to receive the address. Absent if it is ready. */
  readonly partnerUnreadyReason?: string;
}

export interface DaemonHealth {
  readonly name: string;
  /** `starting` means that the daemon responds but is not ready yet. */
  readonly state: 'up' | 'starting' | 'down';
  /** Human-readable detail, such as "leader of term 3" or "replica of 10.77.0.2 in sync". */
  readonly detail: string;
  /** When the daemon entered this state, as far as this process or the daemon knows. */
  readonly sinceWallMs?: number;
  /** Set if the daemon is down although its process exists: it accepts connections but does not respond. */
  readonly isSilent?: true;
}

/** What was measured about the loss of some nodes. */
export interface LossWindow {
  /** Since the last of those nodes responded. */
  readonly respondedMs: number;
  /** An upper bound: from the last moment at which the replica had every write, to the first poll that they all missed. */
  readonly rpoMs: number | null;
}

export interface ReplicaStatus {
  readonly nodeId: string;
  /** The store has answered within the last few seconds, with or without a leader. */
  readonly isResponding: boolean;
  /** The time and content of its last answer. */
  readonly answeredWallMs: number;
  readonly isLeader: boolean;
  readonly term: number;
  readonly appliedIndex: number;
  /** Log entries that the last known leader had applied and this replica has not. */
  readonly behindEntries: number;
  /** The age of the oldest of those entries, accurate to one poll interval. */
  readonly lagMs: number;
}

export interface ReportedAddress {
  readonly address: string;
  /** Whether this node currently holds the address. */
  readonly isHeld: boolean;
  /** The partner holds the address, but its VRRP advertisements do not reach this node. */
  readonly isPathLost?: boolean;
  /** Incremented at each change of owner. Absent if the address is not shared with a partner. */
  readonly generation?: number;
}

/** A voting-only node, as seen from this node. */
export interface ReportedVoter {
  readonly nodeId: string;
  readonly isUp: boolean;
}

/**
 * - stolenCpu: the hypervisor gave the CPU to other machines.
 * - memory: processes waited for memory.
 * - busyCpu: other processes of this machine had the CPU.
 * - paused: the kernel counted no delay, as during a snapshot, or on a hypervisor that does not report stolen time.
 */
export const STALL_CAUSES = ['stolenCpu', 'memory', 'busyCpu', 'paused'] as const;
export type StallCause = (typeof STALL_CAUSES)[number];

/** A node's own stalls in the last five minutes, if they are frequent or takeovers are damped (docs/adr/0084). */
export interface StallReport {
  /** 0 if only the partner stalls. */
  readonly count: number;
  readonly longestMs: number;
  /** How long a node may be silent before its address is taken over. 0 if takeovers are not damped. */
  readonly patienceMs: number;
  readonly cause?: StallCause;
}

export interface NodeReport {
  readonly summary: string;
  readonly daemons: readonly DaemonHealth[];
  readonly serviceAddresses: readonly ReportedAddress[];
  readonly voters: readonly ReportedVoter[];
  /** The stores of all nodes, as seen from this node. */
  readonly replicas?: readonly ReplicaStatus[];
  /** When this node became isolated (cluster/site-role), or null if it is not isolated. */
  readonly isolatedSinceWallMs: number | null;
  /** Whether this node is fenced because the DR site serves the hospital. */
  readonly isFenced: boolean;
  readonly stalls?: StallReport | undefined;
  /** Absent if no dedicated line ends at this node. */
  readonly lines?: readonly LineStatus[];
}

export interface PeerStatus {
  readonly nodeId: string;
  /** The time since the last response; null if there has been none since the node service started. */
  readonly silentMs: number | null;
  /** How far the peer's clock was ahead of this node's. */
  readonly clockAheadMs: number;
  /** Null unless the peer has responded within the last few seconds. */
  readonly report: EpochReport | null;
}

export interface NodeServiceStatus extends NodeReport {
  /** Empty if the node has no partner. */
  readonly ownership: readonly OwnershipStatus[];
}

/** A node's view of the site's epoch, and the evidence for a promotion. */
export interface DrStatus {
  readonly nodeId: string;
  readonly isDrNode: boolean;
  readonly layout: string;
  readonly own: EpochReport;
  /** The nodes of the other site. */
  readonly peers: readonly PeerStatus[];
  readonly hasLeader: boolean;
  /** Why this node's rqlited cannot be queried. */
  readonly storeProblem?: string;
  /** The rqlited that responds has not been restarted for the node's epoch yet. */
  readonly isOldStoreRunning?: boolean;
  /** The loss of the other site; absent if that has not responded since the node service started. */
  readonly loss?: LossWindow;
  /** The time since the local replica was last in sync; null if it has not been since the node service started. */
  readonly outOfSyncMs: number | null;
  /** The start of the newest call in the local replica. */
  readonly newestCallWallMs: number | null;
  readonly storeBytes: number;
  readonly freeBytes: number;
}

export const NODE_SERVICE_CONTRACT = {
  /** Confirms that the DR site is not serving the hospital, which ends this node's isolation. Returns the node ID. */
  confirm: method({}).returns<{ readonly confirmed: string }>(),
  status: method({}).returns<NodeServiceStatus>(),
  /** Moves a service address, identified by its home node, from this node to the partner. */
  move: method({ homeNodeId: string }).returns<{ readonly moved: string }>(),
  /** Requests the restart of a service, and returns once the request has been picked up. */
  restart: method({ service: string }).returns<{ readonly restarted: string }>(),
  drStatus: method({}).returns<DrStatus>(),
  /** Starts a promotion on a DR node, once for each `promotionId`. Only a failback reverses it. */
  promote: method({
    promotionId: text(64),
    isOverride: boolean,
    isDrill: optional(boolean),
  }).returns<EpochReport>(),
  /** Asks the store of every node. It needs no quorum. */
  storeMembers: method({}).returns<readonly StoreMember[]>(),
  /** Returns the last log index that the database of a node has applied. */
  storeIndex: method({ nodeId: string }).returns<number>(),
  /** Refuses if no other running node has a complete copy of the store. */
  checkStoreLoss: method({ hostId: string }).returns<null>(),
  /** Sets this node's Raft directory aside, and rejoins as a learner. Refuses for the only or the newest copy. */
  rebuildReplica: method({}).returns<EpochReport>(),
  /** Ends `epoch`, with this node as the sole voter of the next. Every other node must respond. */
  takeOverStore: method({ epoch: integer(0) }).returns<EpochReport>(),
  /**
   * Returns null if `requiredId` and every running node are the members that they should be, or the takeover that it
   * has started. Otherwise it fails with STORE_NOT_SETTLED.
   */
  settleStore: method({ requiredId: optional(string) }).returns<StoreTakeOver | null>(),
  /** Moves a promoted DR node to a later phase. */
  advanceDr: method({
    phase: oneOf('serving', 'returning', 'handingBack', 'waiting'),
  }).returns<EpochReport>(),
};

export type NodeServiceContract = typeof NODE_SERVICE_CONTRACT;
//use
//use
//use
//use
//use
//use
//use
