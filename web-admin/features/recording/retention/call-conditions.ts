/** SQL expressions about a recorded call. `call` is a qualified column that holds its ID. */
import type { TableRow } from '#cluster/store/table-rows.js';
import { addYears, type Years } from './model/retention-rules.js';
import { CLASSES } from '../keys/model/retention-classes.js';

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

/** The times are null if the call has no recording. */
interface CallSpan {
  readonly callId: string;
  readonly startedWallMs: number | null;
  readonly endedWallMs: number | null;
}

/** The condition of `holdsOn`, for a sealed row. */
export function isHeldBy(
  hold: TableRow<'legal_holds'>,
  { callId, startedWallMs, endedWallMs }: CallSpan,
): boolean {
  if (hold.released_wall_ms !== null) return false;
  if (hold.call_id !== null) return hold.call_id === callId;
  return (
    Number(hold.from_wall_ms) <= (endedWallMs ?? -Infinity) &&
    Number(hold.to_wall_ms) >= (startedWallMs ?? Infinity)
  );
}

/** The earliest end of a call that has not expired. A class that this release does not know never expires. */
function cutoffOf(retentionClass: string, years: Years, nowWallMs: number): string {
  const cases = CLASSES.map((name) => `WHEN '${name}' THEN ${String(addYears(nowWallMs, -years[name]))}`);
  return `CASE ${retentionClass} ${cases.join(' ')} ELSE 0 END`;
}

/** True while the period of any of the call's classes is running. */
export function isUnexpired(call: string, years: Years, nowWallMs: number): string {
  return `EXISTS (SELECT 1 FROM ${classRowsOf(call)}
    WHERE ${endOf(call)} >= ${cutoffOf('retention_class', years, nowWallMs)})`;
}

/**
 * A fast test on `part`, a row of recording_parts, that is false only if its call is certainly expired and not on hold.
 * Without it, a statement over a quarter's calls would block the store's writes for about ten times as long.
 */
export function mayBeKept(years: Years, nowWallMs: number): string {
  return `(part.ended_wall_ms >= ${cutoffOf('part.retention_class', years, nowWallMs)}
    OR part.call_id IN (SELECT call_id FROM legal_holds WHERE call_id IS NOT NULL UNION SELECT call_id FROM raised_classes)
    OR EXISTS (SELECT 1 FROM recording_parts other WHERE other.call_id = part.call_id AND other.rowid <> part.rowid)
    OR EXISTS (SELECT 1 FROM legal_holds WHERE call_id IS NULL AND released_wall_ms IS NULL
      AND from_wall_ms <= part.ended_wall_ms AND to_wall_ms >= part.started_wall_ms))`;
}

/** True once the expiry job has committed to destroying the call. */
export function isCondemned(call: string): string {
  return `EXISTS (SELECT 1 FROM expired_recordings WHERE call_id = ${call})`;
}
