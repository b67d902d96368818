/** The files of an upgrade on one machine. Both releases read them, so their formats must stay compatible. */
import { readlink } from 'node:fs/promises';
import { basename } from 'node:path';
import type { UpgradeRequest } from '#cluster/contracts/upgrade.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { StateFile } from '../membership/state-files.js';
import { compareVersions } from '../release/release.js';
import { findSignedVersion, readReleaseKeys } from '../release/signature.js';
import { upgradeErrors } from './errors.js';

/**
 * A spare steps back no further. It may become a vault host, so raise this with every fix to a vault host's defences.
 */
const OLDEST_FOR_SPARE = '1.3.0';

/** Written only by the host service. The job removes a request that must be checked again. */
export const requestFile = (node: NodeConfig): StateFile<UpgradeRequest> =>
  new StateFile(node, 'upgrade-request');

export async function readActiveVersion(node: NodeConfig): Promise<string> {
  return basename(await readlink(node.paths.wardline));
}

/**
 * Verifies a package against this machine's release keys, which only root can change.
 * @returns Its version, which is that of the active release or newer, unless `mayBeOlder` is set.
 * @throws UPGRADE_NO_KEY, UPGRADE_BAD_SIGNATURE, UPGRADE_NOT_NEWER, UPGRADE_LAB_ONLY
 */
export async function verifyPackage(
  node: NodeConfig,
  path: string,
  { mayBeOlder = false } = {},
): Promise<string> {
  const keys = await readReleaseKeys(node.paths);
  if (keys.length === 0) throw upgradeErrors.UPGRADE_NO_KEY();
  const version = await findSignedVersion(path, keys);
  if (version === undefined) throw upgradeErrors.UPGRADE_BAD_SIGNATURE();
  const active = await readActiveVersion(node);
  // An older release is signed too, and may have known vulnerabilities.
  const mayStepBack = mayBeOlder && compareVersions(version, OLDEST_FOR_SPARE) >= 0;
  if (!mayStepBack && compareVersions(version, active) < 0)
    throw upgradeErrors.UPGRADE_NOT_NEWER({ version, active });
  if (version.endsWith('.lab') && !active.endsWith('.lab')) throw upgradeErrors.UPGRADE_LAB_ONLY({ version });
  return version;
}
