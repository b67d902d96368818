/** Paths of the state folders of the lab sites on this host, and of the files in them. Pure. */
import { BOX_ID_PATTERN } from './box-plan.js';

/** On disk rather than under /run, because machines mount over /run and their disks are image files. */
export const STATE_ROOT = '/var/tmp/wardline-lab';

export function stateFolderOf(boxId: string): string {
  return `${STATE_ROOT}/${boxId}`;
}

/** Unix socket on which the owner process of a lab site accepts commands (cluster/base/local-rpc). */
export function commandSocketOf(boxId: string): string {
  return `${stateFolderOf(boxId)}/lab.sock`;
}

/** Unix socket that leads to the panels of a lab site, served from inside its hub. */
export function panelSocketOf(boxId: string): string {
  return `${stateFolderOf(boxId)}/panel.sock`;
}

/** Prefix of the claim folder of a lab site that is being created. No box ID begins with a dot. */
export const CLAIM_PREFIX = '.claim-';

export function isBoxId(name: string): boolean {
  return BOX_ID_PATTERN.test(name);
}
