/** The tables of the reports (docs/developer/reports.md). All but `agent_states` and `refused_calls` are derived from other tables. */
import { trackChanges } from '../changes.js';
import { defineTables } from '../table-rules.js';

/** Changes are tracked by quarter hour, because the midnight of every time zone is the start of one. */
export const PERIOD_MS = 900_000;

/**
 * Returns a statement for a trigger that marks periods as changed.
 * @param wallMs An SQL expression for a time in the period.
 * @param source The FROM and WHERE clauses for that expression.
 */
function markChanged(wallMs: string, source = 'WHERE true'): string {
  return `INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT ${wallMs} - ${wallMs} % ${String(PERIOD_MS)} ${source}
    ON CONFLICT DO UPDATE SET changes = changes + 1;`;
}

/** Marks the period of each row that is added or changes, if it meets a condition. */
function watch(table: string, wallMs: string, condition: string): readonly string[] {
  const trigger = (event: string): string =>
    `CREATE TRIGGER report_${table}_${event.toLowerCase()} AFTER ${event} ON ${table} WHEN ${condition}
    BEGIN ${markChanged(`new.${wallMs}`)} END`;
  return [trigger('INSERT'), trigger('UPDATE')];
}

const MARK_ENDED_CALL = markChanged(
  'opened_wall_ms',
  'FROM calls WHERE call_id = new.call_id AND ended_wall_ms IS NOT NULL',
);
/** A CDR that arrives late turns the caller's calls of the next 24 hours into repeat calls. */
const MARK_CALL_AND_REPEATS = `${markChanged('new.opened_wall_ms')}
  ${markChanged(
    'opened_wall_ms',
    `FROM (SELECT opened_wall_ms FROM calls WHERE party_hash = new.party_hash AND direction = 'inbound'
      AND opened_wall_ms > new.opened_wall_ms AND opened_wall_ms <= new.opened_wall_ms + 86400000
      ORDER BY opened_wall_ms LIMIT 1) WHERE true`,
  )}`;

/** A carrier or a SIP engine offers the same call to another node within this time. */
export const REATTEMPT_MS = 120_000;

/** The other attempts of a call may be in the neighbouring period. */
function markNeighbours(wallMs: string): string {
  const startAt = (shiftMs: number): string =>
    `(${wallMs} + ${String(shiftMs)}) / ${String(PERIOD_MS)} * ${String(PERIOD_MS)}`;
  return `UPDATE report_periods SET changes = changes + 1
    WHERE start_wall_ms IN (${startAt(-REATTEMPT_MS)}, ${startAt(REATTEMPT_MS)}) AND start_wall_ms <> ${startAt(0)};`;
}

const CALL_MEASURES = [
  'incoming',
  'calls_answered',
  'calls_self_served',
  'calls_callback',
  'calls_left_queue',
  'calls_left_ivr',
  'calls_ended_in_ivr',
  'calls_after_hours',
  'calls_unanswered',
  'calls_refused',
  'calls_failed',
];

const DAY_KEY = 'day TEXT NOT NULL, department TEXT NOT NULL, agent TEXT NOT NULL, channel TEXT NOT NULL';
const numbered = (name: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${name}${String(at)}`);
const DAY_MEASURES = [
  'offered',
  'answered',
  'answered_in_time',
  'abandoned',
  'short_abandoned',
  'callbacks',
  'answered_wait_ms',
  'longest_wait_ms',
  'handled',
  'talk_ms',
  'wrap_up_ms',
  'transferred',
  'emergencies',
  'emergencies_in_time',
  'identified_calls',
  'repeat_calls',
  'ivr_calls',
  'self_served',
  'callbacks_dialled',
  'callbacks_reached',
  'ratings',
  'rating_sum',
  'satisfied',
  'responses_due',
  'responses_in_time',
  'resolutions_due',
  'resolutions_in_time',
  'mos_calls',
  'mos_hundredths',
  'poor_calls',
  'demo_rows',
  ...numbered('wait', 7),
  ...numbered('hour', 24),
];

/** Ten years. They grow with the agents and departments, and would fill the store in the end. */
const rollUpRetention = (key: string) =>
  ({ expire: [{ days: 3653, after: 'day', isDate: true, key }] }) as const;

export const REPORTS_TABLES = defineTables({
  baseline: [
    // An interval is stored when it ends, in pieces that do not cross a quarter hour. Only a wrap-up has a call ID.
    `CREATE TABLE agent_states (
  from_wall_ms INTEGER NOT NULL,
  seat TEXT NOT NULL,
  to_wall_ms INTEGER NOT NULL,
  agent TEXT NOT NULL,
  state TEXT NOT NULL,
  reason TEXT,
  call_id TEXT,
  PRIMARY KEY (from_wall_ms, seat)) WITHOUT ROWID`,
    'CREATE INDEX agent_states_call ON agent_states (call_id) WHERE call_id IS NOT NULL',
    `CREATE TABLE report_periods (
  start_wall_ms INTEGER NOT NULL PRIMARY KEY,
  changes INTEGER NOT NULL DEFAULT 1,
  rolled_up INTEGER NOT NULL DEFAULT 0)`,
    'CREATE INDEX report_periods_pending ON report_periods (start_wall_ms) WHERE changes > rolled_up',
    // appliance/business/workforce/reports/model/segment.ts describes the columns. Demo data has no period.
    `CREATE TABLE report_segments (
  wall_ms INTEGER NOT NULL,
  contact_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  part INTEGER NOT NULL,
  period_wall_ms INTEGER,
  channel TEXT NOT NULL,
  department TEXT NOT NULL,
  agent TEXT NOT NULL,
  outcome TEXT NOT NULL,
  wait_ms INTEGER,
  target_ms INTEGER,
  emergency_wait_ms INTEGER,
  talk_ms INTEGER,
  wrap_up_ms INTEGER,
  transferred_to TEXT,
  enquiry TEXT,
  disposition TEXT,
  used_ivr INTEGER,
  is_repeat INTEGER,
  trunk TEXT,
  trunk_from_wall_ms INTEGER,
  trunk_ms INTEGER,
  mos REAL,
  score INTEGER,
  is_response_in_time INTEGER,
  is_resolution_in_time INTEGER,
  PRIMARY KEY (wall_ms, contact_id, kind, part)) WITHOUT ROWID`,
    `CREATE TABLE report_days (${DAY_KEY}, zone TEXT NOT NULL,
  ${DAY_MEASURES.map((name) => `${name} INTEGER NOT NULL`).join(', ')},
  ${CALL_MEASURES.map((name) => `${name} INTEGER NOT NULL DEFAULT 0`).join(', ')},
  rows_without_outcomes INTEGER NOT NULL DEFAULT 1,
  PRIMARY KEY (day, department, agent, channel)) WITHOUT ROWID`,
    `CREATE TABLE report_labels (${DAY_KEY}, dimension TEXT NOT NULL, label TEXT NOT NULL, contacts INTEGER NOT NULL,
  PRIMARY KEY (day, department, agent, channel, dimension, label)) WITHOUT ROWID`,
    `CREATE TABLE report_half_hours (
  day TEXT NOT NULL,
  slot INTEGER NOT NULL,
  department TEXT NOT NULL,
  channel TEXT NOT NULL,
  offered INTEGER NOT NULL,
  answered INTEGER NOT NULL,
  abandoned INTEGER NOT NULL,
  wait_ms INTEGER NOT NULL,
  handle_ms INTEGER NOT NULL,
  PRIMARY KEY (day, slot, department, channel)) WITHOUT ROWID`,
    `CREATE TABLE report_agent_days (
  day TEXT NOT NULL,
  agent TEXT NOT NULL,
  ready_ms INTEGER NOT NULL,
  busy_ms INTEGER NOT NULL,
  not_ready_ms INTEGER NOT NULL,
  PRIMARY KEY (day, agent)) WITHOUT ROWID`,
    `CREATE TABLE report_trunk_days (
  day TEXT NOT NULL,
  trunk TEXT NOT NULL,
  calls INTEGER NOT NULL,
  busy_ms INTEGER NOT NULL,
  peak INTEGER NOT NULL,
  PRIMARY KEY (day, trunk)) WITHOUT ROWID`,
    // The due time is also the lease of the node that is sending the report. 0 means that it must be computed again.
    `CREATE TABLE report_schedules (
  schedule_id TEXT NOT NULL PRIMARY KEY,
  account_id TEXT NOT NULL,
  json TEXT NOT NULL,
  due_wall_ms INTEGER NOT NULL,
  claim TEXT NOT NULL DEFAULT '',
  sent_wall_ms INTEGER,
  problem TEXT,
  proof TEXT)`,
    `CREATE TABLE refused_calls (
  wall_ms INTEGER NOT NULL,
  call_id TEXT NOT NULL,
  invite_key TEXT NOT NULL,
  trunk TEXT NOT NULL,
  department TEXT NOT NULL,
  PRIMARY KEY (wall_ms, call_id)) WITHOUT ROWID`,
    `CREATE TRIGGER report_call_added AFTER INSERT ON calls WHEN new.ended_wall_ms IS NOT NULL BEGIN
  ${MARK_CALL_AND_REPEATS} END`,
    `CREATE TRIGGER report_call_changed AFTER UPDATE ON calls WHEN new.ended_wall_ms IS NOT NULL BEGIN
  ${MARK_CALL_AND_REPEATS} END`,
    // The node that has taken a call over replaces the end that the failed node had estimated.
    `CREATE TRIGGER report_call_corrected AFTER UPDATE ON calls WHEN old.ended_wall_ms IS NOT NULL BEGIN
  ${markChanged('old.opened_wall_ms')} END`,
    `CREATE TRIGGER report_step_added AFTER INSERT ON call_steps BEGIN ${MARK_ENDED_CALL} END`,
    `CREATE TRIGGER report_keyword_added AFTER INSERT ON trigger_log BEGIN ${MARK_ENDED_CALL} END`,
    // Demo data is rolled up by its generator.
    `CREATE TRIGGER report_state_added AFTER INSERT ON agent_states WHEN new.seat NOT GLOB 'demo-*' BEGIN
  ${markChanged('new.from_wall_ms')} ${MARK_ENDED_CALL} END`,
    ...watch('tickets', 'created_wall_ms', 'true'),
    ...watch('conversations', 'created_wall_ms', 'new.ended_wall_ms IS NOT NULL'),
    ...watch(
      'survey_responses',
      'offered_wall_ms',
      "new.score IS NOT NULL AND new.contact_id NOT GLOB 'demo-*'",
    ),
    `CREATE TRIGGER report_refusal_added AFTER INSERT ON refused_calls BEGIN
  ${markChanged('new.wall_ms')} ${markNeighbours('new.wall_ms')} END`,
    `CREATE TRIGGER report_attempt_added AFTER INSERT ON call_steps WHEN new.kind = 'opened' BEGIN
  ${markNeighbours('new.wall_ms')} END`,
    `CREATE TRIGGER report_attempt_ended AFTER UPDATE ON calls WHEN new.ended_wall_ms IS NOT NULL BEGIN
  ${markNeighbours('new.opened_wall_ms')} END`,
    ...trackChanges('report_periods'),
    ...trackChanges('report_schedules'),
  ],
  tables: {
    agent_states: {
      content: 'data',
      retention: {
        archive: { series: 'activity', key: 'from_wall_ms', time: 'from_wall_ms' },
      },
      merge: { order: 303, since: 'from_wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: [],
    },
    refused_calls: {
      content: 'data',
      // A refusal must not outlast the CDR of the node that took the call, which is archived after 40 days.
      retention: { expire: [{ days: 35, after: 'wall_ms', key: 'wall_ms, call_id' }] },
      merge: { order: 347, since: 'wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: [],
    },
    report_periods: {
      content: 'data',
      retention: {
        expire: [{ days: 400, after: 'start_wall_ms', where: 'changes <= rolled_up' }],
        note: { en: 'Only once the period is in the totals.', zh: '仅在该时段已汇总后删除。' },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    report_segments: {
      content: 'data',
      retention: { archive: { series: 'activity', key: 'wall_ms', time: 'wall_ms' } },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    report_days: {
      content: 'data',
      retention: rollUpRetention('day, department, agent, channel'),
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    report_labels: {
      content: 'data',
      retention: rollUpRetention('day, department, agent, channel, dimension, label'),
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    report_half_hours: {
      content: 'data',
      retention: rollUpRetention('day, slot, department, channel'),
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    report_agent_days: {
      content: 'data',
      retention: rollUpRetention('day, agent'),
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    report_trunk_days: {
      content: 'data',
      retention: rollUpRetention('day, trunk'),
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    report_schedules: {
      content: { authority: 'proven' },
      retention: 'bounded',
      merge: 'review',
      restore: 'records',
      beforeRestore: 'UPDATE report_schedules SET due_wall_ms = 0',
      encrypted: ['row.proof'],
      proof: { columns: ['schedule_id', 'account_id', 'json'] },
    },
  },
});
