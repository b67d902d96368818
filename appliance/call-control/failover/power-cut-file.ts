/**
 * Remembers a power cut on the disk until its callers have been called back. The store may return long after the node,
 * and meanwhile the power can fail again or call control can restart.
 */
import { rm } from 'node:fs/promises';
import { findJsonFile, replaceFile } from '#cluster/base/durable-file.js';
import type { Log } from '#cluster/base/log.js';

/** The time in which this node was off. After repeated cuts, it spans all of them. */
export interface Outage {
  /** When call control was last known to be running; 0 if it has never run on this disk. */
  readonly fromWallMs: number;
  /** The same for the latest cut. */
  readonly lastCutWallMs: number;
  /** When call control started after the boot. It is in the far future if the clock was behind then. */
  readonly untilWallMs: number;
}

export interface PowerCut extends Outage {
  /** Removes the file. Never rejects. */
  forget(): Promise<void>;
}

export interface PowerCutOptions {
  readonly path: string;
  /** Whether this is the first process since the machine booted. */
  readonly hasBooted: boolean;
  readonly lastAliveWallMs: number;
  readonly startedWallMs: number;
  readonly log: Log;
}

function isOutage(value: unknown): value is Outage {
  const { fromWallMs, lastCutWallMs, untilWallMs } = (value ?? {}) as Partial<Outage>;
  return [fromWallMs, lastCutWallMs, untilWallMs].every((wallMs) => typeof wallMs === 'number');
}

function extend(earlier: Outage | undefined, { lastAliveWallMs, startedWallMs }: PowerCutOptions): Outage {
  const times = [earlier?.fromWallMs ?? 0, lastAliveWallMs].filter((wallMs) => wallMs > 0);
  const bootWallMs = startedWallMs < lastAliveWallMs ? Number.MAX_SAFE_INTEGER : startedWallMs;
  return {
    fromWallMs: times.length === 0 ? 0 : Math.min(...times),
    lastCutWallMs: lastAliveWallMs,
    untilWallMs: Math.max(earlier?.untilWallMs ?? 0, bootWallMs),
  };
}

/** Returns the power cut that has not been dealt with yet, if there is one. Never rejects. */
export async function openPowerCut(options: PowerCutOptions): Promise<PowerCut | undefined> {
  const { path, hasBooted, log } = options;
  const warn = (error: unknown): void => {
    log.warn({ err: error }, 'cannot use the file that remembers a power cut');
  };
  const stored = await findJsonFile(path).catch(warn);
  const earlier = isOutage(stored) ? stored : undefined;
  const outage = hasBooted ? extend(earlier, options) : earlier;
  if (outage === undefined) return undefined;
  if (hasBooted) await replaceFile(path, JSON.stringify(outage), { mode: 0o600 }).catch(warn);
  return { ...outage, forget: () => rm(path, { force: true }).catch(warn) };
}
