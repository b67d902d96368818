/** Runs the firewall guard and the freeze guard for the life of the process. */
import { readFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { every } from '#cluster/base/every.js';
import { runCommand } from '#cluster/base/run-command.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import type { FirewallStatus, HostServiceStatus, HostStatus } from '#cluster/contracts/host.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { vrrpFiles } from '#firmware-config/paths/vrrp-files.js';
import { nftablesPath } from '#firmware-config/render/nftables.js';
import { FirewallGuard } from './firewall-guard.js';
import { FreezeGuard, type WatchedProcess } from './freeze-guard.js';
import type { HostContext } from './host-context.js';

const CHECK_INTERVAL_MS = 5000;
const FIREWALL_UNIT = 'packet-filter';
const DAEMONS = ['redis-own', 'redis-partner', 'rqlited', 'rtpengine', 'keepalived'];

async function findWatched(
  { node }: HostContext,
  { name: service, state, pid }: HostServiceStatus,
): Promise<WatchedProcess[]> {
  if (state !== 'running' || pid === null) return [];
  if (service !== 'keepalived') return [{ service, pid, hasOneEventLoop: service.startsWith('redis') }];
  // keepalived's parent process only waits, and so does its VRRP process while the interface has no link.
  const childPid = Number(await readFile(vrrpFiles(node).childPid, 'utf8').catch(() => ''));
  const hasLink = node.interface in networkInterfaces();
  return childPid > 0 && hasLink ? [{ service, pid: childPid, hasOneEventLoop: true }] : [];
}

export interface Guards {
  /** Returns the latest findings. */
  readonly read: () => Pick<HostStatus, 'firewall' | 'frozen'>;
  /** Checks the firewall now. */
  readonly checkFirewall: () => Promise<FirewallStatus>;
}

export function startGuards(context: HostContext): Guards {
  const { node, services, manager, clock, log } = context;
  const firewall = new FirewallGuard({
    file: nftablesPath(node),
    fallbackFile: `${hostFiles(node).folder}/nftables-fallback.conf`,
    nft: (...args) => runCommand(['nft', ...args], { clock, deadlineMs: 30_000 }),
    clock,
    log,
  });
  const isUnused = node.loopbackAddress !== undefined;
  const freezes = new FreezeGuard({ restart: (service) => manager.control(service, 'restart'), clock, log });
  const inTurn = createSerialQueue();
  const checkFirewall = async (unit: HostServiceStatus | undefined): Promise<void> => {
    if (!isUnused) await inTurn(() => firewall.check(unit?.state === 'failed'));
  };
  const check = async (): Promise<void> => {
    // The firewall is checked even if the service manager does not answer.
    const [unit, ...daemons] = await manager
      .status([FIREWALL_UNIT, ...services.filter((name) => DAEMONS.includes(name))])
      .catch(() => []);
    await checkFirewall(unit);
    if (unit?.state === 'failed' && firewall.status.problem === null)
      await manager.control(FIREWALL_UNIT, 'restart');
    await freezes.check((await Promise.all(daemons.map((one) => findWatched(context, one)))).flat());
  };
  every(CHECK_INTERVAL_MS, { clock, startsNow: true }, () =>
    check().catch((error: unknown) => {
      log.warn({ err: error }, 'cannot restart a service');
    }),
  );
  const read: Guards['read'] = () => ({
    firewall: { ...firewall.status, isUnused },
    frozen: freezes.restarts,
  });
  return {
    read,
    checkFirewall: async () => {
      const [unit] = await manager.status([FIREWALL_UNIT]).catch(() => []);
      await checkFirewall(unit);
      return read().firewall;
    },
  };
}
