/** The register of the archive's files (docs/developer/archive.md). */
import {
  AUDIT_BLOCK,
  CALL_OF_PART,
  keyColumn,
  quarterHourOf,
  type RecordKey,
  type SeriesName,
} from '../archive/series.js';
import { trackChanges } from '../changes.js';
import { defineTables } from '../table-rules.js';

/** The stages of a file, which only advance. */
export const STAGE = { draft: 0, moving: 1, stored: 2, removed: 3 } as const;

/**
 * Returns the statements of a migration that keep a record in the store if it changes while it is being archived. Every
 * archived table needs them.
 */
function voidClaimsOnChange(table: string, series: SeriesName, key: RecordKey): readonly string[] {
  return ['INSERT', 'UPDATE'].map(
    (event) => `CREATE TRIGGER archive_${table}_${event.toLowerCase()} AFTER ${event} ON ${table} BEGIN
      UPDATE archive_claims SET is_void = 1 WHERE series = '${series}' AND record = ${key.of('new')} AND NOT is_void
        AND record > (SELECT moved_key FROM archive_files WHERE file_id = archive_claims.file_id AND stage < 2); END`,
  );
}

const COUNT_VOID = 'BEGIN UPDATE archive_files SET revision = revision + 1 WHERE file_id = new.file_id; END';

export const ARCHIVE_TABLES = defineTables({
  migrations: {
    49: [
      // `manifest` is null until the file has been written. A moving file answers only for the keys up to `moved_key`.
      // `signature` covers the manifest, and `removal` is the signature without which no node deletes its copy.
      `CREATE TABLE archive_files (
  file_id TEXT NOT NULL PRIMARY KEY,
  series TEXT NOT NULL,
  stage INTEGER NOT NULL,
  revision INTEGER NOT NULL DEFAULT 0,
  moved_key TEXT NOT NULL DEFAULT '',
  manifest TEXT,
  signature TEXT,
  removal TEXT)`,
      'CREATE INDEX archive_files_series ON archive_files (series, stage, revision, file_id)',
      // A claim reserves a record for a file until it has left the store. A void one stays, and says that the file's
      // version of the record no longer counts.
      `CREATE TABLE archive_claims (
  file_id TEXT NOT NULL,
  record TEXT NOT NULL,
  series TEXT NOT NULL,
  is_void INTEGER NOT NULL DEFAULT 0,
  recalled_wall_ms INTEGER,
  PRIMARY KEY (file_id, record)) WITHOUT ROWID`,
      'CREATE INDEX archive_claims_record ON archive_claims (series, record)',
      `CREATE TRIGGER archive_void_added AFTER INSERT ON archive_claims WHEN new.is_void ${COUNT_VOID}`,
      `CREATE TRIGGER archive_void_set AFTER UPDATE OF is_void ON archive_claims ${COUNT_VOID}`,
      // The data keys that the files need, encrypted with the current one.
      'CREATE TABLE archive_keys (key_id TEXT NOT NULL PRIMARY KEY, sealed TEXT NOT NULL)',
      ...trackChanges('archive_files'),
      ...trackChanges('archive_keys'),
      // The vault keys whose recordings the expiry job has fetched from the archive.
      'CREATE TABLE due_keys (fingerprint TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID',
      'CREATE INDEX expired_recordings_started ON expired_recordings (started_wall_ms)',
      'CREATE INDEX key_destruction_calls_call ON key_destruction_calls (call_id)',
      ...[
        'calls',
        'call_steps',
        'trigger_log',
        'queue_entries',
        'call_patients',
        'call_notes',
        'recording_parts',
        'expired_recordings',
      ].flatMap((table) => voidClaimsOnChange(table, 'calls', keyColumn('call_id'))),
      ...voidClaimsOnChange('recording_copies', 'calls', CALL_OF_PART),
      ...voidClaimsOnChange('recording_keys', 'calls', CALL_OF_PART),
      ...voidClaimsOnChange('agent_states', 'activity', quarterHourOf('from_wall_ms')),
      ...voidClaimsOnChange('report_segments', 'activity', quarterHourOf('wall_ms')),
      ...voidClaimsOnChange('audit_entries', 'audit', AUDIT_BLOCK),
      ...voidClaimsOnChange('tickets', 'tickets', keyColumn('ticket_id')),
      ...voidClaimsOnChange('ticket_events', 'tickets', keyColumn('ticket_id')),
      ...voidClaimsOnChange('consents', 'consents', keyColumn('id')),
      ...voidClaimsOnChange('consent_documents', 'documents', keyColumn('consent_id')),
      ...voidClaimsOnChange('operation_reports', 'reports', keyColumn('operation_id')),
      ...voidClaimsOnChange('survey_responses', 'surveys', keyColumn('contact_id')),
      ...voidClaimsOnChange('key_destruction_calls', 'destructions', keyColumn('call_id')),
    ],
  },
  // Nothing is merged: a record leaves the store only in a later transaction than its file's entry, so a replica that
  // lacks the entry still has the record.
  tables: {
    archive_files: {
      retention: {
        forever: {
          en: 'One row for each file. It shows that a file existed, and when it was removed.',
          zh: '每个归档文件一条记录，证明文件曾经存在及其删除情况。',
        },
      },
      merge: 'ignore',
      restore: 'protections',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    archive_claims: {
      retention: {
        custom: {
          en: 'Until the record has left the store, or its file has been replaced.',
          zh: '保留至记录移出数据库，或其归档文件被替换。',
        },
      },
      merge: 'ignore',
      restore: 'protections',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    archive_keys: {
      retention: 'bounded',
      merge: 'ignore',
      restore: 'protections',
      encrypted: ['archive_keys.sealed'],
    },
    due_keys: {
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
