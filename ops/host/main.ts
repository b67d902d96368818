/**
 * The host service: the only Wardline program that runs as root.
 *
 *     node dist/ops/host/main.js --site <site config> --node <node config>
 *
 * To add a method, declare it in cluster/contracts/host.ts, write its handler in a file next to service-control.ts, and
 * add that to `handlers` below. Import heavy modules lazily: this process starts on every machine.
 *
 * Invariant: no call depends on this process.
 */
import '#cluster/base/start-progress-first.js';
import { RealClock } from '#cluster/base/clock.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { implement, type Handlers } from '#cluster/base/contract.js';
import { HOST_CONTRACT, type HostContract } from '#cluster/contracts/host.js';
import { readHostConfigs } from '#firmware-config/load/read-config.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { opsErrors } from '../errors.js';
import { labHardware } from '../hardware/lab-hardware.js';
import { linuxHardware } from '../hardware/linux-hardware.js';
import { startGuards } from './guards.js';
import type { HostContext } from './host-context.js';
import { inspectHost } from './inspect-host.js';
import { labManager } from './lab-manager.js';
import { openMembership } from './membership.js';
import { mediaNetworks } from './media-networks.js';
import { machineMethods } from './machine-methods.js';
import { openMonitoring } from './monitoring.js';
import { openNetwork } from './network.js';
import { serviceControl } from './service-control.js';
import { shares } from './shares.js';
import { speechPack } from './speech-pack.js';
import { systemdManager } from './systemd-manager.js';
import { usageMonitor } from './usage-monitor.js';

async function main(): Promise<void> {
  const { NOTIFY_SOCKET, WATCHDOG_USEC, WARDLINE_LAB_MACHINE } = process.env;
  const { site, node } = await readHostConfigs(process.argv.slice(2));
  const clock = new RealClock();
  const log = openLog({ name: 'host', node: node.nodeId, level: node.logLevel });
  const { folder } = hostFiles(node);
  const manager =
    WARDLINE_LAB_MACHINE === undefined ? systemdManager(clock) : labManager(WARDLINE_LAB_MACHINE, clock);
  const context: HostContext = {
    site,
    node,
    services: planServices(site, node).map(({ name }) => name),
    manager,
    hardware:
      WARDLINE_LAB_MACHINE === undefined
        ? linuxHardware(`${folder}/nut`, clock, log)
        : labHardware(`${WARDLINE_LAB_MACHINE}/ups-status`, () => manager.reboot(), clock),
    clock,
    log,
  };
  if (site.nodes.some(({ id, role }) => id === node.nodeId && role === 'witness'))
    await (await import('./witness-store.js')).keepWitnessStore(context);
  const guards = startGuards(context);
  const network = openNetwork(context, WARDLINE_LAB_MACHINE !== undefined);
  const handlers: Handlers<HostContract> = {
    ...serviceControl(context),
    ...(await openMembership(context, () => inspectHost(context, guards), network)),
    ...mediaNetworks(context),
    ...(await openMonitoring(context)),
    ...machineMethods(context, guards),
    ...shares(context, WARDLINE_LAB_MACHINE !== undefined),
    ...speechPack(context, WARDLINE_LAB_MACHINE !== undefined),
    ...usageMonitor(context),
  };
  const methods = implement(HOST_CONTRACT, handlers, ({ field, expected }) =>
    opsErrors.HOST_BAD_COMMAND({ field, problem: `expected ${expected}` }),
  );
  const server = await serveRpc(hostFiles(node).socket, methods, 0o660);

  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('host service is ready');
  notify.startWatchdog(() => Promise.resolve(true));
  process.once('SIGTERM', () => {
    notify.stop();
    void server.close().then(() => process.exit(0));
  });
}

main().catch(exitOnError);
