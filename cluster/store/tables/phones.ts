/** The desk phones that have asked for their configuration, their approvals and their checks (web-admin/features/telephony/phones). */
import { defineTables } from '../table-rules.js';

export const PHONES_TABLES = defineTables({
  baseline: [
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
    `CREATE TABLE phone_approvals (
  mac TEXT NOT NULL PRIMARY KEY,
  address TEXT NOT NULL,
  key_id TEXT NOT NULL,
  until_wall_ms INTEGER NOT NULL
)`,
  ],
  migrations: {
    81: [
      // The last pass of "Check this phone" for each model.
      `CREATE TABLE phone_checks (
  model TEXT NOT NULL PRIMARY KEY,
  extension TEXT NOT NULL,
  passed_wall_ms INTEGER NOT NULL
)`,
    ],
  },
  tables: {
    phone_checks: { content: 'data', retention: 'bounded', merge: 'review', restore: 'never', encrypted: [] },
    provisioning_requests: {
      content: 'data',
      retention: {
        expire: [{ days: 7, after: 'seen_wall_ms', where: 'is_served = 0 AND approved_until_wall_ms < ?1' }],
        note: { en: 'A phone that was served keeps one row.', zh: '已下发配置的话机保留一条记录。' },
      },
      merge: 'review',
      restore: 'never',
      encrypted: [],
    },
    phone_approvals: {
      content: { authority: 'sealed' },
      retention: 'bounded',
      merge: 'review',
      restore: 'never',
      encrypted: [],
      seal: { key: ['mac'] },
    },
  },
});
