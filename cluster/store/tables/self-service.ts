/** What the limits of self-service count (docs/administrator/self-service-limits.md), and its links to reports. A `_key` is a keyed hash. */
import { defineTables } from '../table-rules.js';

export const SELF_SERVICE_TABLES = defineTables({
  baseline: [
    // The ID is that of the request's SMS. `number_key` is the number that was given, and `phone_key` the mobile that gets
    // the code. `code_id` is the request whose code this one accepts, and `used_by` the request in which that was entered.
    `CREATE TABLE code_requests (
  id TEXT NOT NULL PRIMARY KEY,
  channel TEXT NOT NULL,
  source_key TEXT NOT NULL,
  number_key TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  phone_key TEXT,
  is_decoy INTEGER NOT NULL DEFAULT 0,
  code_id TEXT,
  used_by TEXT,
  sealed TEXT)`,
    'CREATE INDEX code_requests_time ON code_requests (wall_ms)',
    'CREATE INDEX code_requests_used ON code_requests (channel, wall_ms) WHERE used_by = id',
    'CREATE INDEX code_requests_source ON code_requests (source_key, wall_ms)',
    'CREATE INDEX code_requests_phone ON code_requests (phone_key, wall_ms)',
    `CREATE TABLE phone_bookings (
  id TEXT NOT NULL PRIMARY KEY,
  phone_key TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  start_wall_ms INTEGER NOT NULL,
  is_cancelled INTEGER NOT NULL DEFAULT 0,
  wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX phone_bookings_phone ON phone_bookings (phone_key)',
    'CREATE INDEX phone_bookings_start ON phone_bookings (start_wall_ms)',
    'CREATE INDEX his_identity_checks_source ON his_identity_checks (source_key)',
    `CREATE TABLE report_links (
  token_hash TEXT NOT NULL PRIMARY KEY,
  expires_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
  ],
  migrations: {
    70: [
      'ALTER TABLE code_requests ADD COLUMN digits INTEGER NOT NULL DEFAULT 6',
      // The codes that were entered in a request, until the right one is.
      `CREATE TABLE code_guesses (
  request_id TEXT NOT NULL,
  guess_key TEXT NOT NULL,
  is_short INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  PRIMARY KEY (request_id, guess_key))`,
      'CREATE INDEX code_guesses_short ON code_guesses (wall_ms) WHERE is_short',
    ],
  },
  tables: {
    report_links: {
      content: { authority: 'encrypted' },
      retention: {
        expire: [{ days: 0, after: 'expires_wall_ms' }],
        note: { en: 'When the link expires.', zh: '链接过期时删除。' },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['report_links.sealed'],
    },
    // A key rotation changes the hashes, which starts the budgets afresh.
    code_requests: {
      content: { authority: 'encrypted' },
      retention: { expire: [{ days: 2, after: 'wall_ms' }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['code_requests.sealed'],
    },
    code_guesses: {
      content: 'data',
      retention: { expire: [{ days: 2, after: 'wall_ms' }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    phone_bookings: {
      content: 'data',
      retention: { expire: [{ days: 90, after: 'start_wall_ms' }] },
      merge: { order: 363, since: 'start_wall_ms >= ?', version: ['is_cancelled'] },
      restore: 'records',
      encrypted: [],
    },
  },
});
