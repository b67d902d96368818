/** The desk phones that have asked for their configuration, and their approvals (web-admin/features/telephony/phones). */
import { defineTables } from '../table-rules.js';

export const PHONES_TABLES = defineTables({
  migrations: {
    14: [
      `CREATE TABLE provisioning_requests (
  mac TEXT NOT NULL,
  address TEXT NOT NULL,
  user_agent TEXT NOT NULL,
  seen_wall_ms INTEGER NOT NULL,
  is_served INTEGER NOT NULL DEFAULT 0,
  approved_key TEXT NOT NULL DEFAULT '',
  approved_until_wall_ms INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (mac, address)
)`,
    ],
    42: [
      `CREATE TABLE phone_approvals (
  mac TEXT NOT NULL PRIMARY KEY,
  address TEXT NOT NULL,
  key_id TEXT NOT NULL,
  until_wall_ms INTEGER NOT NULL
)`,
    ],
  },
  tables: {
    provisioning_requests: {
      retention: { custom: 'Seven days for a phone that was not served. A served phone keeps one row.' },
      merge: 'review',
      restore: 'never',
      encrypted: [],
    },
    phone_approvals: {
      retention: 'bounded',
      merge: 'review',
      restore: 'never',
      encrypted: [],
      seal: { key: ['mac'] },
    },
  },
});
