/** The steps on the local machine that the first node and a joining machine share. */
import { existsSync } from 'node:fs';
import { chmod, mkdir, stat } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import { MemberFiles } from '#cluster/dr/member-files.js';
import { epochFiles } from '#firmware-config/paths/epoch-files.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { getHost, hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { decideHostProblems } from '#firmware-config/preflight/decide-host-problems.js';
import { readHostFacts } from '#firmware-config/preflight/read-host-facts.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { describeProblem } from '#cluster/schema/problems.js';
import { parseRqlitedMajor } from '../release/find-rqlited.js';
import { ACTIVE_RELEASE } from '../release/release.js';
import { replaceRendered } from './apply.js';
import type { Admission } from './contract.js';
import { adoptDnsServers } from './dns-servers.js';
import { membershipErrors } from './errors.js';
import { applyCommand, readRelease } from './installed.js';
import { SEED_FILES } from './invitations.js';
import { createPrivatePem, keysFile, mapKeys, stateFile, toPublicPem, type HostKeys } from './state-files.js';

const APPLY_DEADLINE_MS = 600_000;

/** Returns the config of a machine that was installed from the package. */
export function packagedNode(fields: Partial<NodeConfig> = {}): NodeConfig {
  const paths = { node: `${ACTIVE_RELEASE}/bin/node`, rqlited: `${ACTIVE_RELEASE}/bin/rqlited` };
  return parseNode({ version: 1, nodeId: 'a', paths, ...fields });
}

/** True also on a node that was set up by hand. */
export async function isMember(): Promise<boolean> {
  return (
    existsSync(`${DEFAULTS.paths.config}/site.json`) || (await stateFile(packagedNode()).find()) !== undefined
  );
}

/** @throws SITE_ALREADY_MEMBER */
export async function assertUnused(): Promise<void> {
  if (await isMember()) throw membershipErrors.SITE_ALREADY_MEMBER();
}

export function listAddresses(): { name: string; address: string; cidr: string }[] {
  return Object.entries(networkInterfaces()).flatMap(([name, all = []]) =>
    all
      .filter(({ family, internal }) => family === 'IPv4' && !internal)
      .map(({ address, cidr }) => ({ name, address, cidr: cidr ?? '' })),
  );
}

/** Returns this machine's public keys. They are kept, so that an interrupted command can use its token again. */
export async function ensureKeys(node: NodeConfig): Promise<HostKeys> {
  // The services must be able to pass through this folder; only the one below it is private.
  await mkdir(node.paths.data, { recursive: true });
  const keys = (await keysFile(node).find()) ?? mapKeys(createPrivatePem);
  await keysFile(node).write(keys);
  return mapKeys((service) => toPublicPem(keys[service]));
}

/**
 * Runs the preflight check, and returns the machine's node config.
 * @throws SITE_HOST_UNFIT
 */
export async function checkMachine(site: Site, hostId: string, clock: Clock): Promise<NodeConfig> {
  const { address, serviceAddress } = getHost(site, hostId);
  const addresses = listAddresses();
  const found = packagedNode({
    nodeId: hostId,
    interface: (addresses.find((one) => one.address === address) ?? addresses[0])?.name ?? DEFAULTS.interface,
    rqlitedMajor: parseRqlitedMajor((await readRelease()).rqlited) ?? DEFAULTS.rqlitedMajor,
  });
  const { mtimeMs: builtAtMs } = await stat(`${ACTIVE_RELEASE}/release.json`);
  const facts = await readHostFacts({ site, node: found, wallMs: clock.wallMs(), builtAtMs });
  const ssh = facts.heldPorts.find(
    ({ program, address }) => program === 'sshd' && !/^(127\.|::1$)/.test(address),
  );
  const node = { ...found, sshPort: ssh?.port ?? found.sshPort };
  const relevant = {
    ...facts,
    arpAnswers: facts.arpAnswers.filter((one) => one.address !== address || address !== serviceAddress),
    // The time server is configured afterwards, and the panel has an alarm for a wrong clock.
    isClockSynchronised: true,
  };
  const problems = decideHostProblems(relevant, site, node);
  if (problems.length === 0) return node;
  const list = problems.map((problem) => `  ${describeProblem(problem)}`).join('\n');
  throw membershipErrors.SITE_HOST_UNFIT({ hostId, list, problems });
}

/** Runs `wardline apply`, and returns when the services have started. */
export async function runApply(node: NodeConfig, clock: Clock): Promise<void> {
  await runCommand(applyCommand(node), { clock, deadlineMs: APPLY_DEADLINE_MS, inOwnSession: true });
}

/** Makes the machine a member. `runApply` then starts it. */
export async function saveAdmission(node: NodeConfig, { state, seeds }: Admission): Promise<void> {
  const { config } = node.paths;
  await replaceRendered({ path: `${config}/node.json`, content: JSON.stringify(node) });
  for (const name of SEED_FILES) {
    const content = seeds[name];
    if (content !== undefined)
      await replaceRendered({ path: `${config}/${name}`, content, isSecret: name !== 'routing.json' });
  }
  if (existsSync('/etc/wardline-appliance'))
    await adoptDnsServers(node, state.dnsServers ?? [], hostsOf(state.site).length === 1);
  // Only the first machine may found a store. The user of rqlited must be able to see that this is another one.
  if (hostsOf(state.site).length > 1) {
    const files = epochFiles(node);
    await new MemberFiles(files).markFounded();
    await chmod(files.folder, 0o755);
  }
  await stateFile(node).write(state);
}
