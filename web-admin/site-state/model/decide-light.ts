/** Summarises the site's most severe condition for the status light on every page. Pure. */
import type { SiteSnapshot } from '../site-snapshot.js';

export type StatusLight =
  /** No live data is available. */
  | { readonly mood: 'unknown' }
  /** Emergency calls are waiting. This takes precedence at once, long before it becomes an alarm. */
  | { readonly mood: 'emergency'; readonly count: number; readonly sinceWallMs: number }
  | { readonly mood: 'bad' | 'warn'; readonly count: number }
  | { readonly mood: 'good' };

/**
 * Returns the state of the status light.
 * @param picture The site snapshot, or undefined if it is not live.
 */
export function decideLight(picture: SiteSnapshot | undefined): StatusLight {
  if (picture === undefined) return { mood: 'unknown' };
  const { emergencies, alarms, atWallMs } = picture;
  const { waiting, oldestWallMs } = emergencies;
  if (waiting > 0) return { mood: 'emergency', count: waiting, sinceWallMs: oldestWallMs ?? atWallMs };
  const critical = alarms.filter(({ severity }) => severity === 'critical').length;
  if (critical > 0) return { mood: 'bad', count: critical };
  return alarms.length > 0 ? { mood: 'warn', count: alarms.length } : { mood: 'good' };
}
