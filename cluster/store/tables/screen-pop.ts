/** The patient that an agent chose for a call or a conversation, the agents' notes, and the standing grants. */
import { trackChanges } from '../changes.js';
import { withCall } from '../archive/series.js';
import { endedBy } from '../compare-rows.js';
import { ALWAYS, defineTables } from '../table-rules.js';

export const SCREEN_POP_TABLES = defineTables({
  baseline: [
    `CREATE TABLE call_patients (
  call_id TEXT NOT NULL PRIMARY KEY,
  patient_ref TEXT NOT NULL,
  wall_ms INTEGER NOT NULL
) WITHOUT ROWID`,
    'CREATE INDEX call_patients_patient ON call_patients (patient_ref)',
    // The text is encrypted. The outbox ID is null if no HIS interface took call notes.
    // A note is open while it is in its author's notes box (appliance/business/patients/screen-pop/note-drafts.ts).
    `CREATE TABLE call_notes (
  note_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  author TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  text TEXT NOT NULL,
  outbox_id TEXT,
  is_open INTEGER NOT NULL DEFAULT 0
)`,
    'CREATE INDEX call_notes_call ON call_notes (call_id)',
    'CREATE INDEX call_notes_patient ON call_notes (patient_ref)',
    'CREATE INDEX call_notes_open ON call_notes (author, wall_ms) WHERE is_open = 1',
    `CREATE TABLE standing_grants (
  grant_id TEXT NOT NULL PRIMARY KEY,
  role TEXT NOT NULL,
  access TEXT NOT NULL,
  requested_by TEXT NOT NULL,
  approved_by TEXT NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  revoked_wall_ms INTEGER
)`,
    ...trackChanges('call_patients'),
  ],
  tables: {
    standing_grants: {
      content: { authority: 'sealed' },
      retention: { forever: { en: 'They show who allowed an access.', zh: '证明调阅由何人授权。' } },
      merge: { order: 129, since: ALWAYS, version: ['revoked_wall_ms'] },
      // A backup's grant may have been revoked since, or be forged. The grants in force stay.
      restore: 'never',
      encrypted: [],
      seal: { key: ['grant_id'], merge: endedBy('revoked_wall_ms') },
    },
    call_patients: {
      content: 'data',
      retention: withCall('wall_ms', 'patient_ref'),
      merge: { order: 304, since: 'wall_ms >= ?', version: ['wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
    call_notes: {
      content: 'data',
      retention: withCall('wall_ms', 'patient_ref'),
      merge: { order: 305, since: 'wall_ms >= ?', version: ['wall_ms'] },
      restore: 'records',
      encrypted: ['call_notes.text'],
    },
  },
});
