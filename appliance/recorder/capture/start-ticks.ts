import type { Clock, Timer } from '#cluster/base/clock.js';

/**
 * The mirror's interval. With the takeover's own gap of 100 to 220 ms, it must stay within the 400 ms that a recording
 * may lose with its node (continuity rule 18).
 */
export const TICK_MS = 160;
const IDLE_TICK_MS = 1000;

/**
 * Runs the capture side's tick every `TICK_MS`, or every second while it reports that there are no calls.
 * @returns A function to call when a call may have started.
 */
export function startTicks(clock: Clock, tick: () => { readonly hasCalls: boolean }): () => void {
  let idleTimer: Timer | undefined;
  const run = (): void => {
    const dueMs = clock.monotonicMs() + TICK_MS;
    idleTimer?.cancel();
    idleTimer = undefined;
    if (tick().hasCalls) clock.schedule(Math.max(0, dueMs - clock.monotonicMs()), run);
    else idleTimer = clock.schedule(IDLE_TICK_MS, run);
  };
  run();
  return () => {
    if (idleTimer !== undefined) run();
  };
}
