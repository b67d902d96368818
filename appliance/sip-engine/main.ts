/**
 * Entry point of the SIP engine process: `npm run sip-engine -- --help`.
 *
 * SIGTERM drains: new calls are rejected and existing calls continue, until a second SIGTERM or `DRAIN_TIMEOUT_MS`. SIGINT
 * exits immediately. SIGHUP reloads the SIP certificate and the digest users.
 */
import '#cluster/base/start-progress-first.js';
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { RealClock, type Clock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { openLog, type Log } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { RedisContinuity } from '#cluster/live-state/redis-continuity.js';
import { RedisOwnershipRecords } from '#cluster/live-state/redis-ownership-records.js';
import type { ContinuityConfig, EngineConfig } from './config/engine-config.js';
import { engineHelp } from './config/parse-command-line.js';
import { parseEngineArguments, wantsHelp } from './config/parse-engine-arguments.js';
import { RunningEngine, type EngineParts } from './running-engine.js';

/** One hour: the longest that a drain waits for calls to end. */
const DRAIN_TIMEOUT_MS = 3_600_000;

function accessOf({ passwordFile, tls }: ContinuityConfig) {
  const password = passwordFile === undefined ? {} : { password: readFileSync(passwordFile, 'utf8').trim() };
  if (tls === undefined) return password;
  const { keyFile, certFile, caFile } = tls;
  const authority = caFile === undefined ? {} : { ca: readFileSync(caFile) };
  return { ...password, tls: { key: readFileSync(keyFile), cert: readFileSync(certFile), ...authority } };
}

async function openContinuity(
  config: ContinuityConfig | undefined,
  clock: Clock,
  log: Log,
): Promise<RedisContinuity | undefined> {
  if (config === undefined) return undefined;
  const { own, partner } = config;
  const continuity = new RedisContinuity({ own, partner, access: accessOf(config), clock, log });
  await continuity.open();
  return continuity;
}

/** @returns A function that finds the service addresses the partner has taken, or undefined if there is no partner. */
async function openOwnership(
  { continuity, serviceAddresses }: EngineConfig,
  clock: Clock,
  log: Log,
): Promise<EngineParts['findLost']> {
  if (continuity === undefined) return undefined;
  const { own, partner } = continuity;
  const records = new RedisOwnershipRecords({ own, partner, access: accessOf(continuity), clock, log });
  await records.open();
  return async () => {
    const taken = await records.findTaken();
    return new Set(serviceAddresses.filter(({ id }) => taken.includes(id)).map(({ address }) => address));
  };
}

async function main(): Promise<void> {
  const argv = process.argv.slice(2);
  if (wantsHelp(argv)) {
    process.stdout.write(engineHelp());
    return;
  }
  const config = parseEngineArguments(argv, process.env, (path) => readFileSync(path, 'utf8'));
  const clock = new RealClock();
  const log = openLog({ name: 'sip-engine', level: config.log.level, destination: process.stderr });
  const [continuity, findLost] = await Promise.all([
    openContinuity(config.continuity, clock, log),
    openOwnership(config, clock, log),
  ]);
  const running = await RunningEngine.open({
    config,
    clock,
    log,
    rng: systemRng(),
    ...(findLost === undefined ? {} : { findLost }),
    ...(continuity === undefined ? {} : { continuity }),
  });

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  const [sip, control] = [running.sipHostPorts.join(','), running.controlHostPorts.join(',')];
  process.stdout.write(`sip-engine ready control=${control} sip=${sip}\n`);
  notify.ready(`listening on ${sip}`);
  notify.startWatchdog(() => Promise.resolve(true));

  const end = async (): Promise<void> => {
    notify.stop();
    await running.close();
    await continuity?.close();
    process.exit(0);
  };
  const drain = async (): Promise<void> => {
    log.info('draining: rejecting new calls and waiting for active calls to end');
    notify.status('draining: waiting for active calls to end');
    const untilMs = clock.monotonicMs() + DRAIN_TIMEOUT_MS;
    await running.engine.drain(() => clock.monotonicMs() >= untilMs);
    await end();
  };
  process.once('SIGTERM', () => {
    process.once('SIGTERM', () => void end());
    void drain();
  });
  process.once('SIGINT', () => void end());
  const reload = (what: string, read: () => void): void => {
    try {
      read();
      log.info({ what }, 'reloaded');
    } catch (error) {
      log.error({ err: error, what }, 'reload failed; keeping the previous version');
    }
  };
  process.on('SIGHUP', () => {
    // Reload each separately, so that one invalid file does not block the other.
    if (config.tls !== undefined) {
      reload('certificate', () => {
        running.reloadTls();
      });
    }
    if (config.digest !== undefined) {
      reload('users', () => {
        running.reloadUsers();
      });
    }
  });
}

main().catch((error: unknown) => {
  const action = isOperatingError(error) ? `\n${error.action}` : '';
  process.stderr.write(`${describeErrorChain(error)}${action}\n`);
  process.exit(1);
});
