/**
 * Keeps a wrong clock from expiring anything (docs/adr/0079). The store remembers when the site last ran. A clock that is
 * far from that time has either jumped or belongs to a site that was switched off, and only a person can tell which.
 */
import { nowOf, type Clock } from '../base/clock.js';
import { DAY_MS, HOUR_MS } from '../base/durations.js';
import type { Store } from './store.js';

/** A site can be off for this long without a confirmation. It is also the most by which a jump can bring expiry forward. */
const GAP_MS_MAX = 7 * DAY_MS;
/** An idle site should rarely write. */
const NOTE_INTERVAL_MS = 6 * HOUR_MS;
const SELECT = 'SELECT wall_ms AS wallMs FROM clock_guard';

const isPlausible = (nowWallMs: number, lastWallMs: number): boolean =>
  Math.abs(nowWallMs - lastWallMs) <= GAP_MS_MAX;

/**
 * Returns the time by which to judge what has expired. Call it before each run that deletes or destroys by age, and only
 * at a serving site, because it may write.
 * @returns Undefined if the clock cannot be trusted. Nothing may expire then, and the panel raises the alarm.
 * @throws STORE_...
 */
export async function findExpiryWallMs(store: Store, clock: Clock): Promise<number | undefined> {
  const nowWallMs = nowOf(clock);
  let [last] = await store.readReplica([SELECT]);
  if (last === undefined) {
    await store.write([['INSERT OR IGNORE INTO clock_guard (id, wall_ms) VALUES (1, ?)', nowWallMs]]);
    [last] = await store.read([SELECT]);
  }
  if (last === undefined || !isPlausible(nowWallMs, last.wallMs)) return undefined;
  if (nowWallMs - last.wallMs >= NOTE_INTERVAL_MS)
    await store.write([['UPDATE clock_guard SET wall_ms = ? WHERE wall_ms = ?', nowWallMs, last.wallMs]]);
  return nowWallMs;
}

/**
 * Checks the clock against this node's replica without writing, so a standby node can use it too.
 * @returns The last trusted time if the clock cannot be trusted.
 * @throws STORE_...
 */
export async function findTimeBeforeJump(store: Store, clock: Clock): Promise<number | undefined> {
  const [last] = await store.readReplica([SELECT]);
  return last === undefined || isPlausible(clock.wallMs(), last.wallMs) ? undefined : last.wallMs;
}

/**
 * Accepts the clock as correct, which resumes expiry.
 * @throws STORE_...
 */
export function confirmClock(store: Store, clock: Clock): Promise<void> {
  return store.write([['INSERT OR REPLACE INTO clock_guard (id, wall_ms) VALUES (1, ?)', nowOf(clock)]]);
}
