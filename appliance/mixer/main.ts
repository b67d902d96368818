/**
 * The mixer: adds up the audio of conferences and monitored calls (docs/developer/conferences.md).
 *
 *     node dist/appliance/mixer/main.js --site <site config> --node <node config>
 *
 * Invariant: caller and agent stay connected without this process. It has no keys, no files and no store access.
 */
import '#cluster/base/start-progress-first.js';
import { RealClock } from '#cluster/base/clock.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { mixerSocket } from '#firmware-config/paths/mixer-files.js';
import { Mixer } from './mixer.js';

async function main(): Promise<void> {
  const { site, node, own } = await readConfigs(process.argv.slice(2));
  const clock = new RealClock();
  const log = openLog({ name: 'mixer', node: own.id, level: node.logLevel });
  const mixer = await Mixer.open({ port: site.ports.mixerRtp, clock, rng: systemRng(), log });
  await serveRpc(mixerSocket(node), mixer.methods, 0o660);

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('mixer is ready');
  notify.startWatchdog(() => Promise.resolve(true));
  process.once('SIGTERM', () => process.exit(0));
}

main().catch(exitOnError);
