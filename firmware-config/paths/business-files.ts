/** Paths of the business process on a node. Pure. */
import type { NodeConfig } from '../schema/node.js';

export interface BusinessFiles {
  /** On tmpfs. Each socket is in a subfolder that belongs to the group of its client. */
  readonly runFolder: string;
  /** Serves `SELF_SERVICE_CONTRACT` to call control. */
  readonly callsSocket: string;
  /** Serves `BUSINESS_CONTRACT` to the panel. */
  readonly adminSocket: string;
}

export function businessFiles(node: NodeConfig): BusinessFiles {
  const runFolder = `${node.paths.run}/business`;
  return {
    runFolder,
    callsSocket: `${runFolder}/calls/admin.sock`,
    adminSocket: `${runFolder}/panel/admin.sock`,
  };
}
