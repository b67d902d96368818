/** An order to restart a service of this node (firmware-config/paths/restart-commands.ts). */
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import type { Clock } from '../base/clock.js';
import { clusterErrors } from '../errors.js';

/** Whoever carries orders out looks at once; a busy node needs its time. */
const TAKEN_MS_MAX = 5000;
const LOOK_MS = 50;

export interface RestartOrders {
  readonly folder: string;
  /** Services of this node that may be restarted. */
  readonly services: readonly string[];
  readonly clock: Clock;
}

/**
 * Resolves when the order has been taken; the service is away for a moment from then on.
 * @throws NODE_BAD_ORDER, NODE_RESTART_FAILED: nobody took it, and nobody will
 */
export async function orderRestart(
  service: unknown,
  { folder, services, clock }: RestartOrders,
): Promise<void> {
  if (typeof service !== 'string' || !services.includes(service)) {
    const problem = `give a service that can be restarted here: ${services.join(', ')}`;
    throw clusterErrors.NODE_BAD_ORDER({ field: 'service', problem });
  }
  const file = `${folder}/${service}`;
  await writeFile(file, '');
  for (let waitedMs = 0; existsSync(file); waitedMs += LOOK_MS) {
    if (waitedMs >= TAKEN_MS_MAX) {
      await rm(file, { force: true });
      throw clusterErrors.NODE_RESTART_FAILED({ service });
    }
    await clock.sleep(LOOK_MS);
  }
}
