/** The copies of the nodes' audit logs (cluster/audit). They are signed, so they must never be re-encrypted. */
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

const ENTRY_COLUMNS = `(
  entry_id TEXT NOT NULL PRIMARY KEY,
  node TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  actor TEXT NOT NULL,
  action TEXT NOT NULL,
  subject TEXT NOT NULL,
  outcome TEXT NOT NULL,
  detail TEXT NOT NULL
)`;

export const AUDIT_TABLES = defineTables({
  baseline: [
    // Unused. Its trigger keeps it empty.
    `CREATE TABLE panel_audit ${ENTRY_COLUMNS}`,
    'CREATE INDEX panel_audit_time ON panel_audit (wall_ms)',
    // The searched columns are derived from the signed text, so that they cannot differ from it.
    `CREATE TABLE audit_entries (
  log_id TEXT NOT NULL,
  idx INTEGER NOT NULL,
  entry TEXT NOT NULL,
  seal TEXT NOT NULL,
  entry_id TEXT AS (json_extract(entry, '$.entryId')),
  wall_ms INTEGER AS (json_extract(entry, '$.wallMs')),
  actor TEXT AS (json_extract(entry, '$.actor')),
  action TEXT AS (json_extract(entry, '$.action')),
  subject TEXT AS (json_extract(entry, '$.subject')),
  outcome TEXT AS (json_extract(entry, '$.outcome')),
  PRIMARY KEY (log_id, idx)
) STRICT, WITHOUT ROWID`,
    'CREATE INDEX audit_entries_id ON audit_entries (entry_id)',
    'CREATE INDEX audit_entries_time ON audit_entries (wall_ms)',
    'CREATE INDEX audit_entries_actor ON audit_entries (actor, wall_ms)',
    'CREATE INDEX audit_entries_action ON audit_entries (action, wall_ms)',
    'CREATE INDEX audit_entries_subject ON audit_entries (subject, wall_ms)',
    `CREATE TABLE audit_heads (
  log_id TEXT NOT NULL,
  size INTEGER NOT NULL,
  root_hash TEXT NOT NULL,
  cosignatures INTEGER NOT NULL,
  head TEXT NOT NULL
) STRICT`,
    'CREATE INDEX audit_heads_size ON audit_heads (log_id, size)',
    // Entries that wait for a panel to add them to its log.
    `CREATE TABLE audit_inbox ${ENTRY_COLUMNS}`,
    'CREATE INDEX audit_inbox_time ON audit_inbox (wall_ms, entry_id)',
    `CREATE TRIGGER panel_audit_forward AFTER INSERT ON panel_audit BEGIN
  INSERT OR IGNORE INTO audit_inbox SELECT * FROM panel_audit;
  DELETE FROM panel_audit;
END`,
    ...trackChanges('audit_entries'),
    ...trackChanges('audit_inbox'),
  ],
  tables: {
    panel_audit: {
      content: 'data',
      retention: 'bounded',
      merge: 'review',
      restore: 'records',
      encrypted: [],
    },
    audit_inbox: {
      content: 'data',
      retention: 'bounded',
      merge: { order: 316, since: ALWAYS, version: [] },
      restore: 'records',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    audit_entries: {
      content: 'data',
      retention: {
        archive: {
          series: 'audit',
          key: 'wall_ms',
          time: 'wall_ms',
          isFinal: true,
          lookups: [
            'actor',
            'action',
            'subject',
            "entry ->> '$.detail.patient'",
            "entry ->> '$.detail.candidates'",
          ],
        },
      },
      merge: { order: 315, since: 'wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    audit_heads: {
      content: 'data',
      retention: {
        forever: {
          en: 'They prove that the audit log has not been altered.',
          zh: '用于证明审计日志未被篡改。',
        },
      },
      merge: { order: 314, since: ALWAYS, key: ['log_id', 'size', 'root_hash'], version: [] },
      restore: 'records',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
  },
});
