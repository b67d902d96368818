/** Paths through which the node service tells rqlited its identity (cluster/dr). Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

export interface EpochFiles {
  /** On disk, written by the node service. */
  readonly folder: string;
  readonly epoch: string;
  /** On tmpfs, written by rqlited's launcher. */
  readonly runFolder: string;
  readonly launched: string;
}

export function epochFiles({ paths }: NodeConfig): EpochFiles {
  const [folder, runFolder] = [dataPath(paths, 'node'), `${paths.run}/rqlite`];
  return { folder, epoch: `${folder}/epoch`, runFolder, launched: `${runFolder}/launched` };
}
