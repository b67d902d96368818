/** The statements that store segments and rebuild a day's roll-ups from them. All are safe to repeat. Pure. */
import type { Statement } from '#cluster/store/store-port.js';
import { periodOf, QUARTER_HOUR_MS, slotsOf } from '#cluster/base/calendar.js';
import { AGGREGATES, COUNTS, countWhere, MEASURES, sumOf, WAIT_CLASSES } from './model/measures.js';
import { columnOf, SEGMENT_FIELDS, type Segment } from './model/segment.js';

/** Converting each row to JSONB once saves a third of the time. The offset keeps SQLite from doing so for each column. */
const INSERT_SEGMENTS = `INSERT OR REPLACE INTO report_segments (period_wall_ms, ${SEGMENT_FIELDS.map(columnOf).join(', ')})
  SELECT ?1, ${SEGMENT_FIELDS.map((_, at) => `value ->> ${String(at)}`).join(', ')}
  FROM (SELECT jsonb(value) AS value FROM json_each(?2) LIMIT -1 OFFSET 0)`;

/** @param periodWallMs The quarter hour in which the contacts began, or null for demo data. */
export function planSegments(periodWallMs: number | null, segments: readonly Segment[]): Statement {
  const rows = segments.map((segment) => {
    const values = SEGMENT_FIELDS.map((field) => segment[field]);
    // Trailing nulls would only lengthen the Raft log.
    return values.slice(0, values.findLastIndex((value) => value !== undefined) + 1);
  });
  return [INSERT_SEGMENTS, periodWallMs, JSON.stringify(rows)];
}

/**
 * Returns the SQL for the local half hour of a time.
 * @param slots The SQL for the day's `slotsOf`, as JSON.
 * @param midnight The SQL for the day's first millisecond.
 */
export function slotAt(time: string, slots: string, midnight: string): string {
  return `${slots} ->> ((${time} - ${midnight}) / ${String(QUARTER_HOUR_MS)})`;
}

/** In these statements, ?1 is the day, ?2 and ?3 are its first and last millisecond, and ?4 is the result of `slotsOf`. */
const OF_DAY = 'FROM report_segments WHERE wall_ms BETWEEN ?2 AND ?3';
/** The offset keeps SQLite from evaluating the slot once for each use. */
const WITH_SLOT = `(SELECT *, ${slotAt('wall_ms', '?4', '?2')} AS slot ${OF_DAY} LIMIT -1 OFFSET 0)`;

export const WAIT_COLUMNS = WAIT_CLASSES.map((_, at) => `wait${String(at)}`);
export const HOUR_COLUMNS = Array.from({ length: 24 }, (_, hour) => `hour${String(hour)}`);

const DAY_COLUMNS = [...MEASURES.map(columnOf), ...WAIT_COLUMNS, ...HOUR_COLUMNS];
const DAYS = `INSERT INTO report_days
  (day, zone, department, agent, channel, ${DAY_COLUMNS.join(', ')})
  SELECT ?1, ?5, department, agent, channel, ${[
    ...MEASURES.map((name) => AGGREGATES[name]),
    ...WAIT_CLASSES.map(countWhere),
    ...HOUR_COLUMNS.map((_, hour) => countWhere(`slot / 2 = ${String(hour)} AND ${COUNTS.offered}`)),
  ].join(', ')} FROM ${WITH_SLOT} GROUP BY department, agent, channel`;

/** The rows with this agent hold the sums over all agents, so that most queries skip the others. */
export const ALL_AGENTS = '*';

/** Returns the SQL that combines a column of several rows of `report_days`. */
export const totalOf = (column: string): string =>
  `${column === 'longest_wait_ms' ? 'MAX' : 'SUM'}(${column})`;

const DAY_TOTALS = `INSERT INTO report_days (day, zone, department, agent, channel, ${DAY_COLUMNS.join(', ')})
  SELECT day, zone, department, '${ALL_AGENTS}', channel, ${DAY_COLUMNS.map(totalOf).join(', ')}
  FROM report_days WHERE day = ? GROUP BY department, channel`;
const LABEL_TOTALS = `INSERT INTO report_labels SELECT day, department, '${ALL_AGENTS}', channel, dimension, label, SUM(contacts)
  FROM report_labels WHERE day = ? GROUP BY department, channel, dimension, label`;

const HALF_HOURS = `INSERT INTO report_half_hours
  SELECT ?1, slot, department, channel, ${AGGREGATES.offered}, ${AGGREGATES.answered}, ${AGGREGATES.abandoned},
    ${sumOf('wait_ms')}, ${AGGREGATES.talkMs} + ${AGGREGATES.wrapUpMs}
  FROM ${WITH_SLOT} WHERE kind IN ('queue', 'direct', 'callback') GROUP BY slot, department, channel`;

const labelsOf = (column: string, condition = 'true'): string => `INSERT INTO report_labels
  SELECT ?1, department, agent, channel, '${column}', ${column}, COUNT(*) ${OF_DAY} AND ${column} IS NOT NULL AND ${condition}
  GROUP BY department, agent, channel, ${column}`;

const timeIn = (states: string): string => sumOf(`iif(state IN (${states}), to_wall_ms - from_wall_ms, 0)`);
export const TIMES_IN_STATES = `${timeIn("'ready'")} AS readyMs, ${timeIn("'talking', 'wrapUp'")} AS busyMs,
  ${timeIn("'notReady'")} AS notReadyMs`;
const AGENT_DAYS = `INSERT INTO report_agent_days SELECT ?1, agent, ${TIMES_IN_STATES}
  FROM agent_states WHERE from_wall_ms BETWEEN ?2 AND ?3 GROUP BY agent`;

/** Calls that began up to this long before midnight, or were queued this long after it, count towards a day's trunk use. */
const TRUNK_MARGIN_MS = String(4 * 3_600_000);
const TRUNK_DAYS = `INSERT INTO report_trunk_days
  WITH used AS MATERIALIZED (SELECT trunk, trunk_from_wall_ms >= ?2 AS is_new, MAX(trunk_from_wall_ms, ?2) AS began,
      MIN(trunk_from_wall_ms + trunk_ms, ?3 + 1) AS ended
    FROM report_segments WHERE wall_ms BETWEEN ?2 - ${TRUNK_MARGIN_MS} AND ?3 + ${TRUNK_MARGIN_MS}
      AND trunk_from_wall_ms <= ?3 AND trunk_from_wall_ms + trunk_ms >= ?2),
  events AS (SELECT trunk, began AS at, 1 AS change, is_new, ended - began AS ms FROM used
    UNION ALL SELECT trunk, ended, -1, 0, 0 FROM used)
  SELECT ?1, trunk, SUM(is_new), SUM(ms), MAX(channels)
  FROM (SELECT *, SUM(change) OVER (PARTITION BY trunk ORDER BY at) AS channels FROM events) GROUP BY trunk`;

const ROLL_UPS = [
  'report_days',
  'report_half_hours',
  'report_labels',
  'report_agent_days',
  'report_trunk_days',
];

export function planDay(day: string, zone: string): readonly Statement[] {
  const { from, to } = periodOf([day, day], zone);
  const slots = JSON.stringify(slotsOf(day, zone));
  return [
    ...ROLL_UPS.map((table): Statement => [`DELETE FROM ${table} WHERE day = ?`, day]),
    [DAYS, day, from, to, slots, zone],
    [HALF_HOURS, day, from, to, slots],
    ...[
      labelsOf('enquiry'),
      labelsOf('disposition'),
      labelsOf('trunk', COUNTS.incoming),
      AGENT_DAYS,
      TRUNK_DAYS,
    ].map((sql): Statement => [sql, day, from, to]),
    [DAY_TOTALS, day],
    [LABEL_TOTALS, day],
  ];
}
