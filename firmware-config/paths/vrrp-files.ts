/** Paths of the files through which keepalived and the node service communicate, all in one tmpfs directory. Pure. */
import type { NodeConfig } from '../schema/node.js';

export interface VrrpFiles {
  readonly folder: string;
  readonly pid: string;
  readonly childPid: string;
  /** keepalived writes its state changes here, one per line. */
  readonly notifyFifo: string;
  /** The last states that the node service read from the FIFO. Emptied when keepalived starts. */
  readonly lastStates: string;
  /** Holds the reason why keepalived must not start here (services/reject-duplicate-node.ts). Empty if it may start. */
  readonly verdict: string;
  /** The track file of a home node's address. Its number is added to the instance's base priority. */
  weight(homeNodeId: string): string;
}

export function vrrpFiles(node: NodeConfig): VrrpFiles {
  const folder = `${node.paths.run}/keepalived`;
  return {
    folder,
    pid: `${folder}/keepalived.pid`,
    childPid: `${folder}/vrrp.pid`,
    notifyFifo: `${folder}/notify.fifo`,
    lastStates: `${folder}/last-states`,
    verdict: `${folder}/verdict`,
    weight: (homeNodeId) => `${folder}/${homeNodeId}.weight`,
  };
}

/** Returns the name of the keepalived instance for a home node's address. */
export function vrrpInstance(homeNodeId: string): string {
  return `V${homeNodeId}`;
}
