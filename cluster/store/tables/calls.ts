/** The tables that call control writes: CDRs, emergency triggers, callbacks and seat logins (cluster/store/cdr). */
import { withCall } from '../archive/series.js';
import { trackChanges } from '../changes.js';
import { defineTables } from '../table-rules.js';

/** The conditions of three partial indexes, which list the rows whose numbers are not encrypted yet. */
export const IN_CLEAR = {
  calls: 'number_hashes IS NULL AND revision > 0',
  steps: `instr(detail, '"number":') > 0 AND instr(detail, '"number":"enc:') = 0`,
  callbacks: "substr(number, 1, 4) <> 'enc:'",
} as const;

const isUnhandled = (step: string): string => `${step}.kind = 'voicemailStarted'
  AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = ${step}.call_id AND kind = 'voicemailHandled')`;

export const CALLS_TABLES = defineTables({
  baseline: [
    // `party_hash` is the hash of the external party's number, by which a missed call is matched with later calls.
    `CREATE TABLE calls (
  call_id TEXT NOT NULL PRIMARY KEY,
  node TEXT NOT NULL DEFAULT '',
  generation INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  direction TEXT NOT NULL DEFAULT '',
  caller TEXT NOT NULL DEFAULT '',
  dialled TEXT NOT NULL DEFAULT '',
  department TEXT,
  priority INTEGER NOT NULL DEFAULT 0,
  is_emergency INTEGER NOT NULL DEFAULT 0,
  opened_wall_ms INTEGER NOT NULL DEFAULT 0,
  answered_wall_ms INTEGER,
  ended_wall_ms INTEGER,
  waited_ms INTEGER,
  talked_ms INTEGER,
  seat TEXT,
  agent TEXT,
  end_reason TEXT,
  mos REAL,
  recording INTEGER,
  disposition TEXT,
  disposition_wall_ms INTEGER,
  number_hashes TEXT,
  party_hash TEXT
)`,
    'CREATE INDEX calls_open ON calls (opened_wall_ms) WHERE ended_wall_ms IS NULL',
    `CREATE INDEX calls_in_clear ON calls (call_id) WHERE ${IN_CLEAR.calls}`,
    'CREATE INDEX calls_party ON calls (party_hash, opened_wall_ms) WHERE party_hash IS NOT NULL',
    // A search by number checks every call of its period, and needs only this index for that.
    'CREATE INDEX calls_opened ON calls (opened_wall_ms, call_id, number_hashes)',
    `CREATE TABLE call_steps (
  call_id TEXT NOT NULL,
  step_no INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  kind TEXT NOT NULL,
  node TEXT NOT NULL,
  detail TEXT NOT NULL,
  PRIMARY KEY (call_id, node, step_no)
) WITHOUT ROWID`,
    `CREATE TABLE trigger_log (
  trigger_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  node TEXT NOT NULL,
  input TEXT NOT NULL,
  word TEXT NOT NULL,
  source TEXT NOT NULL,
  confidence REAL NOT NULL,
  reason TEXT NOT NULL,
  outcome TEXT NOT NULL,
  undone_wall_ms INTEGER
)`,
    'CREATE INDEX trigger_log_call ON trigger_log (call_id)',
    'CREATE INDEX trigger_log_time ON trigger_log (wall_ms)',
    // The last five columns recover a callback request after live state is lost. A row without a home node is not recovered.
    `CREATE TABLE queue_entries (
  entry_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  node TEXT NOT NULL,
  generation INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  department TEXT NOT NULL,
  priority INTEGER NOT NULL,
  number TEXT NOT NULL,
  arrived_wall_ms INTEGER NOT NULL,
  state TEXT NOT NULL,
  attempts INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  home_node_id TEXT NOT NULL DEFAULT '',
  trunk TEXT NOT NULL DEFAULT '',
  reason TEXT NOT NULL DEFAULT 'requested',
  skills TEXT NOT NULL DEFAULT '[]',
  trigger_name TEXT
)`,
    'CREATE INDEX queue_entries_state ON queue_entries (state, arrived_wall_ms)',
    // One row per seat. The generation is always 0, because generations are not comparable between sites.
    `CREATE TABLE seat_logins (
  seat_id TEXT NOT NULL PRIMARY KEY,
  generation INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  agent_id TEXT,
  not_ready_reason TEXT
)`,
    `CREATE INDEX call_steps_in_clear ON call_steps (call_id) WHERE ${IN_CLEAR.steps}`,
    `CREATE INDEX queue_entries_in_clear ON queue_entries (entry_id) WHERE ${IN_CLEAR.callbacks}`,
    "CREATE INDEX call_steps_voicemail ON call_steps (wall_ms) WHERE kind = 'voicemailStarted'",
    'CREATE INDEX queue_entries_call ON queue_entries (call_id)',
    // Triggers maintain this index, so it also follows a restore and a failback.
    'CREATE TABLE open_voicemails (call_id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID',
    `CREATE TRIGGER voicemail_left AFTER INSERT ON call_steps WHEN ${isUnhandled('NEW')}
  BEGIN INSERT INTO open_voicemails VALUES (NEW.call_id) ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER voicemail_handled AFTER INSERT ON call_steps WHEN NEW.kind = 'voicemailHandled'
  BEGIN DELETE FROM open_voicemails WHERE call_id = NEW.call_id; END`,
    `CREATE TRIGGER voicemail_deleted AFTER DELETE ON call_steps WHEN OLD.kind = 'voicemailStarted'
  BEGIN DELETE FROM open_voicemails WHERE call_id = OLD.call_id; END`,
    ...trackChanges('seat_logins'),
    ...trackChanges('calls'),
  ],
  tables: {
    calls: {
      content: 'data',
      retention: withCall('opened_wall_ms', 'number_hashes', 'party_hash'),
      merge: {
        order: 300,
        since: 'MAX(opened_wall_ms, COALESCE(disposition_wall_ms, 0)) >= ?',
        version: ['generation', 'revision'],
        separate: ['disposition_wall_ms', 'disposition'],
      },
      restore: 'records',
      encrypted: ['calls.caller', 'calls.dialled'],
      hashes: { columns: ['number_hashes', 'party_hash'], fields: ['calls.caller', 'calls.dialled'] },
    },
    call_steps: {
      content: 'data',
      retention: withCall('wall_ms'),
      merge: { order: 302, since: 'wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: ['call_steps.number'],
    },
    open_voicemails: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    trigger_log: {
      content: 'data',
      retention: withCall('wall_ms'),
      merge: { order: 307, since: 'wall_ms >= ?', separate: ['undone_wall_ms'], version: [] },
      restore: 'records',
      encrypted: [],
    },
    queue_entries: {
      content: { authority: 'unprotected' },
      retention: withCall('arrived_wall_ms'),
      merge: { order: 308, since: 'changed_wall_ms >= ?', version: ['generation', 'revision'] },
      restore: 'records',
      encrypted: ['queue_entries.number'],
    },
    seat_logins: {
      content: { authority: 'unprotected' },
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
