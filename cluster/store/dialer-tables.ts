/** The table of automated outbound calls (appliance/business/channels/dialer). `sealed` holds the number and the message. */

export const DIALER_TABLES: readonly string[] = [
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
];
