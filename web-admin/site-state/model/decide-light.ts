/** Summarises the site's most severe condition for the status light on every page. Pure. */
import type { SiteSnapshot } from '../site-snapshot.js';
import { alarmsFor, type Viewer } from './alarm-audience.js';
import { groupAlarms } from './group-alarms.js';

export type StatusLight =
  /** No live data is available. */
  | { readonly severity: 'unknown' }
  /** Emergency calls are waiting. This takes precedence at once, long before it becomes an alarm. */
  | { readonly severity: 'emergency'; readonly count: number; readonly sinceWallMs: number }
  | { readonly severity: 'bad' | 'warn'; readonly count: number }
  /** `others`: the site has alarms, but only for other roles. */
  | { readonly severity: 'good' | 'others' };

/**
 * Returns the state of the status light.
 * @param snapshot The site snapshot, or undefined if it is not live.
 * @param viewer Without one, as on the wallboard, every incident counts.
 */
export function decideLight(snapshot: SiteSnapshot | undefined, viewer?: Viewer): StatusLight {
  if (snapshot === undefined) return { severity: 'unknown' };
  const { emergencies, alarms, atWallMs } = snapshot;
  const { waiting, oldestWallMs } = emergencies;
  if (waiting > 0) return { severity: 'emergency', count: waiting, sinceWallMs: oldestWallMs ?? atWallMs };
  const groups = groupAlarms(viewer === undefined ? alarms : alarmsFor(viewer, alarms), snapshot.incident);
  const critical = groups.filter(({ severity }) => severity === 'critical').length;
  if (critical > 0) return { severity: 'bad', count: critical };
  if (groups.length > 0) return { severity: 'warn', count: groups.length };
  return { severity: alarms.length > 0 ? 'others' : 'good' };
}
