/** The files of the host service. Pure. */
import type { NodeConfig } from '../schema/node.js';

export function hostFiles({
  paths,
}: NodeConfig): Readonly<Record<'folder' | 'runFolder' | 'socket', string>> {
  const runFolder = `${paths.run}/host`;
  return { folder: `${paths.data}/host`, runFolder, socket: `${runFolder}/admin.sock` };
}
