/** SQL expressions about a recorded call. `call` is a qualified column that holds its ID. */
import { addYears, CLASSES, type Years } from './model/retention-rules.js';

export function startOf(call: string): string {
  return `(SELECT MIN(started_wall_ms) FROM recording_parts WHERE call_id = ${call})`;
}

export function endOf(call: string): string {
  return `(SELECT MAX(ended_wall_ms) FROM recording_parts WHERE call_id = ${call})`;
}

function classRowsOf(call: string): string {
  return `(SELECT retention_class FROM recording_parts WHERE call_id = ${call}
    UNION SELECT retention_class FROM raised_classes WHERE call_id = ${call})`;
}

/** A JSON array of the classes of the call's parts, and of those to which the call was raised. */
export function classesOf(call: string): string {
  return `(SELECT json_group_array(retention_class) FROM ${classRowsOf(call)})`;
}

/** The IDs of the active holds that cover the call. */
export function holdsOn(call: string): string {
  return `(SELECT hold_id FROM legal_holds WHERE call_id = ${call} AND released_wall_ms IS NULL
    UNION ALL SELECT hold_id FROM legal_holds WHERE call_id IS NULL AND released_wall_ms IS NULL
      AND from_wall_ms <= ${endOf(call)} AND to_wall_ms >= ${startOf(call)})`;
}

/** True while the period of any of the call's classes is running. A class that this release does not know never ends. */
export function isUnexpired(call: string, years: Years, nowWallMs: number): string {
  const cutoffs = CLASSES.map((name) => `WHEN '${name}' THEN ${String(addYears(nowWallMs, -years[name]))}`);
  return `EXISTS (SELECT 1 FROM ${classRowsOf(call)}
    WHERE ${endOf(call)} >= CASE retention_class ${cutoffs.join(' ')} ELSE 0 END)`;
}

/** True once the expiry job has committed to destroying the call. */
export function isCondemned(call: string): string {
  return `EXISTS (SELECT 1 FROM expired_recordings WHERE call_id = ${call})`;
}
