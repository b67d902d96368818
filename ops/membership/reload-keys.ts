/** Shuts a revoked machine out of the services that carry calls, without restarting them (ADR 61). */
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { SipEngineContract } from '#cluster/contracts/sip-engine.js';
import { findPartner, type Site } from '#firmware-config/derive/site-nodes.js';
import { liveStateFiles } from '#firmware-config/paths/live-state-files.js';
import { sipEngineFiles } from '#firmware-config/paths/sip-engine-files.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';

/** Long enough for an overloaded process, whose restart would add to the load. */
const DEADLINE_MS = 20_000;

/** Returns the input for redis-cli with which Redis reads its certificate again. Established links stay up. */
export async function renderRedisReload(node: NodeConfig): Promise<string> {
  const { certificate, passwordOfNode } = liveStateFiles(node);
  return `AUTH ${await readFile(passwordOfNode, 'utf8')}\nCONFIG SET tls-cert-file "${certificate}"\n`;
}

async function reloadRedis(node: NodeConfig, port: number, clock: Clock): Promise<void> {
  const input = await renderRedisReload(node);
  const output = await runCommand(['redis-cli', '-p', String(port)], {
    clock,
    input,
    deadlineMs: DEADLINE_MS,
  });
  // redis-cli reports no failure by its exit status.
  if (output !== 'OK\nOK\n') throw new Error(`Redis has not loaded its certificate: ${output}`);
}

/**
 * Has the running services read the keys that are derived from the shared secret.
 * @returns The error of each unit that has not confirmed it. Those must be restarted.
 */
export async function reloadKeys(
  site: Site,
  node: NodeConfig,
  clock: Clock,
): Promise<ReadonlyMap<string, unknown>> {
  const options = { deadlineMs: DEADLINE_MS, clock };
  const engine = socketClient<SipEngineContract>({ ...options, path: sipEngineFiles(node).adminSocket });
  const calls = socketClient<CallControlContract>({ ...options, path: `${node.paths.run}/calls/admin.sock` });
  const reloads = {
    'sip-engine': engine('reloadKeys'),
    calls: calls('reloadKeys'),
    ...(findPartner(site, node.nodeId) && {
      'redis-own': reloadRedis(node, site.ports.redisOwn, clock),
      'redis-partner': reloadRedis(node, site.ports.redisPartner, clock),
    }),
  };
  const failures = new Map<string, unknown>();
  await Promise.all(
    Object.entries(reloads).map(([name, reload]) =>
      reload.catch((error: unknown) => failures.set(unitName(name), error)),
    ),
  );
  return failures;
}
