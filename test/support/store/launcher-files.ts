import type { LauncherFiles } from '#firmware-config/services/rqlited-launcher.js';
import { projectRoot } from '../project-files.js';

export const REPAIR_PROGRAM = {
  node: process.execPath,
  repair: `${projectRoot}/dist/cluster/store/snapshots/repair-main.js`,
};

/** Returns the paths for an rqlited's launcher that keeps its files in one folder. */
export function launcherFiles(folder: string): LauncherFiles {
  return { epoch: `${folder}/epoch`, launched: `${folder}/launched`, ...REPAIR_PROGRAM };
}
