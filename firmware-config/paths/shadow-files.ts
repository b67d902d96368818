/** Paths of the shadow service on a DR node (ops/shadow). Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

export interface ShadowFiles {
  /** On disk, and private to the service. Empty unless a drill is running. */
  readonly folder: string;
  readonly runFolder: string;
  /** The panel can use this socket. */
  readonly socket: string;
  /** Holds the two sockets that the panel serves to the shadow service. */
  readonly gatewayFolder: string;
  readonly backupSocket: string;
  readonly drillKeySocket: string;
}

export function shadowFiles({ paths }: NodeConfig): ShadowFiles {
  const [runFolder, gatewayFolder] = [`${paths.run}/shadow`, `${paths.run}/shadow-gateway`];
  return {
    folder: dataPath(paths, 'shadow'),
    runFolder,
    socket: `${runFolder}/admin.sock`,
    gatewayFolder,
    backupSocket: `${gatewayFolder}/backup.sock`,
    drillKeySocket: `${gatewayFolder}/drill-key.sock`,
  };
}
