/**
 * The shadow service of a DR node: runs the isolated instance of a shadow drill, and is idle otherwise (docs/adr/0057).
 *
 *     node dist/ops/shadow/main.js --site <site config> --node <node config>
 *
 * Invariant: this process and its children have no network but their own loopback interface, and none of the site's keys.
 */
import '#cluster/base/start-progress-first.js';
import { RealClock } from '#cluster/base/clock.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { implement } from '#cluster/base/contract.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { shadowFiles } from '#firmware-config/paths/shadow-files.js';
import { SHADOW_CONTRACT } from './contract.js';
import { invalidParam } from './gateway.js';
import { Instance, removeInstanceFiles } from './instance.js';
import { ShadowService } from './shadow-service.js';

async function main(): Promise<void> {
  const configs = await readConfigs(process.argv.slice(2));
  const { node } = configs;
  const clock = new RealClock();
  const log = openLog({ name: 'shadow', node: node.nodeId, level: node.logLevel });
  process.umask(0o077);
  const service = new ShadowService({
    createInstance: (operationId) => new Instance({ operationId, configs, clock, log }),
    removeFiles: () => removeInstanceFiles(configs),
    clock,
    log,
  });
  await service.remove();
  const methods = implement(
    SHADOW_CONTRACT,
    {
      runStep: ({ operationId, step, sinceWallMs }) => service.runStep(operationId, step, sinceWallMs),
      removeInstance: ({ operationId }) => service.remove(operationId).then(() => ({ done: true as const })),
    },
    invalidParam,
  );
  await serveRpc(shadowFiles(node).socket, methods, 0o660);
  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log }).ready();
  process.once('SIGTERM', () => void service.remove().then(() => process.exit(0), exitOnError));
}

main().catch(exitOnError);
