/**
 * Records once a second that this process is still running. After a crash or a power cut, the last recorded time is the
 * best estimate of when the calls ended.
 */
import { open, readFile } from 'node:fs/promises';
import { constants } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';

const INTERVAL_MS = 1000;
/** The time is overwritten in place, so it always has the same length. */
const DIGITS = 16;

/** Returns the wall-clock time that an earlier process last recorded, or 0 if there is none. */
export async function readLastAlive(path: string): Promise<number> {
  return Number(await readFile(path, 'latin1').catch(() => '')) || 0;
}

export interface RecordAliveOptions {
  readonly path: string;
  readonly stopped: AbortSignal;
  readonly clock: Clock;
  readonly log: Log;
}

/** Runs until `stopped` is aborted. */
export function recordAlive({ path, stopped, clock, log }: RecordAliveOptions): void {
  every(INTERVAL_MS, { clock, signal: stopped }, () =>
    writeTime(path, clock.wallMs()).catch((error: unknown) => {
      // The journal is on the same disk, and its failure raises the alarm.
      log.debug({ err: error }, 'failed to record the last-alive time');
    }),
  );
}

async function writeTime(path: string, wallMs: number): Promise<void> {
  const file = await open(path, constants.O_WRONLY | constants.O_CREAT | constants.O_DSYNC, 0o600);
  try {
    await file.write(String(Math.floor(wallMs)).padStart(DIGITS, '0'), 0);
  } finally {
    await file.close();
  }
}
