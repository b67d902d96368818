/** The table of automated outbound calls (appliance/business/channels/dialer). `sealed` holds the number and the message. */
import { trackChanges } from '../changes.js';
import { OUTBOX_RANK } from '../outbox-rank.js';
import { defineTables } from '../table-rules.js';

export const DIALER_TABLES = defineTables({
  baseline: [
    `CREATE TABLE outbound_calls (
  id TEXT NOT NULL PRIMARY KEY,
  purpose TEXT NOT NULL,
  priority INTEGER NOT NULL,
  state TEXT NOT NULL,
  claim TEXT,
  pressed_key TEXT,
  call_id TEXT,
  problem TEXT,
  created_wall_ms INTEGER NOT NULL,
  claimed_wall_ms INTEGER NOT NULL DEFAULT 0,
  expires_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX outbound_calls_created ON outbound_calls (created_wall_ms)',
    'CREATE INDEX outbound_calls_state ON outbound_calls (state, priority, created_wall_ms)',
    ...trackChanges('outbound_calls'),
  ],
  tables: {
    outbound_calls: {
      content: { authority: 'encrypted' },
      retention: { expire: [{ days: 180, after: 'created_wall_ms' }] },
      merge: {
        order: 206,
        since: 'MAX(created_wall_ms, expires_wall_ms) >= ?',
        rank: OUTBOX_RANK,
        version: [],
      },
      restore: 'records',
      beforeRestore:
        "UPDATE outbound_calls SET state = 'unknown', problem = 'restored from a backup' WHERE state IN ('waiting', 'calling')",
      encrypted: ['outbound_calls.sealed'],
    },
  },
});
