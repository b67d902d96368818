/** Alarms about this node's copy of the site data key. Pure. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';

/**
 * @param problem Why the key could not be loaded.
 * @param unknownKeyIds The keys that the store uses and this node lacks.
 */
export function decideDataKeyAlarms(
  node: string,
  problem: string | undefined,
  unknownKeyIds: readonly string[],
): readonly FeatureAlarm[] {
  if (problem !== undefined)
    return [{ code: 'dataKeyMissing', severity: 'critical', params: { node, detail: problem } }];
  if (unknownKeyIds.length === 0) return [];
  return [{ code: 'dataKeyWrong', severity: 'critical', params: { node, keys: unknownKeyIds.join(', ') } }];
}
