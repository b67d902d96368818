/** Summarises the site's most severe condition for the status light on every page. Pure. */
import type { SiteSnapshot } from '../site-snapshot.js';

export type StatusLight =
  /** No live data is available. */
  | { readonly severity: 'unknown' }
  /** Emergency calls are waiting. This takes precedence at once, long before it becomes an alarm. */
  | { readonly severity: 'emergency'; readonly count: number; readonly sinceWallMs: number }
  | { readonly severity: 'bad' | 'warn'; readonly count: number }
  | { readonly severity: 'good' };

/**
 * Returns the state of the status light.
 * @param snapshot The site snapshot, or undefined if it is not live.
 */
export function decideLight(snapshot: SiteSnapshot | undefined): StatusLight {
  if (snapshot === undefined) return { severity: 'unknown' };
  const { emergencies, alarms, atWallMs } = snapshot;
  const { waiting, oldestWallMs } = emergencies;
  if (waiting > 0) return { severity: 'emergency', count: waiting, sinceWallMs: oldestWallMs ?? atWallMs };
  const critical = alarms.filter(({ severity }) => severity === 'critical').length;
  if (critical > 0) return { severity: 'bad', count: critical };
  return alarms.length > 0 ? { severity: 'warn', count: alarms.length } : { severity: 'good' };
}
