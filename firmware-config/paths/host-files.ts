/** The files of the host service. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

export function hostFiles({
  paths,
}: NodeConfig): Readonly<Record<'folder' | 'runFolder' | 'socket', string>> {
  const runFolder = `${paths.run}/host`;
  return { folder: dataPath(paths, 'host'), runFolder, socket: `${runFolder}/admin.sock` };
}

/** The site's membership, which only root can read. It is empty on a site whose configs were written by hand. */
export function membershipFolder(node: Pick<NodeConfig, 'paths'>): string {
  return dataPath(node.paths, 'site');
}

/** The machine's network settings. They lie outside the config folder, because they outlive a reset of the node. */
export function networkSettingsPath({ config }: Pick<NodeConfig['paths'], 'config'>): string {
  return `${config}-network.json`;
}
