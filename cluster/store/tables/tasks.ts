/** The missed calls that wait for a call, who has taken which task, and the attempts to call (docs/developer/tasks.md). */
import { trackChanges } from '../changes.js';
import { defineTables } from '../table-rules.js';

/** Selects the CDRs of callers who did not get through. A released trigger has this text, so a change needs a migration. */
export const IS_MISSED = `direction = 'inbound' AND answered_wall_ms IS NULL
  AND end_reason NOT IN ('selfService', 'transferred') AND department IS NOT NULL`;
/** A caller who has not called again for this long is no longer listed. */
export const MISSED_CALL_MS = 604_800_000;

const addMissedCalls = (condition: string): string =>
  `INSERT INTO missed_calls (call_id, first_call_id, caller, party_hash, department, is_emergency, first_wall_ms, last_wall_ms)
  SELECT call_id, call_id, caller, party_hash, department, is_emergency, opened_wall_ms, opened_wall_ms FROM calls
  WHERE ${condition} AND party_hash IS NOT NULL AND ${IS_MISSED} ON CONFLICT DO NOTHING`;
const markChanged = (hash: string): string =>
  `UPDATE missed_calls SET changes = changes + 1 WHERE party_hash = ${hash}`;
const ofNewCall = (column: string): string => `(SELECT ${column} FROM calls WHERE call_id = new.call_id)`;

/** A trigger cannot decrypt a number, so it only adds or marks rows. The job `missed-calls` then decides which of them stay. */
const MISSED_CALL_TRIGGERS = ['INSERT', 'UPDATE'].flatMap((event) => [
  `CREATE TRIGGER missed_call_${event.toLowerCase()} AFTER ${event} ON calls
  WHEN new.party_hash IS NOT NULL AND COALESCE(new.end_reason, new.answered_wall_ms) IS NOT NULL
  BEGIN ${markChanged('new.party_hash')}; ${addMissedCalls('call_id = new.call_id')}; END`,
  // A callback takes the place of its caller's missed calls, and they return if it is given up.
  `CREATE TRIGGER missed_callback_${event.toLowerCase()} AFTER ${event} ON queue_entries
  BEGIN ${markChanged(ofNewCall('party_hash'))}; ${addMissedCalls(`new.state NOT IN ('waiting', 'calling')
    AND party_hash = ${ofNewCall('party_hash')} AND opened_wall_ms > ${ofNewCall('opened_wall_ms')} - ${String(MISSED_CALL_MS)}`)}; END`,
]);

export const TASKS_TABLES = defineTables({
  migrations: {
    73: [
      `CREATE TABLE task_claims (
  cause TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  state TEXT NOT NULL,
  wall_ms INTEGER NOT NULL)`,
    ],
    79: [
      `CREATE TABLE task_events (
  event_id TEXT NOT NULL PRIMARY KEY,
  subject TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  account TEXT NOT NULL,
  result TEXT NOT NULL)`,
      'CREATE INDEX task_events_subject ON task_events (subject)',
      // Once it is checked, a row stands for all missed calls of one caller in one department. `call_id` is the latest.
      `CREATE TABLE missed_calls (
  call_id TEXT NOT NULL PRIMARY KEY,
  first_call_id TEXT NOT NULL,
  party_hash TEXT NOT NULL,
  department TEXT NOT NULL,
  is_emergency INTEGER NOT NULL,
  first_wall_ms INTEGER NOT NULL,
  last_wall_ms INTEGER NOT NULL,
  changes INTEGER NOT NULL DEFAULT 1,
  checked INTEGER NOT NULL DEFAULT 0,
  caller TEXT NOT NULL)`,
      'CREATE INDEX missed_calls_party ON missed_calls (party_hash)',
      ...MISSED_CALL_TRIGGERS,
      `CREATE TRIGGER missed_call_step AFTER INSERT ON call_steps
  WHEN new.kind IN ('voicemailStarted', 'missedCallDismissed', 'missedCallExpired')
  BEGIN ${markChanged(ofNewCall('party_hash'))}; DELETE FROM missed_calls WHERE call_id = new.call_id; END`,
      `CREATE TRIGGER missed_call_delete AFTER DELETE ON calls
  BEGIN DELETE FROM missed_calls WHERE call_id = old.call_id; END`,
      addMissedCalls(
        `opened_wall_ms > (SELECT applied_wall_ms FROM schema_version ORDER BY version DESC LIMIT 1) - ${String(MISSED_CALL_MS)}`,
      ),
      ...trackChanges('missed_calls'),
      'ALTER TABLE report_days ADD COLUMN expired_tasks INTEGER NOT NULL DEFAULT 0',
    ],
  },
  tables: {
    task_events: {
      content: 'data',
      retention: { expire: [{ days: 400, after: 'wall_ms' }] },
      merge: { order: 374, since: 'wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: [],
    },
    missed_calls: {
      content: 'data',
      retention: 'bounded',
      // The triggers fill it again from the merged or restored CDRs.
      merge: 'ignore',
      restore: 'never',
      encrypted: ['calls.caller'],
      hashes: { columns: ['party_hash'], fields: ['calls.caller'] },
    },
    task_claims: {
      content: 'data',
      retention: { expire: [{ days: 1, after: 'wall_ms' }] },
      // A claim lasts 30 minutes. Without it, its task is open again.
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
