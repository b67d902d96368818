/** Removes a machine that is switched off or has been reset. Calls must not overlap with other changes of the site. */
import { isDrServing } from '#cluster/site-role/site-role-monitor.js';
import { hostsOf } from '#firmware-config/derive/site-nodes.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { membershipErrors } from './errors.js';
import { planRemoval } from './shrink-site.js';
import { getFullState, stateFile, type FullState } from './state-files.js';

export interface RemovalOptions {
  readonly node: NodeConfig;
  /** Whether the host service of an admitted host responds. */
  readonly isRunning: (hostId: string) => Promise<boolean>;
}

/** @throws REMOVAL_..., CONFIG_INVALID */
export async function checkRemoval(
  options: RemovalOptions,
  hostId: string,
  keepsServiceAddress = false,
): Promise<FullState> {
  const { node, isRunning } = options;
  const state = await getFullState(node);
  const next = await planRemoval(state, hostId, keepsServiceAddress);
  const hostIds = hostsOf(state.site).map(({ id }) => id);
  const running = await Promise.all(hostIds.map(isRunning));
  if (running[hostIds.indexOf(hostId)] === true) throw membershipErrors.REMOVAL_HOST_RUNNING({ hostId });
  // A second absence suggests a network fault, in which the machine may be alive and serving calls.
  // Once the DR site serves, the primary site is known to be lost, and its nodes are fenced if they return.
  const lostLocation = isDrServing(siteRoleFile(node)) ? 'site' : undefined;
  const absent = hostsOf(state.site).find(
    ({ id, location }, index) => id !== hostId && location !== lostLocation && running[index] !== true,
  );
  if (absent !== undefined) throw membershipErrors.REMOVAL_HOST_DOWN({ hostId: absent.id });
  return next;
}

/**
 * Writes the next revision. It is safe to repeat, and cannot be undone.
 * @throws The errors of `checkRemoval`.
 */
export async function removeHost(
  options: RemovalOptions,
  hostId: string,
  keepsServiceAddress = false,
): Promise<void> {
  if ((await getFullState(options.node)).publicKeys[hostId] === undefined) return;
  await stateFile(options.node).write(await checkRemoval(options, hostId, keepsServiceAddress));
}
