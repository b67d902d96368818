/** The contract of the node service's admin socket. An invalid parameter is rejected with NODE_BAD_COMMAND. */
import type { PeerStatus } from '../dr/epoch-keeper.js';
import type { EpochReport } from '../dr/epoch-state.js';
import type { NodeReport } from '../health/node-report.js';
import type { LossWindow } from '../health/replica-monitor.js';
import type { OwnershipStatus } from '../ownership/ownership.js';
import { method } from '../base/contract.js';
import { boolean, oneOf, optional, string, text } from '../base/params.js';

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
  /** Moves a promoted DR node to a later phase. */
  advanceDr: method({
    phase: oneOf('serving', 'returning', 'handingBack', 'waiting'),
  }).returns<EpochReport>(),
};

export type NodeServiceContract = typeof NODE_SERVICE_CONTRACT;
