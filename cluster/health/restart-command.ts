/** Requests the restart of a service on this node (firmware-config/paths/restart-commands.ts). */
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import type { Clock } from '../base/clock.js';
import { clusterErrors } from '../errors.js';

/** A request is normally picked up at once; the margin is for a busy node. */
const PICKUP_TIMEOUT_MS = 5000;
const POLL_INTERVAL_MS = 50;

export interface RestartRequestOptions {
  readonly folder: string;
  /** Services of this node that may be restarted. */
  readonly services: readonly string[];
  readonly clock: Clock;
}

/**
 * Requests a restart and resolves once the request has been picked up. The service is then briefly unavailable.
 * @throws NODE_BAD_COMMAND if the service cannot be restarted on this node.
 * @throws NODE_RESTART_FAILED if the request was not picked up in time. It is then withdrawn.
 */
export async function requestRestart(
  service: unknown,
  { folder, services, clock }: RestartRequestOptions,
): Promise<void> {
  if (typeof service !== 'string' || !services.includes(service)) {
    const problem = `specify a service that can be restarted on this node: ${services.join(', ')}`;
    throw clusterErrors.NODE_BAD_COMMAND({ field: 'service', problem });
  }
  const file = `${folder}/${service}`;
  await writeFile(file, '');
  for (let waitedMs = 0; existsSync(file); waitedMs += POLL_INTERVAL_MS) {
    if (waitedMs >= PICKUP_TIMEOUT_MS) {
      await rm(file, { force: true });
      throw clusterErrors.NODE_RESTART_FAILED({ service });
    }
    await clock.sleep(POLL_INTERVAL_MS);
  }
}
