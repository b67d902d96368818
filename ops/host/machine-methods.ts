/** The methods behind the panel's node page. */
import { readFile } from 'node:fs/promises';
import { availableParallelism, release, totalmem } from 'node:os';
import { replaceFile } from '#cluster/base/durable-file.js';
import type { HostStatus, MeasuredCapacity } from '#cluster/contracts/host.js';
import { relayLoopbackOf } from '#firmware-config/derive/site-nodes.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import { opsErrors } from '../errors.js';
import { findHeld, releaseHeld } from '../membership/held-restarts.js';
import { applyCommand } from '../membership/installed.js';
import type { Guards } from './guards.js';
import type { HostContext, HostHandlers } from './host-context.js';
import { measureCapacity } from './measure-capacity.js';
import { scrub } from './scrub.js';

/** A response of the local RPC is limited to 1 MiB, and JSON escapes add to the text. */
const LOG_LENGTH_MAX = 300_000;

/** A repeated request must not disturb a restart that is under way. */
const RESTART_REPEAT_MS = 120_000;

function capacityFile({ node }: HostContext): string {
  return `${hostFiles(node).folder}/capacity.json`;
}

/**
 * Measures this node's call capacity and saves it. The node should carry no calls.
 * @throws HOST_CAPACITY_FAILED
 */
async function measureNode(context: HostContext): Promise<MeasuredCapacity> {
  const { site, node, manager, clock, log } = context;
  const [relay] = await manager.status(['rtpengine']);
  if (relay?.pid == null) throw opsErrors.HOST_CAPACITY_FAILED({ problem: 'rtpengine is not running' });
  const interfaceName = relayLoopbackOf(node.nodeId);
  const capacity = await measureCapacity({
    port: site.ports.rtpengineHttp,
    pid: relay.pid,
    interfaceName,
    clock,
  });
  await replaceFile(capacityFile(context), JSON.stringify(capacity));
  log.info(capacity, 'call capacity measured');
  return capacity;
}

export function machineMethods(
  context: HostContext,
  guards: Guards,
): HostHandlers<'hostStatus' | 'hostFacts' | 'readLog' | 'measureCapacity' | 'restartMachine'> {
  const { node, services, manager, clock, log } = context;
  const startId = String(clock.wallMs());
  let measuring: Promise<MeasuredCapacity> | undefined;
  let restartedMs = -Infinity;
  const readStartIds = async () => ({ services: startId, reboot: (await manager.readBoot()).id });
  return {
    hostStatus: async () => ({
      ...guards.read(),
      isRestartDue: (await findHeld(node)) !== undefined,
      capacity: await readFile(capacityFile(context), 'utf8')
        .then((text) => JSON.parse(text) as HostStatus['capacity'])
        .catch(() => null),
    }),
    hostFacts: async () => {
      const about = JSON.parse(await readFile(`${node.paths.wardline}/package.json`, 'utf8')) as {
        version: string;
      };
      const system = await readFile('/etc/os-release', 'utf8').catch(() => '');
      return {
        version: about.version,
        system: `${/^PRETTY_NAME="(.*)"/m.exec(system)?.[1] ?? 'Linux'}, ${release()}, Node.js ${process.version}`,
        cores: availableParallelism(),
        memoryBytes: totalmem(),
        bootWallMs: (await manager.readBoot()).wallMs,
        startIds: await readStartIds(),
        isClockSynchronised: await manager.isClockSynchronised(),
        wallMs: Math.floor(clock.wallMs()),
      };
    },
    readLog: async ({ service, lines }) => {
      const known = [...services, 'packet-filter'];
      if (!known.includes(service))
        throw opsErrors.HOST_BAD_COMMAND({
          field: 'service',
          problem: `expected one of ${known.join(', ')}`,
        });
      const text = scrub(await manager.readLog(service, Math.ceil(lines)));
      return { text: text.slice(-LOG_LENGTH_MAX) };
    },
    measureCapacity: () => (measuring ??= measureNode(context).finally(() => (measuring = undefined))),
    restartMachine: async ({ scope, startId: expected }) => {
      if ((await readStartIds())[scope] !== expected) return { isDone: true };
      if (clock.monotonicMs() - restartedMs < RESTART_REPEAT_MS) return { isDone: false };
      restartedMs = clock.monotonicMs();
      log.warn({ scope }, 'restart of this machine requested');
      // A restarted vault would be locked, and calls do not depend on it.
      const names = services.filter((name) => name !== 'vault');
      if (scope === 'reboot') await manager.reboot();
      // After a removal there may also be services to stop, and an address to give up.
      else if (await releaseHeld(node, names.map(unitName))) await manager.startApply(applyCommand(node));
      else await manager.restartAll(names);
      return { isDone: false };
    },
  };
}
