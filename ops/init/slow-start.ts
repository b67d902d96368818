/**
 * Starts a new node's services, also on a machine that is too slow for their usual deadline. That deadline stays short
 * elsewhere, because a service that hangs while it starts delays those that are ordered after it.
 */
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { replaceFile } from '#cluster/base/durable-file.js';
import { READY_DEADLINE_SECONDS, unitName } from '#firmware-config/render/systemd-unit.js';

const SLOWNESS = 10;
const ATTEMPTS = 4;

const dropInOf = (service: string): string => `/etc/systemd/system/${unitName(service)}.d/slow-start.conf`;

/** The files stay, because each boot is as slow. `wardline apply` has systemd read them. */
export async function extendStartDeadlines(services: readonly string[]): Promise<void> {
  const content = `[Service]\nTimeoutStartSec=${String(SLOWNESS * READY_DEADLINE_SECONDS)}\n`;
  for (const path of services.map(dropInOf)) {
    await mkdir(dirname(path), { recursive: true });
    await replaceFile(path, content, { mode: 0o644 });
  }
}

/** Extends a deadline of the setup if those of the services have been extended. */
export function scaleDeadline(deadlineMs: number): number {
  return existsSync(dropInOf('host')) ? SLOWNESS * deadlineMs : deadlineMs;
}

/** Repeats `start` after a failure that came late enough to be a timeout. */
export async function startPatiently(
  start: () => Promise<void>,
  extend: () => Promise<void>,
  clock: Clock,
): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    const startedMs = clock.monotonicMs();
    try {
      await start();
      return;
    } catch (error) {
      if (attempt === ATTEMPTS || clock.monotonicMs() - startedMs < 1000 * READY_DEADLINE_SECONDS)
        throw error;
    }
    await extend();
  }
}
