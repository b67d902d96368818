/** The appointment desk: the bookings that the HIS has confirmed, and the agents' identity checks. */
import { defineTables } from '../table-rules.js';

export const DESK_TABLES = defineTables({
  baseline: [
    // The ID is that of the write in his_outbox, and `day` is the hospital's. No column describes the patient.
    `CREATE TABLE bookings (
  id TEXT NOT NULL PRIMARY KEY,
  day TEXT NOT NULL,
  channel TEXT NOT NULL,
  is_move INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX bookings_day ON bookings (day, channel, is_move)',
    'CREATE INDEX bookings_time ON bookings (wall_ms)',
    // A failed check has no patient and no method.
    `CREATE TABLE desk_identity_checks (
  id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  account_id TEXT NOT NULL,
  patient_ref TEXT,
  method TEXT,
  is_relative INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  proof TEXT)`,
    'CREATE INDEX desk_identity_checks_call ON desk_identity_checks (call_id)',
    'CREATE INDEX desk_identity_checks_time ON desk_identity_checks (wall_ms)',
  ],
  tables: {
    bookings: {
      content: 'data',
      retention: { expire: [{ days: 800, after: 'wall_ms' }] },
      merge: { order: 361, since: 'wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: [],
    },
    // A check serves only its contact. The audit log keeps the lasting record.
    desk_identity_checks: {
      content: { authority: 'proven' },
      retention: { expire: [{ days: 7, after: 'wall_ms' }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['row.proof'],
      proof: {
        columns: ['id', 'call_id', 'account_id', 'patient_ref', 'method', 'is_relative'],
        where: 'patient_ref IS NOT NULL',
      },
    },
  },
});
