/** Gives this machine the address that the site config names, once the site has moved it (ADR 118). */
import { rm } from 'node:fs/promises';
import { findFileText, replaceFile } from '#cluster/base/durable-file.js';
import { findHostNetwork, withoutPrefix } from '#firmware-config/derive/network.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { networkSettingsPath } from '#firmware-config/paths/host-files.js';
import { vrrpFiles } from '#firmware-config/paths/vrrp-files.js';
import { NETWORKD_PREFIX, renderNetwork } from '#firmware-config/render/machine-network.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { findDefaultRoute, readLinks, type Run } from './read-links.js';
import { isApplied, proposalFile, StateFile, type FormerAddresses, type SiteState } from './state-files.js';

type Moves = Pick<SiteState, 'site' | 'moved'>;

const NETWORKD = ['systemd-networkd.socket', 'systemd-networkd.service'];

function listMoves({ moved = [] }: Moves, { nodeId }: NodeConfig): FormerAddresses[] {
  return moved.filter(({ hostId, address }) => hostId === nodeId && address !== undefined);
}

/** The former address must go, or it would stay the source of connections, which the other machines no longer admit. */
async function replaceInKernel(state: Moves, node: NodeConfig, run: Run, isNew: boolean): Promise<void> {
  const moves = listMoves(state, node);
  const wanted = findHostNetwork(state.site, node.nodeId);
  if (wanted === undefined) return;
  const device = ['dev', node.interface];
  const present = (await readLinks(run)).addresses.flatMap((one) =>
    one.interface === node.interface ? one.address : [],
  );
  const kept = [wanted.address, ...state.site.nodes.map(({ serviceAddress = '' }) => `${serviceAddress}/32`)];
  const stale = present.filter(
    (one) => !kept.includes(one) && moves.some(({ address }) => address === withoutPrefix(one)),
  );
  const add = (): Promise<string> => run('ip', 'address', 'replace', wanted.address, ...device);
  // It is added first, because an interface loses its routes with its last address.
  if (!present.includes(wanted.address)) await add();
  // The kernel may delete a subnet's other addresses with its first one, so that goes last, and the new one is added again.
  for (const address of stale.toReversed()) await run('ip', 'address', 'delete', address, ...device);
  if (stale.length > 0) await add();

  const route = await findDefaultRoute(run);
  if (route !== undefined && (route.device !== node.interface || route.gateway === wanted.gateway)) return;
  if (isNew || stale.length > 0 || route === undefined || moves.some((one) => one.gateway === route.gateway))
    await run('ip', 'route', 'replace', 'default', 'via', wanted.gateway, ...device, 'proto', 'static');
}

/**
 * For a machine whose interface is configured by its owner, by cloud-init or by DHCP. Until that configuration is changed
 * too, each boot brings the former address back, so the host service repeats this. It writes no file.
 */
export async function keepOwnAddress(state: Moves, node: NodeConfig, run: Run): Promise<void> {
  if (listMoves(state, node).length > 0 && (await readNetwork(node.paths)).service === undefined)
    await replaceInKernel(state, node, run, false);
}

/** Part of `wardline apply`. It is safe to repeat, also after a power cut. */
export async function takeOwnAddress(state: Moves, node: NodeConfig, run: Run): Promise<void> {
  const changeId = listMoves(state, node).at(-1)?.changeId;
  const wanted = findHostNetwork(state.site, node.nodeId);
  if (changeId === undefined || wanted === undefined) return;
  // The settings are written once for each move, because the Network page may change the gateway afterwards.
  const done = new StateFile<string>(node, 'moved');
  if ((await done.find()) === changeId) return keepOwnAddress(state, node, run);

  const settings = await readNetwork(node.paths);
  if (settings.service === undefined) await replaceInKernel(state, node, run, true);
  else {
    const files = renderNetwork({ ...settings, service: { ...settings.service, ...wanted } }, node.paths);
    for (const { path, content, mode } of files)
      if (path === networkSettingsPath(node.paths) || path.startsWith(NETWORKD_PREFIX))
        await replaceFile(path, content, { mode });
    // networkd is told to keep old addresses, and its restart leaves bonds and VLANs as they are.
    await run('systemctl', 'stop', ...NETWORKD);
    await replaceInKernel(state, node, run, true).finally(() => run('systemctl', 'start', ...NETWORKD));
  }
  await done.write(changeId);
}

/**
 * A node that boots during a change of addresses finds its service address on a partner that it does not recognise, and is
 * refused as a duplicate until its next boot (reject-duplicate-node.ts). This has the check repeated until the change is applied.
 */
export async function repeatDuplicateCheck(state: SiteState, node: NodeConfig): Promise<void> {
  const proposal = await proposalFile(node).find();
  if (proposal?.revision !== state.revision - 1 || (await isApplied(node, state))) return;
  const { verdict } = vrrpFiles(node);
  if ((await findFileText(verdict)) !== '') await rm(verdict, { force: true });
}
