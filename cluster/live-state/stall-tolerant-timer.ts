/**
 * A timeout for network replies that tolerates process pauses. After a pause (garbage collection, a busy machine), the
 * event loop runs timers before it reads sockets, so a reply that arrived long ago would count as missing. A timer that
 * fires late is therefore extended to allow for the read.
 */
import type { Clock, Timer } from '../base/clock.js';

/** Both the threshold for a late timer and the extra time allowed for reading. */
const LATE_MS = 10;

export function scheduleReplyTimeout(clock: Clock, delayMs: number, run: () => void): Timer {
  let timer: Timer;
  const arm = (afterMs: number): void => {
    const dueMs = clock.monotonicMs() + afterMs;
    timer = clock.schedule(afterMs, () => {
      if (clock.monotonicMs() - dueMs > LATE_MS) arm(LATE_MS);
      else run();
    });
  };
  arm(delayMs);
  return {
    cancel: () => {
      timer.cancel();
    },
  };
}
