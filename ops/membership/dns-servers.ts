/** Asks DNS servers directly, and gives a new member those that were entered in the setup. */
import { Resolver } from 'node:dns/promises';
import { isIPv4 } from 'node:net';
import { replaceFile } from '#cluster/base/durable-file.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { networkSettingsPath } from '#firmware-config/paths/host-files.js';
import { renderNetwork, RESOLVER_FILE } from '#firmware-config/render/machine-network.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';

/** @param resolverFile The text of resolv.conf. */
export function parseDnsServers(resolverFile = ''): string[] {
  return [...resolverFile.matchAll(/^nameserver\s+(\S+)/gm)].map(([, server = '']) => server);
}

export function openResolver(servers: readonly string[]): Resolver {
  const resolver = new Resolver({ timeout: 1000, tries: 2 });
  resolver.setServers(servers);
  return resolver;
}

/** Rejects unless the server replies, if only with a refusal. Servers know this name without asking the internet. */
export async function probeDnsServer(server: string): Promise<void> {
  try {
    await openResolver([server]).resolvePtr('1.0.0.127.in-addr.arpa');
  } catch (error) {
    if (['ETIMEOUT', 'ECONNREFUSED'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

/**
 * Makes the servers part of an appliance's own network settings, where the Network page shows and changes them.
 * @param isFirstNode A machine that joins keeps the servers that it has, because it may stand at another location.
 */
export async function adoptDnsServers(
  { paths }: NodeConfig,
  offered: readonly string[],
  isFirstNode: boolean,
): Promise<void> {
  const dnsServers = offered.filter((server) => isIPv4(server));
  const settings = await readNetwork(paths);
  if (dnsServers.length === 0 || (settings.dnsServers.length > 0 && !isFirstNode)) return;
  // The settings go last, so that a repetition after a power cut still writes both.
  for (const { path, content, mode } of renderNetwork({ ...settings, dnsServers }, paths).toReversed())
    if (path === RESOLVER_FILE || path === networkSettingsPath(paths))
      await replaceFile(path, content, { mode });
}
