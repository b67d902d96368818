/** Counts from the CDRs how many calls reach and leave each step of a flow. */
import type { Store } from '#cluster/store/store.js';
import type { FlowCounts } from './schemas.js';

/** CROSS JOIN makes SQLite start from the index of call times, instead of scanning all steps. */
const COUNT = `SELECT stepId /* string */,
  COUNT(DISTINCT call_id) AS calls,
  SUM(exit IS 'callerHungUp') AS hungUp /* number */,
  SUM(exit IS 'agent' OR exit IS 'fault') AS agent /* number */,
  SUM(exit IS 'emergency') AS emergency /* number */,
  SUM(exit IS NOT NULL AND exit NOT IN ('callerHungUp', 'agent', 'fault', 'emergency')) AS routed /* number */
FROM (
  SELECT DISTINCT s.call_id, json_extract(s.detail, '$.step') AS stepId, json_extract(s.detail, '$.exit') AS exit
  FROM calls c CROSS JOIN call_steps s ON s.call_id = c.call_id
  WHERE c.opened_wall_ms >= ? AND s.kind IN ('ivrStep', 'ivrExit') AND json_extract(s.detail, '$.flow') = ?
)
GROUP BY stepId ORDER BY stepId`;

/**
 * Reads the local replica. A call counts once per step, even if it returns to the step or two nodes recorded it.
 * @throws STORE_UNAVAILABLE or another store error.
 */
export async function countCalls(store: Store, flowId: string, fromWallMs: number): Promise<FlowCounts> {
  const steps = await store.readReplica([COUNT, Math.floor(fromWallMs), flowId]);
  const calls = steps.reduce((sum, one) => sum + one.hungUp + one.agent + one.emergency + one.routed, 0);
  return { calls, steps };
}
