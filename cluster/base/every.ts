import type { Clock, Timer } from './clock.js';

interface EveryOptions {
  readonly clock: Clock;
  /** Ends the loop. Without it, the loop runs for the life of the process. */
  readonly signal?: AbortSignal;
  /** By default the first run follows the first pause. */
  readonly startsNow?: boolean;
}

/**
 * Repeats `work`, with a pause of `intervalMs` after each run has ended. Work that depends on the store or on the time of
 * day is a job instead (cluster/jobs).
 * @param work Must handle its own errors. One that escapes ends the process, like that of any timer.
 */
export function every(intervalMs: number, options: EveryOptions, work: () => unknown): void {
  const { clock, signal, startsNow = false } = options;
  if (signal?.aborted === true) return;
  let timer: Timer | undefined;
  const pause = (): void => {
    if (signal?.aborted !== true) timer = clock.schedule(intervalMs, run);
  };
  const run = (): void => void Promise.resolve(work()).then(pause);
  signal?.addEventListener('abort', () => timer?.cancel(), { once: true });
  if (startsNow) run();
  else pause();
}
