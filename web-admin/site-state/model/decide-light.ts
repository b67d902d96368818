/** The worst news of the site in one word, for the light on every page. Pure. */
import type { LivePicture } from '../site-snapshot.js';

export type Light =
  /** Nobody hears of the site now. */
  | { readonly mood: 'unknown' }
  /** They wait; long before that is an alarm, it is the only thing that matters. */
  | { readonly mood: 'emergency'; readonly count: number; readonly sinceWallMs: number }
  | { readonly mood: 'bad' | 'warn'; readonly count: number }
  | { readonly mood: 'good' };

/** @param picture undefined unless it is live */
export function decideLight(picture: LivePicture | undefined): Light {
  if (picture === undefined) return { mood: 'unknown' };
  const { emergencies, alarms, atWallMs } = picture;
  const { waiting, oldestWallMs } = emergencies;
  if (waiting > 0) return { mood: 'emergency', count: waiting, sinceWallMs: oldestWallMs ?? atWallMs };
  const critical = alarms.filter(({ severity }) => severity === 'critical').length;
  if (critical > 0) return { mood: 'bad', count: critical };
  return alarms.length > 0 ? { mood: 'warn', count: alarms.length } : { mood: 'good' };
}
