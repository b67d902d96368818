/** Checks what a running machine can do without for months, but a starting one needs: its ports, the time and DNS. */
import { isIP } from 'node:net';
import type { NetworkSettings } from '#cluster/schema/network.js';
import type { StartOutcome } from '#cluster/schema/start-check.js';
import { RESOLVER_FILE, TIME_SOURCES_FILE } from '#firmware-config/render/machine-network.js';
import { parseDnsServers, probeDnsServer } from '../membership/dns-servers.js';
import { readLinks, readTimeSources } from '../membership/read-links.js';
import { found, listFailing, type Probes } from './probes.js';

export async function checkPorts(
  { run }: Probes,
  { service, management }: NetworkSettings,
): Promise<StartOutcome> {
  if (service === undefined) return found('notManaged');
  const needed = [...new Set([...service.ports, ...(management?.ports ?? [])])];
  const { devices } = await readLinks(run);
  const missing = needed.filter((name) => !devices.includes(name));
  return missing.length > 0 ? found('portMissing', missing) : found('portsPresent', needed);
}

export async function checkTime({ run }: Probes): Promise<StartOutcome> {
  const sources = (await readTimeSources(run)) ?? [];
  const namesIn = (wanted: string): string[] =>
    sources.flatMap(({ name, state }) => (state === wanted ? name : []));
  if (namesIn('selected').length > 0) return found('synchronised', namesIn('selected'));
  if (namesIn('reachable').length > 0) return found('timeRefused', namesIn('reachable'));
  return found('noTime', namesIn('unreachable'));
}

export async function checkDns({ run, findText }: Probes): Promise<StartOutcome> {
  const servers = parseDnsServers(await findText(RESOLVER_FILE));
  const silent = await listFailing(servers, probeDnsServer);
  if (silent.length > 0) return found('dnsSilent', silent);
  // chrony keeps the address that it once looked up, so a name that is gone shows only at the next start.
  const timeServers: readonly string[] =
    (await findText(TIME_SOURCES_FILE))?.match(/(?<=^server )\S+/gm) ?? [];
  const unknown = await listFailing(
    timeServers.filter((server) => isIP(server) === 0),
    (name) => run('getent', 'ahosts', name),
  );
  if (unknown.length > 0) return found('nameUnknown', unknown);
  return found(servers.length > 0 ? 'dnsAnswers' : 'noDns', servers);
}
