/** The list of emergencies from calls, chats and SMS (cluster/store/emergency-rows.ts). */
import { trackChanges } from '../changes.js';
import { defineTables } from '../table-rules.js';

export const EMERGENCIES_TABLES = defineTables({
  baseline: [
    // An entry is open while it has no outcome. `count` is above 1 only in the row that counts the excess of a flood.
    `CREATE TABLE emergencies (
  id TEXT NOT NULL PRIMARY KEY,
  channel TEXT NOT NULL,
  reason TEXT NOT NULL,
  department TEXT NOT NULL,
  contact_id TEXT,
  count INTEGER NOT NULL DEFAULT 1,
  owner TEXT,
  outcome TEXT,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  taken_wall_ms INTEGER,
  closed_wall_ms INTEGER,
  invite_hash TEXT,
  phone_hash TEXT,
  phone TEXT,
  text TEXT,
  note TEXT)`,
    'CREATE INDEX emergencies_open ON emergencies (contact_id, reason) WHERE outcome IS NULL',
    'CREATE INDEX emergencies_phone ON emergencies (phone_hash) WHERE outcome IS NULL',
    'CREATE INDEX emergencies_closed ON emergencies (closed_wall_ms)',
    'CREATE INDEX emergencies_invite ON emergencies (invite_hash)',
    ...trackChanges('emergencies'),
  ],
  migrations: {
    // Whether someone at the number has spoken with a person since the call.
    72: ['ALTER TABLE emergencies ADD COLUMN has_talked INTEGER NOT NULL DEFAULT 0'],
  },
  tables: {
    emergencies: {
      content: 'data',
      retention: {
        expire: [{ days: 180, after: 'closed_wall_ms' }],
        note: {
          en: 'From the closing. An open emergency never expires.',
          zh: '自关闭起算；未关闭的急救事件不会过期。',
        },
      },
      merge: { order: 389, since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: ['emergencies.phone', 'emergencies.text', 'emergencies.note'],
      hashes: { columns: ['phone_hash'], fields: ['emergencies.phone'] },
    },
  },
});
