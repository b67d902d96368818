/**
 * The index of the recording archive, written by the recorders. It is large, and holds no keys, audio or patient fields.
 * Also the codec of each retention class.
 */
import { IS_UNDER_DESTROYED_KEY } from '../archive/obsolete-rows.js';
import { withCall } from '../archive/series.js';
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

const OF_RECENT_PART = 'part_id IN (SELECT part_id FROM recording_parts WHERE started_wall_ms >= ?)';

export const RECORDINGS_TABLES = defineTables({
  baseline: [
    `CREATE TABLE recording_parts (
  part_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  node TEXT NOT NULL,
  retention_class TEXT NOT NULL,
  started_wall_ms INTEGER NOT NULL,
  ended_wall_ms INTEGER NOT NULL,
  duration_ms INTEGER NOT NULL,
  bytes INTEGER NOT NULL,
  manifest_sha256 TEXT NOT NULL
)`,
    'CREATE INDEX recording_parts_call ON recording_parts (call_id)',
    'CREATE INDEX recording_parts_started ON recording_parts (started_wall_ms)',
    // The holder is a node ID or "s3".
    `CREATE TABLE recording_copies (
  part_id TEXT NOT NULL,
  holder TEXT NOT NULL,
  PRIMARY KEY (part_id, holder)
) WITHOUT ROWID`,
    // The vault key to which each part's session key is encrypted.
    `CREATE TABLE recording_keys (
  part_id TEXT NOT NULL,
  vault_id TEXT NOT NULL,
  fingerprint TEXT NOT NULL,
  PRIMARY KEY (part_id, vault_id)
) WITHOUT ROWID`,
    'CREATE INDEX recording_keys_fingerprint ON recording_keys (fingerprint)',
    `CREATE TABLE recording_codecs (
  retention_class TEXT NOT NULL PRIMARY KEY,
  codec TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL
)`,
    "INSERT INTO recording_codecs VALUES ('emergency', 'opus', 0), ('outpatient', 'opus', 0), ('inpatient', 'opus', 0)",
    ...trackChanges('recording_codecs'),
  ],
  tables: {
    recording_codecs: {
      content: 'data',
      retention: 'bounded',
      merge: { order: 371, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'settings',
      encrypted: [],
    },
    recording_parts: {
      content: 'data',
      retention: withCall('started_wall_ms'),
      merge: { order: 311, since: 'started_wall_ms >= ?', version: ['duration_ms'] },
      restore: 'records',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    recording_copies: {
      content: 'data',
      retention: { archive: { series: 'calls', key: 'part_id' } },
      merge: { order: 312, since: OF_RECENT_PART, version: [] },
      restore: 'records',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    recording_keys: {
      content: 'data',
      retention: {
        archive: { series: 'calls', key: 'part_id', isObsolete: IS_UNDER_DESTROYED_KEY },
      },
      merge: { order: 313, since: OF_RECENT_PART, version: [] },
      restore: 'records',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
  },
});
