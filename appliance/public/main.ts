/**
 * The public listener: serves the chat widget, surveys and consent forms to patients (docs/developer/chat.md).
 *
 *     node artefacts/programs/public.js --site <site config> --node <node config>
 *
 * Invariant: it has no store login and no data key, and talks to nothing but the public contract of the business process.
 */
import '#cluster/base/start-progress-first.js';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { openLog } from '#cluster/base/log.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import type { PublicContract } from '#cluster/contracts/chat.js';
import { socketClient } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { businessFiles } from '#firmware-config/paths/business-files.js';
import { publicFiles } from '#firmware-config/paths/public-files.js';
import { PublicListener } from './public-listener.js';

const REFRESH_MS = 5000;
/** Longer than a `chatWait`. */
const DEADLINE_MS = 15_000;

async function main(): Promise<void> {
  const { site, node, own } = await readConfigs(process.argv.slice(2));
  const clock = new RealClock();
  const log = openLog({ name: 'public', node: own.id, level: node.logLevel });
  const files = publicFiles(node);
  const listener = new PublicListener({
    tls: { key: await readFile(files.tlsKey), cert: await readFile(files.tlsCertificate) },
    widget: await readFile(files.widget),
    business: socketClient<PublicContract>({
      path: businessFiles(node).publicSocket,
      deadlineMs: DEADLINE_MS,
      clock,
      pool: new Map(),
    }),
    clock,
    log,
  });
  // The service addresses come and go, and the packet filter admits this port only on them.
  await once(listener.server.listen(site.ports.public, node.loopbackAddress ?? '0.0.0.0'), 'listening');
  listener.server.on('error', (error) => {
    log.warn({ err: error }, 'failed to accept a connection');
  });
  every(REFRESH_MS, { clock, startsNow: true }, () => listener.refresh());

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('public listener is ready');
  notify.startWatchdog(() => Promise.resolve(true));
  process.once('SIGTERM', () => process.exit(0));
}

main().catch(exitOnError);
