/**
 * "Will it come back by itself?" Tries what this machine's next start depends on, and changes nothing but the
 * recorded route to Tang. It needs the disks and the TPM, which the host service's sandbox hides, so
 * wardline-start-check.timer runs it.
 */
import type { Clock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { VaultConsoleContract } from '#cluster/contracts/vault-console.js';
import {
  START_TOPICS,
  type StartCheck,
  type StartOutcome,
  type StartReport,
  type StartTopic,
} from '#cluster/schema/start-check.js';
import { findVault } from '#firmware-config/derive/vaults.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { vaultFiles } from '#firmware-config/paths/recording-files.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { findMember } from '../network/linux-network.js';
import { checkBootDisks, checkUnlocking } from './check-disks.js';
import { checkDns, checkPorts, checkTime } from './check-network.js';
import { checkCertificates, checkVault } from './check-services.js';
import { found, machineProbes } from './probes.js';

const DEADLINE_MS = 60_000;

/** Never rejects: a check that fails has the finding `unchecked`. */
export async function runStartChecks(clock: Clock): Promise<StartReport> {
  const { paths } = DEFAULTS;
  const probes = machineProbes(clock);
  const steps: Record<StartTopic, () => Promise<StartOutcome | undefined>> = {
    unlocking: () => checkUnlocking(probes),
    bootDisks: () => checkBootDisks(probes),
    ports: async () => checkPorts(probes, await readNetwork(paths)),
    // The setup asks for the time server.
    time: async () => (await findMember(paths)) && checkTime(probes),
    dns: () => checkDns(probes),
    async certificates() {
      const member = await findMember(paths);
      return member && checkCertificates(probes, member.node, clock.wallMs());
    },
    async vault() {
      const member = await findMember(paths);
      if (member === undefined || findVault(member.site, member.node.nodeId) === undefined) return undefined;
      const path = vaultFiles(member.node).socket;
      const vault = socketClient<VaultConsoleContract>({ path, deadlineMs: DEADLINE_MS, clock });
      return checkVault(probes, member.node, (await vault('status').catch(() => undefined))?.state);
    },
  };
  const checks: StartCheck[] = [];
  for (const topic of START_TOPICS) {
    const outcome = await steps[topic]().catch((error: unknown) => {
      // The report reaches every user as an alarm, and an error may quote a file.
      process.stderr.write(`${topic}: ${describeErrorChain(error)}\n`);
      return found('unchecked');
    });
    if (outcome !== undefined) checks.push({ topic, ...outcome });
  }
  return { checkedWallMs: Math.floor(clock.wallMs()), checks };
}
