/** Paths of the cluster certificates, the recorder and the key vault on a host. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

/**
 * The services whose keys a host generates and the site pins. The business process is not among them: no peer but
 * rqlited accepts its certificate.
 */
export const PKI_SERVICES = [
  'admin',
  'calls',
  'host',
  'node',
  'operator',
  'raft',
  'recorder',
  'store',
  'vault',
] as const;

export type PkiService = (typeof PKI_SERVICES)[number];

export function pkiFolder(node: NodeConfig): string {
  return `${node.paths.config}/pki`;
}

export function pkiFiles(
  node: NodeConfig,
  service: PkiService | 'business',
): Readonly<Record<'ca' | 'cert' | 'key', string>> {
  const folder = pkiFolder(node);
  return { ca: `${folder}/ca.pem`, cert: `${folder}/${service}.pem`, key: `${folder}/${service}-key.pem` };
}

export interface ServiceFiles {
  /** On disk, and private to the service. */
  readonly folder: string;
  /** On tmpfs. */
  readonly runFolder: string;
  readonly socket: string;
}

/** Call control can use the socket. */
export function recorderFiles(node: NodeConfig): ServiceFiles {
  const runFolder = `${node.paths.run}/recorder`;
  return { folder: dataPath(node.paths, 'recordings'), runFolder, socket: `${runFolder}/admin.sock` };
}

/** Only root can use the socket, which serves the `wardline vault` commands. */
export function vaultFiles(node: NodeConfig): ServiceFiles {
  const runFolder = `${node.paths.run}/vault`;
  return { folder: dataPath(node.paths, 'vault'), runFolder, socket: `${runFolder}/console.sock` };
}
