/** Alerts, disk use and the replica check. `replica_samples` is unused. */
import { defineTables } from '../table-rules.js';

export const MONITORING_TABLES = defineTables({
  baseline: [
    'CREATE TABLE alert_channels (channel_id TEXT NOT NULL PRIMARY KEY, body TEXT NOT NULL)',
    `CREATE TABLE alerts (
    alert_id TEXT NOT NULL PRIMARY KEY,
    raised_wall_ms INTEGER NOT NULL,
    severity TEXT NOT NULL,
    progress INTEGER NOT NULL,
    search_text TEXT NOT NULL,
    body TEXT NOT NULL
  )`,
    'CREATE INDEX alerts_by_time ON alerts (raised_wall_ms)',
    'CREATE TABLE replica_samples (node TEXT NOT NULL PRIMARY KEY, sample_id TEXT NOT NULL, content TEXT NOT NULL)',
    'CREATE TABLE replica_checks (ended_wall_ms INTEGER NOT NULL PRIMARY KEY, body TEXT NOT NULL)',
    'CREATE TABLE storage_samples (node TEXT NOT NULL, day TEXT NOT NULL, json TEXT NOT NULL, PRIMARY KEY (node, day))',
  ],
  tables: {
    storage_samples: {
      content: 'data',
      retention: { expire: [{ days: 180, after: 'day', isDate: true }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    alert_channels: {
      content: { authority: 'sealed' },
      retention: 'bounded',
      merge: 'review',
      restore: 'settings',
      encrypted: ['alert_channels.sealed'],
      // Otherwise a writer could keep the alarm about its own changes from being sent.
      seal: { key: ['channel_id'] },
    },
    alerts: {
      content: 'data',
      retention: { expire: [{ days: 1096, after: 'raised_wall_ms' }] },
      merge: 'review',
      restore: 'records',
      beforeRestore:
        "UPDATE alerts SET body = json_set(body, '$.clearedWallMs', raised_wall_ms) WHERE json_extract(body, '$.clearedWallMs') IS NULL",
      encrypted: [],
    },
    replica_samples: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    replica_checks: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
  },
});
