/** Estimates a caller's waiting time. Pure. */

export interface HandlingTimes {
  /** Mean handling time of recent calls in milliseconds, including wrap-up; undefined before the first call. */
  readonly meanMs: number | undefined;
}

/** Approximate number of recent calls in the exponential moving average. */
const MEMORY_CALLS = 20;

export function withHandlingTime(times: HandlingTimes, durationMs: number): HandlingTimes {
  if (!(durationMs >= 0)) return times;
  const { meanMs } = times;
  return { meanMs: meanMs === undefined ? durationMs : meanMs + (durationMs - meanMs) / MEMORY_CALLS };
}

/**
 * Estimates the wait. A seat becomes free every `meanMs / seats`, and the caller needs one such interval per position.
 * @param position The queue position, from 1.
 * @param seats The number of seats working for the department, busy or not.
 * @returns Milliseconds; undefined if there are no seats or no call has been handled yet.
 */
export function estimateWait(position: number, seats: number, times: HandlingTimes): number | undefined {
  if (seats <= 0 || times.meanMs === undefined) return undefined;
  return (position * times.meanMs) / seats;
}
