import type { Clock, Timer } from './clock.js';

interface EveryOptions {
  readonly clock: Clock;
  /** Ends the loop. Without it, the loop runs for the life of the process. */
  readonly signal?: AbortSignal;
  /** By default the first run follows the first pause. */
  readonly startsNow?: boolean;
}

const GRID_MS = 1000;

/** Shortens a pause by up to a tenth, so that after a few runs the loop starts on a whole second, or a fraction of it. */
function alignPause(intervalMs: number, nowMs: number): number {
  const gridMs = Math.min(intervalMs, GRID_MS);
  if (intervalMs % gridMs !== 0) return intervalMs;
  const lateMs = nowMs % gridMs;
  return intervalMs - Math.min(lateMs, gridMs / 10);
}

/**
 * Repeats `work`, with a pause of `intervalMs` after each run has ended. Work that depends on the store or on the time of
 * day is a job instead (cluster/jobs).
 *
 * A pause may be up to 100 ms shorter, so that the loops of a process run together: waking an idle process costs more
 * than most of their work, and queries of one turn share a request to the store.
 * @param work Must handle its own errors. One that escapes ends the process, like that of any timer.
 */
export function every(intervalMs: number, options: EveryOptions, work: () => unknown): void {
  const { clock, signal, startsNow = false } = options;
  if (signal?.aborted === true) return;
  let timer: Timer | undefined;
  const pause = (): void => {
    if (signal?.aborted !== true) timer = clock.schedule(alignPause(intervalMs, clock.monotonicMs()), run);
  };
  const run = (): void => void Promise.resolve(work()).then(pause);
  signal?.addEventListener('abort', () => timer?.cancel(), { once: true });
  if (startsNow) run();
  else timer = clock.schedule(intervalMs, run);
}
