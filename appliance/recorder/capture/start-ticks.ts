import type { Clock, Timer } from '#cluster/base/clock.js';

/** The mirror's interval, and so the most audio that is lost with the node (continuity rule 18). */
const TICK_MS = 100;
const IDLE_TICK_MS = 1000;

/**
 * Runs the capture side's tick every 100 ms, or every second while it reports that there are no calls.
 * @returns A function to call when a call may have started.
 */
export function startTicks(clock: Clock, tick: () => Promise<{ readonly hasCalls: boolean }>): () => void {
  let idleTimer: Timer | undefined;
  let isWoken = false;
  const run = (): void => {
    const dueMs = clock.monotonicMs() + TICK_MS;
    idleTimer?.cancel();
    idleTimer = undefined;
    isWoken = false;
    void tick().then(({ hasCalls }) => {
      if (hasCalls || isWoken) clock.schedule(Math.max(0, dueMs - clock.monotonicMs()), run);
      else idleTimer = clock.schedule(IDLE_TICK_MS, run);
    });
  };
  run();
  return () => {
    isWoken = true;
    if (idleTimer !== undefined) run();
  };
}
