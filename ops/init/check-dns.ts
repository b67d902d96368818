/** Refuses answers with a host name that the machine could not look up. */
import { isIP } from 'node:net';
import { networkHints } from '#cluster/schema/network-hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { openResolver } from '../membership/dns-servers.js';
import { setupHints } from './hints.js';

interface DnsAnswers {
  readonly dnsServers?: readonly string[];
  readonly timeServer?: string;
  readonly trunk?: { readonly host: string };
}

function refuse(path: string, problem: string, fix: string): never {
  throw invalidConfig('setup', [{ path, problem, fix }]);
}

/** @throws CONFIG_INVALID */
export async function checkDnsAnswers(
  { dnsServers = [], timeServer, trunk }: DnsAnswers,
  machine: { readonly isAppliance: boolean; readonly dnsServers: readonly string[] },
): Promise<void> {
  if (!machine.isAppliance) {
    if (dnsServers.length > 0)
      refuse('dnsServers', 'is not managed by Wardline here', networkHints.networkUnmanaged.en);
    return;
  }
  const servers = dnsServers.length > 0 ? dnsServers : machine.dnsServers;
  const name = [timeServer, trunk?.host].find((host) => host !== undefined && isIP(host) === 0);
  if (name === undefined) return;
  if (servers.length === 0) refuse('dnsServers', `is needed to look up ${name}`, setupHints.dnsNeeded.en);
  // A carrier's name may have only SRV records, and the setup's test call tries it.
  if (name !== timeServer) return;
  await openResolver(servers)
    .resolve4(name)
    .catch(() =>
      refuse('timeServer', `${servers.join(', ')} gave no address for it`, setupHints.unknownName.en),
    );
}
