/** The backup keys, the schedule and the target. The backups themselves are files (ops/backup). */
import { trackChanges } from '../changes.js';
import { defineTables } from '../table-rules.js';

export const BACKUPS_TABLES = defineTables({
  baseline: [
    `CREATE TABLE backup_keys (
  key_id TEXT NOT NULL PRIMARY KEY,
  sealed TEXT NOT NULL,
  is_own INTEGER NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  kit_wall_ms INTEGER
)`,
    'CREATE TABLE backup_settings (name TEXT NOT NULL PRIMARY KEY, value TEXT NOT NULL)',
    'CREATE TABLE backup_target (target_id TEXT NOT NULL PRIMARY KEY, sealed TEXT NOT NULL)',
    'CREATE TABLE backup_schedule (name TEXT NOT NULL PRIMARY KEY, schedule TEXT NOT NULL, since_wall_ms INTEGER NOT NULL)',
    'CREATE TABLE backup_progress (name TEXT NOT NULL PRIMARY KEY, value TEXT NOT NULL)',
    // The recordings that cannot be copied to the target yet, or not yet be removed from it.
    `CREATE TABLE backup_retries (
  call_id TEXT NOT NULL PRIMARY KEY,
  state TEXT NOT NULL,
  since_wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER NOT NULL
)`,
    'CREATE INDEX backup_retries_due ON backup_retries (due_wall_ms)',
    ...trackChanges('backup_schedule'),
    ...trackChanges('backup_target'),
    ...trackChanges('backup_progress'),
    ...trackChanges('backup_keys'),
    ...trackChanges('backup_settings'),
  ],
  tables: {
    backup_target: {
      content: { authority: 'sealed' },
      retention: 'bounded',
      merge: 'review',
      // A restore must not send later backups to a destination that has been given up.
      restore: 'never',
      encrypted: ['backup_target.sealed'],
      // Otherwise a writer could have the whole store sent elsewhere.
      seal: { key: ['target_id'] },
    },
    backup_schedule: {
      content: { authority: 'sealed' },
      retention: 'bounded',
      merge: 'review',
      restore: 'settings',
      encrypted: [],
      // Otherwise a writer could stop the backups, or have the older ones deleted.
      seal: { key: ['name'] },
    },
    backup_progress: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    backup_retries: {
      content: 'data',
      retention: {
        custom: {
          en: 'Until the recording is on the backup target, or has left it.',
          zh: '保留至录音已复制到备份目标，或已从中删除。',
        },
      },
      merge: 'ignore',
      restore: 'records',
      encrypted: [],
    },
    backup_keys: {
      content: { authority: 'sealed' },
      retention: {
        forever: { en: 'An old backup cannot be opened without its key.', zh: '旧备份须用其密钥才能打开。' },
      },
      merge: 'review',
      restore: 'separately',
      encrypted: ['backup_keys.sealed'],
      // Otherwise a writer could bring back a key from before a rotation, or hide that no recovery kit has been saved.
      seal: { key: ['key_id'] },
    },
    backup_settings: {
      content: 'data',
      retention: 'bounded',
      merge: 'review',
      restore: 'never',
      encrypted: [],
    },
  },
});
