/**
 * Voicemail has no table of its own. A message is the CDR step `voicemailStarted` of its call, and handling it adds the
 * step `voicemailHandled`, so retention, backups and the DR site treat both like the rest of the call.
 */
import type { WaitingVoicemail } from '#cluster/contracts/call-control.js';
import type { SqlValue } from '#cluster/store/store-port.js';
import type { Store } from '#cluster/store/store.js';
import type { CallerScope } from '#web-admin/auth/model/roles.js';
import type { VoicemailView } from './api.js';

export interface VoicemailRow {
  readonly call_id: string;
  readonly wall_ms: number;
  readonly department: string;
  /** Encrypted. */
  readonly caller: string;
  readonly duration_ms: number | null;
  readonly callback_id: string | null;
  readonly callback_state: VoicemailView['callback'];
  /** An account ID. */
  readonly handled_by: string | null;
  readonly handled_wall_ms: number;
}

const DEPARTMENT = "json_extract(message.detail, '$.department')";

/** A callback continues under a new entry ID after a site failure, so a pending entry takes precedence. */
const SELECT = `SELECT message.call_id, message.wall_ms, ${DEPARTMENT} AS department, calls.caller,
    (SELECT SUM(duration_ms) FROM recording_parts WHERE call_id = message.call_id) AS duration_ms,
    entry.entry_id AS callback_id, IFNULL(entry.state, 'none') AS callback_state,
    json_extract(handled.detail, '$.account') AS handled_by, IFNULL(handled.wall_ms, 0) AS handled_wall_ms
  FROM call_steps message JOIN calls ON calls.call_id = message.call_id
  LEFT JOIN call_steps handled ON handled.call_id = message.call_id AND handled.kind = 'voicemailHandled'
  LEFT JOIN queue_entries entry ON entry.entry_id = (SELECT entry_id FROM queue_entries WHERE call_id = message.call_id
    ORDER BY state IN ('waiting', 'calling') DESC, changed_wall_ms DESC LIMIT 1)
  WHERE message.kind = 'voicemailStarted' AND (?1 IS NULL OR ${DEPARTMENT} IN (SELECT value FROM json_each(?1)))`;

const LISTS = {
  open: 'handled.call_id IS NULL ORDER BY message.wall_ms LIMIT 500',
  handled: 'handled.call_id IS NOT NULL ORDER BY message.wall_ms DESC LIMIT 100',
} as const;

async function select(
  store: Store,
  scope: CallerScope,
  condition: string,
  ...values: readonly SqlValue[]
): Promise<readonly VoicemailRow[]> {
  const departments = scope.kind === 'all' ? null : JSON.stringify([...scope.ids]);
  const rows = await store.readReplica([`${SELECT} AND ${condition}`, departments, ...values]);
  return rows as unknown as readonly VoicemailRow[];
}

/** Reads the local replica, so it needs no leader. */
export function listVoicemails(
  store: Store,
  scope: CallerScope,
  list: keyof typeof LISTS,
): Promise<readonly VoicemailRow[]> {
  return select(store, scope, LISTS[list]);
}

export async function findVoicemail(
  store: Store,
  scope: CallerScope,
  callId: string,
): Promise<VoicemailRow | undefined> {
  return (await select(store, scope, 'message.call_id = ?2', callId))[0];
}

/** Adds a user's step to a CDR. It has no node and a fixed number, so only the first of several users is recorded. */
export function markCall(
  store: Store,
  callId: string,
  kind: 'voicemailHandled' | 'missedCallDismissed',
  accountId: string,
  wallMs: number,
): Promise<void> {
  const sql = `INSERT INTO call_steps (call_id, step_no, wall_ms, kind, node, detail)
    VALUES (?, 0, ?, ?, '', ?) ON CONFLICT DO NOTHING`;
  return store.writeOnce([[sql, callId, Math.floor(wallMs), kind, JSON.stringify({ account: accountId })]]);
}

/** Lists the messages whose ticket is not resolved. */
export async function listWaiting(store: Store): Promise<readonly WaitingVoicemail[]> {
  const sql = `SELECT department, contact_id FROM tickets INDEXED BY tickets_voicemail
    WHERE channel = 'voicemail' AND resolved_wall_ms IS NULL LIMIT 2000`;
  return (await store.readReplica([sql])).map((row) => ({
    callId: String(row['contact_id']),
    departmentId: String(row['department']),
  }));
}
