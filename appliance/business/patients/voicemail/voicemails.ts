/**
 * A message is the CDR step `voicemailStarted` of its call, and handling it adds the
 * step `voicemailHandled`, so retention, backups and the DR site treat both like the rest of the call. The table
 * `open_voicemails` is only an index of these steps.
 */
import { nowOf } from '#cluster/base/clock.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { WaitingVoicemail } from '#cluster/contracts/call-control.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED, type Store } from '#cluster/store/store.js';
import { voicemailTicketId } from '#cluster/schema/tickets.js';
import { ofCall } from '#cluster/store/archive/history.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import { scopeParameterOf, type Actor } from '../../base/model/actor.js';
import { changeTicket } from '../tickets/change-ticket.js';
import { listActions } from '../tickets/model/ticket-access.js';
import { findTicket } from '../tickets/ticket-store.js';

export interface Voicemail {
  /** Also identifies the recording. */
  readonly callId: string;
  readonly wallMs: number;
  readonly department: string;
  /** Empty if withheld. */
  readonly caller: string;
  /** Null if no audio has been stored. */
  readonly durationMs: number | null;
  readonly callback: VoicemailRow['callback_state'];
  /** An account ID. */
  readonly handledBy: string | undefined;
}

type VoicemailRow = ResultRow<typeof SELECT>;

const DEPARTMENT = "json_extract(message.detail, '$.department')";

/** A callback continues under a new entry ID after a site failure, so a pending entry takes precedence. */
const SELECT = `SELECT message.call_id, message.wall_ms, ${DEPARTMENT} AS department /* string */, calls.caller,
    (SELECT SUM(duration_ms) FROM recording_parts WHERE call_id = message.call_id) AS duration_ms /* number | null */,
    entry.entry_id AS callback_id, IFNULL(entry.state, 'none') AS callback_state /* 'none' | 'waiting' | 'calling' | 'done' | 'givenUp' */,
    json_extract(handled.detail, '$.account') AS handled_by /* string | null */
  FROM call_steps message JOIN calls ON calls.call_id = message.call_id
  LEFT JOIN call_steps handled ON handled.call_id = message.call_id AND handled.kind = 'voicemailHandled'
  LEFT JOIN queue_entries entry ON entry.entry_id = (SELECT entry_id FROM queue_entries WHERE call_id = message.call_id AND +state <> 'leftOut'
    ORDER BY state IN ('waiting', 'calling') DESC, changed_wall_ms DESC LIMIT 1)
  WHERE message.kind = 'voicemailStarted' AND (?1 IS NULL OR ${DEPARTMENT} IN (SELECT value FROM json_each(?1)))`;

/** The plus sign stops SQLite from walking the time index of all messages. */
const OPEN =
  `${SELECT} AND message.call_id IN (SELECT value FROM json_each(?2)) AND handled.call_id IS NULL ORDER BY +message.wall_ms` as const;
const HANDLED = `${SELECT} AND handled.call_id IS NOT NULL ORDER BY message.wall_ms DESC LIMIT 100` as const;
const ONE = `${SELECT} AND message.call_id = ?2`;

/** Selects the actor's open messages for the task list. */
export function selectVoicemails(actor: Actor): Statement {
  const sql = `SELECT call_id, 'call ' || call_id, party_hash, ${DEPARTMENT}, 'message', false, message.wall_ms, message.wall_ms, NULL
    FROM open_voicemails CROSS JOIN call_steps message USING (call_id) CROSS JOIN calls USING (call_id)
    WHERE +message.kind = 'voicemailStarted' AND (? IS NULL OR ${DEPARTMENT} IN ${LISTED})`;
  return [sql, scopeParameterOf(actor), scopeParameterOf(actor)];
}

/**
 * Lists the open messages of these calls, or else the latest handled ones. A call in which several messages were left is listed
 * once, because they are played and handled together.
 */
export async function listVoicemails(
  { store, dataKey }: DataContext,
  actor: Actor,
  callIds?: readonly string[],
): Promise<Voicemail[]> {
  const scope = scopeParameterOf(actor);
  const rows = await (callIds
    ? store.readLatest([OPEN, scope, JSON.stringify(callIds)])
    : store.readLatest([HANDLED, scope]));
  return [...new Map(rows.map((row) => [row.call_id, row])).values()].map((row) => ({
    callId: row.call_id,
    wallMs: row.wall_ms,
    department: row.department,
    caller: decryptForDisplay(dataKey, 'calls.caller', row.caller),
    durationMs: row.duration_ms,
    callback: row.callback_state,
    handledBy: row.handled_by ?? undefined,
  }));
}

/** @throws PANEL_NOT_FOUND, also for a message of another department. */
export async function getVoicemail(
  { store }: DataContext,
  actor: Actor,
  callId: string,
): Promise<VoicemailRow> {
  const [message] = await store.history([ONE, scopeParameterOf(actor), callId], ofCall(callId));
  if (message === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'voicemail', id: callId });
  return message;
}

/** Adds a user's step to a CDR. It has no node and a fixed number, so only the first of several users is recorded. */
export function markCall(
  { store, clock }: DataContext,
  actor: Actor,
  callId: string,
  kind: 'voicemailHandled' | 'missedCallDismissed',
): Promise<void> {
  const sql = `INSERT INTO call_steps (call_id, step_no, wall_ms, kind, node, detail)
    VALUES (?, 0, ?, ?, '', ?) ON CONFLICT DO NOTHING`;
  return store.writeOnce([[sql, callId, nowOf(clock), kind, JSON.stringify({ account: actor.accountId })]]);
}

/**
 * Checks no department, because the message's ticket may have been transferred to the actor's.
 * @returns The message, or undefined if it does not exist or was handled before.
 */
export async function markHandled(
  context: DataContext,
  actor: Actor,
  callId: string,
): Promise<VoicemailRow | undefined> {
  const [message] = await context.store.readReplica([ONE, null, callId]);
  if (message?.handled_by !== null) return undefined;
  await markCall(context, actor, callId, 'voicemailHandled');
  return message;
}

/** Finishes the ticket of a message, unless another department has it, or has sent it and waits for a reply. */
export async function resolveVoicemailTicket(
  context: ServiceContext,
  actor: Actor,
  callId: string,
): Promise<void> {
  const ticket = await findTicket(context, voicemailTicketId(callId));
  if (ticket?.owner !== null || !listActions(actor, ticket).includes('resolve')) return;
  await changeTicket(context, actor, ticket, { revision: ticket.revision, change: { status: 'closed' } });
}

/** Lists the messages whose ticket is not resolved. */
export function listWaiting(store: Store): Promise<readonly WaitingVoicemail[]> {
  const sql = `SELECT contact_id AS callId /* string */, department AS departmentId FROM tickets INDEXED BY tickets_voicemail
    WHERE channel = 'voicemail' AND resolved_wall_ms IS NULL LIMIT 2000`;
  return store.readReplica([sql]);
}
