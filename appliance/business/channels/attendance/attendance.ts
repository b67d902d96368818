/** The stored counts of appointments and no-shows, by the hospital's day. */
import type { Days } from '#cluster/base/calendar.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { DataContext } from '../../base/context.js';
import type { Attendance } from './schemas.js';

const SAVE = `REPLACE INTO attendance_days (day, is_reminded, appointments, no_shows, wall_ms)
  SELECT value ->> 'day', value ->> 'isReminded', value ->> 'appointments', value ->> 'noShows', ? FROM json_each(?)`;

export function planSaveAttendance(counts: readonly Attendance[], nowWallMs: number): Statement {
  return [SAVE, nowWallMs, JSON.stringify(counts)];
}

export async function readAttendance(
  { store }: Pick<DataContext, 'store'>,
  days: Days,
): Promise<readonly Attendance[]> {
  const rows = await store.readReplica([
    `SELECT day, is_reminded AS isReminded, appointments, no_shows AS noShows FROM attendance_days
      WHERE day BETWEEN ? AND ? ORDER BY day, is_reminded`,
    ...days,
  ]);
  return rows.map((row) => ({ ...row, isReminded: row.isReminded === 1 }));
}
