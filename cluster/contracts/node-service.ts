/** The contract of the node service's admin socket. An invalid parameter is rejected with NODE_BAD_COMMAND. */
import type { NodeReport } from '../health/node-report.js';
import type { OwnershipStatus } from '../ownership/ownership.js';
import { method } from './contract.js';
import { string } from './params.js';

export interface NodeServiceStatus extends NodeReport {
  /** Empty if the node has no partner. */
  readonly ownership: readonly OwnershipStatus[];
}

export const NODE_SERVICE_CONTRACT = {
  /** Confirms that the DR site is not serving the hospital, which ends this node's isolation. Returns the node ID. */
  confirm: method({}).returns<{ readonly confirmed: string }>(),
  status: method({}).returns<NodeServiceStatus>(),
  /** Moves a service address, identified by its home node, from this node to the partner. */
  move: method({ homeNodeId: string }).returns<{ readonly moved: string }>(),
  /** Requests the restart of a service, and returns once the request has been picked up. */
  restart: method({ service: string }).returns<{ readonly restarted: string }>(),
};

export type NodeServiceContract = typeof NODE_SERVICE_CONTRACT;
