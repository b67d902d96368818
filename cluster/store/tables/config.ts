/** The versioned configuration, the drafts of call flows and the cryptography profile. */
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

export const CONFIG_TABLES = defineTables({
  baseline: [
    // `rolled_back_wall_ms` keeps a second rollback from returning to the version that the first one left.
    `CREATE TABLE config_versions (
  kind TEXT NOT NULL,
  version INTEGER NOT NULL,
  sha256 TEXT NOT NULL,
  json TEXT NOT NULL,
  created_by TEXT NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  is_active INTEGER NOT NULL DEFAULT 0,
  activated_by TEXT,
  activated_wall_ms INTEGER,
  rolled_back_wall_ms INTEGER,
  proof TEXT,
  PRIMARY KEY (kind, version),
  UNIQUE (kind, sha256)
)`,
    'CREATE UNIQUE INDEX config_versions_active ON config_versions (kind) WHERE is_active = 1',
    'CREATE TABLE flow_drafts (account_id TEXT NOT NULL PRIMARY KEY, json TEXT NOT NULL)',
    // Empty until the site switches its profile. The last two columns are the progress of the re-encryption, as JSON.
    `CREATE TABLE crypto_profile (
  id INTEGER NOT NULL PRIMARY KEY,
  profile TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  fields TEXT NOT NULL DEFAULT 'null',
  attachments_left TEXT NOT NULL DEFAULT '{}'
)`,
    ...trackChanges('config_versions'),
    ...trackChanges('crypto_profile'),
  ],
  tables: {
    config_versions: {
      content: { authority: 'encrypted' },
      retention: {
        custom: {
          en: 'Settings that change in small steps keep their last 50 versions, and the others all.',
          zh: '频繁小幅修改的设置保留最近 50 个版本，其余设置保留全部版本。',
        },
      },
      merge: 'review',
      restore: 'separately',
      // The versions of all kinds but those of call control have a proof of their own (config/proven-settings.ts).
      encrypted: ['config_versions.json', 'row.proof'],
    },
    flow_drafts: {
      content: 'data',
      retention: 'bounded',
      merge: 'review',
      restore: 'never',
      encrypted: [],
    },
    crypto_profile: {
      content: 'data',
      retention: 'bounded',
      merge: { order: 301, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
  },
});
