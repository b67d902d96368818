/** The contacts that count towards a patient's limit (appliance/business/channels/contact-limit). `sealed` holds the number. */
import { defineTables } from '../table-rules.js';

export const CONTACT_LIMIT_TABLES = defineTables({
  baseline: [
    `CREATE TABLE counted_contacts (
  id TEXT NOT NULL PRIMARY KEY,
  number_hash TEXT NOT NULL,
  patient_ref TEXT,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX counted_contacts_number ON counted_contacts (number_hash)',
    'CREATE INDEX counted_contacts_patient ON counted_contacts (patient_ref)',
    'CREATE INDEX counted_contacts_time ON counted_contacts (wall_ms)',
  ],
  tables: {
    counted_contacts: {
      content: 'data',
      retention: { expire: [{ days: 8, after: 'wall_ms' }] },
      merge: { order: 150, since: 'wall_ms >= ?', version: ['wall_ms'] },
      restore: 'records',
      encrypted: ['counted_contacts.sealed'],
      hashes: { columns: ['number_hash'], fields: ['counted_contacts.sealed'], property: 'number' },
    },
  },
});
