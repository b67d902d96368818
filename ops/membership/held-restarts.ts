/**
 * The restarts that a removal has put off, because calls depend on those services (ADR 61). The files are on tmpfs,
 * because a boot starts every service with the new config.
 */
import { rm } from 'node:fs/promises';
import { findFileText, replaceFile } from '#cluster/base/durable-file.js';
import { hostsOf } from '#firmware-config/derive/site-nodes.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { removedAddressesPath, renderRemovedAddresses } from '#firmware-config/render/nftables.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { carriesCalls } from './plan-restarts.js';
import type { SiteState } from './state-files.js';

export interface HeldRestarts {
  readonly units: readonly string[];
  /** The addresses that have left the site, and that those services still trust or serve. */
  readonly addresses: readonly string[];
  /** The restart has been requested. */
  readonly isReleased?: true;
}

export interface RestartFacts {
  readonly state: Pick<SiteState, 'site' | 'revocation'>;
  /** This host applies `state.revocation` for the first time. */
  readonly isRevoking: boolean;
  /** False during an upgrade, and before a machine's first start. */
  readonly isServing: boolean;
  readonly held: HeldRestarts | undefined;
  /** The units whose files have changed. */
  readonly due: readonly string[];
}

/** Divides the restarts into those for now and those that wait for the node's turn. Pure. */
export function decideRestarts({ state, isRevoking, isServing, held, due }: RestartFacts): {
  readonly now: readonly string[];
  readonly later: HeldRestarts | undefined;
} {
  const { site, revocation } = state;
  const all = [...new Set([...due, ...(held?.units ?? [])])];
  const units = all.filter(carriesCalls);
  const isHolding = isServing && (held === undefined ? isRevoking : held.isReleased !== true);
  if (revocation === undefined || !isHolding || units.length === 0) return { now: all, later: undefined };
  const used = hostsOf(site).flatMap(({ address, serviceAddress }) => [address, serviceAddress]);
  const addresses = [...new Set([...(held?.addresses ?? []), ...revocation.addresses])];
  return {
    now: all.filter((unit) => !carriesCalls(unit)),
    later: { units, addresses: addresses.filter((address) => !used.includes(address)) },
  };
}

const pathOf = (node: NodeConfig): string => `${hostFiles(node).runFolder}/held-restarts.json`;

export async function findHeld(node: NodeConfig): Promise<HeldRestarts | undefined> {
  const text = await findFileText(pathOf(node));
  return text === undefined ? undefined : (JSON.parse(text) as HeldRestarts);
}

/** The packet filter must be loaded again afterwards. */
export async function saveHeld(node: NodeConfig, held: HeldRestarts | undefined): Promise<void> {
  if (held === undefined) {
    for (const path of [removedAddressesPath(node), pathOf(node)]) await rm(path, { force: true });
    return;
  }
  await replaceFile(pathOf(node), JSON.stringify(held));
  await replaceFile(removedAddressesPath(node), renderRemovedAddresses(held.addresses));
}

/**
 * Has the next `wardline apply` make the held restarts, together with those of `units`.
 * @returns False if none is held.
 */
export async function releaseHeld(node: NodeConfig, units: readonly string[]): Promise<boolean> {
  const held = await findHeld(node);
  if (held !== undefined)
    await saveHeld(node, { ...held, units: [...held.units, ...units], isReleased: true });
  return held !== undefined;
}
