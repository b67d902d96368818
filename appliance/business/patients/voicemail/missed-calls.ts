/**
 * The callers who did not get through. Triggers add a row to `missed_calls` for each such call, and mark a caller's rows when
 * anything else happens with the number. The CDRs since the caller's first row decide what is still open.
 */
import { nowOf } from '#cluster/base/clock.js';
import { PARTY, decryptParty } from '#cluster/store/cdr/call-numbers.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { IS_MISSED, MISSED_CALL_MS } from '#cluster/store/tables/tasks.js';
import type { ServiceContext } from '../../base/context.js';
import { scopeParameterOf, type Actor } from '../../base/model/actor.js';
import { identityOfNumber } from '../../base/model/directory-lookups.js';
import { callerScopeOf, isInScope } from '../../base/model/roles.js';
import { markCall } from './voicemails.js';

/** The missed calls of one caller in one department. */
export interface MissedCall {
  /** The latest of them. */
  readonly callId: string;
  readonly wallMs: number;
  readonly firstCallId: string;
  readonly firstWallMs: number;
  readonly department: string;
  readonly caller: string;
  readonly endReason: string;
  /** Whether any of them was an emergency. */
  readonly isEmergency: boolean;
  readonly calls: number;
  /** Unanswered calls to this number since then. */
  readonly attempts: number;
}

/** Keeps one run of the job within a few milliseconds of the event loop. */
const CHECKED_AT_ONCE = 200;

const hasStep = (kinds: string): string =>
  `EXISTS (SELECT 1 FROM call_steps WHERE call_id = calls.call_id AND kind IN (${kinds}))`;

/**
 * All calls with the hashes of some rows, since the first row of each hash, newest first. An automated call, such as a reminder, does not
 * return a missed call. A caller who has left a message, or is due for an automatic callback, is followed up there.
 * The outcome `reached` clears the number's earlier calls in every department, and `handled` only in its own.
 */
const CALLS = `WITH missed AS (SELECT party_hash AS hash, MIN(first_wall_ms) AS since FROM missed_calls
    WHERE party_hash IN (SELECT party_hash FROM missed_calls WHERE call_id IN ${LISTED}) GROUP BY party_hash)
  SELECT call_id AS callId, opened_wall_ms AS wallMs, department /* string */, end_reason AS endReason /* string */, direction, hash /* string */,
    is_emergency AS urgent,
    ${PARTY} AS party /* string */,
    CASE WHEN ${hasStep("'announcementEnded'")} AND (${IS_MISSED}) IS NOT true THEN NULL
      WHEN answered_wall_ms IS NOT NULL OR EXISTS (SELECT 1 FROM queue_entries
        WHERE call_id = calls.call_id AND +state IN ('waiting', 'calling')) THEN 'reached'
      WHEN ${hasStep("'voicemailStarted', 'missedCallDismissed', 'missedCallExpired'")} THEN 'handled'
      WHEN direction = 'outbound' THEN 'attempt'
      WHEN ${IS_MISSED} THEN 'missed' END AS outcome /* 'missed' | 'attempt' | 'handled' | 'reached' | null */
  FROM missed CROSS JOIN calls ON party_hash = hash AND opened_wall_ms >= since
  ORDER BY wallMs DESC, outcome = 'missed'` as const;

/** @param calls The calls of one number, newest first. */
function entriesOf(calls: readonly (ResultRow<typeof CALLS> & Pick<MissedCall, 'caller'>)[]): MissedCall[] {
  const entries = new Map<string, MissedCall>();
  const handled = new Set<string>();
  let attempts = 0;
  for (const { outcome, callId, wallMs, department, caller, endReason, urgent } of calls) {
    if (outcome === 'reached') break;
    if (outcome === 'attempt') attempts += 1;
    if (outcome === 'handled') handled.add(department);
    if (outcome !== 'missed' || handled.has(department)) continue;
    const entry = entries.get(department) ?? {
      callId,
      wallMs,
      department,
      caller,
      endReason,
      attempts,
      isEmergency: false,
      calls: 0,
    };
    entries.set(department, {
      ...entry,
      firstCallId: callId,
      firstWallMs: wallMs,
      isEmergency: entry.isEmergency || urgent === 1,
      calls: entry.calls + 1,
    });
  }
  return [...entries.values()];
}

type Context = Pick<ServiceContext, 'store' | 'dataKey' | 'directory' | 'clock'>;

function missedCallsOf(
  { dataKey, directory }: Context,
  rows: readonly ResultRow<typeof CALLS>[],
): MissedCall[] {
  const calls = rows.map((row) => ({ ...row, caller: decryptParty(dataKey, row.direction, row.party) }));
  // The hash keeps apart the numbers that cannot be decrypted.
  const byNumber = Map.groupBy(
    calls,
    ({ hash, caller }) => `${hash} ${identityOfNumber(directory(), caller)}`,
  );
  return [...byNumber.values()].flatMap(entriesOf);
}

/** Selects the actor's rows for the task list. */
export function selectMissedCalls(actor: Actor): Statement {
  const sql = `SELECT call_id, 'call ' || first_call_id, party_hash, department, 'callRequest', is_emergency, first_wall_ms,
    last_wall_ms, NULL FROM missed_calls WHERE ? IS NULL OR department IN ${LISTED}`;
  return [sql, scopeParameterOf(actor), scopeParameterOf(actor)];
}

/** Lists what is open in the actor's departments for the callers of these rows. */
export async function listMissedCalls(
  context: Context,
  actor: Actor,
  callIds: readonly string[],
): Promise<MissedCall[]> {
  const rows = await context.store.readLatest([CALLS, JSON.stringify(callIds)]);
  return missedCallsOf(context, rows).filter(({ department }) => isInScope(callerScopeOf(actor), department));
}

const DUE = `SELECT call_id, changes, checked FROM missed_calls WHERE party_hash IN (SELECT party_hash FROM missed_calls
  WHERE changes > checked OR last_wall_ms <= ? ORDER BY first_wall_ms LIMIT ?)`;
/** The two statements skip the rows that have changed since `DUE` has read them. ?1 is its result. */
const UNCHANGED = `SELECT call_id FROM json_each(?1) CROSS JOIN missed_calls ON call_id = value ->> 0 AND changes = value ->> 1`;
const DELETE_OTHERS = `DELETE FROM missed_calls WHERE call_id IN (${UNCHANGED}) AND call_id NOT IN (SELECT value FROM json_each(?2))`;
const KEEP = `INSERT INTO missed_calls
  SELECT call_id, value ->> 'firstCallId', party_hash, department, value ->> 'isEmergency', value ->> 'firstWallMs', opened_wall_ms, 1, 1, caller
  FROM json_each(?2) CROSS JOIN calls ON call_id = value ->> 'callId'
  WHERE +party_hash IN (SELECT party_hash FROM missed_calls WHERE call_id IN (${UNCHANGED}))
  ON CONFLICT DO UPDATE SET first_call_id = excluded.first_call_id, first_wall_ms = excluded.first_wall_ms,
    is_emergency = excluded.is_emergency, checked = changes`;
/** The step has the reports count the task, and its trigger deletes the row. */
const EXPIRE = `INSERT INTO call_steps (call_id, step_no, wall_ms, kind, node, detail)
  SELECT call_id, 0, ?1, 'missedCallExpired', '', '{}' FROM missed_calls WHERE changes = checked AND last_wall_ms <= ?2
  ON CONFLICT DO NOTHING`;

/**
 * Leaves one row for each caller and department that still waits, and expires those that have waited too long.
 * @returns Whether there was anything to do.
 */
export async function checkMissedCalls(context: Context): Promise<boolean> {
  const { store, clock } = context;
  const expiredWallMs = nowOf(clock) - MISSED_CALL_MS;
  const due = await store.readReplica([DUE, expiredWallMs, CHECKED_AT_ONCE]);
  if (due.length === 0) return false;
  const calls = await store.read([CALLS, JSON.stringify(due.map(({ call_id }) => call_id))]);
  // A restore brings old calls that were never on this list. Whatever has settled them may not be restored yet, so they do not expire.
  const listed = new Set(due.flatMap(({ call_id, checked }) => (checked > 0 ? call_id : [])));
  const open = missedCallsOf(context, calls).filter(
    ({ callId, wallMs }) => wallMs > expiredWallMs || listed.has(callId),
  );
  const read = JSON.stringify(due.map(({ call_id, changes }) => [call_id, changes]));
  await store.write([
    [KEEP, read, JSON.stringify(open, ['callId', 'firstCallId', 'firstWallMs', 'isEmergency'])],
    [DELETE_OTHERS, read, JSON.stringify(open.map(({ callId }) => callId))],
    [EXPIRE, nowOf(clock), expiredWallMs],
  ]);
  return true;
}

/** The caller has checked that the call is on the actor's list. */
export async function dismissMissedCall(
  context: ServiceContext,
  actor: Actor,
  callId: string,
): Promise<void> {
  await markCall(context, actor, callId, 'missedCallDismissed');
  context.audit(actor.accountId, 'missedCallDismissed', callId, 'done', {});
}

/**
 * Keeps the call of a callback that an agent has finished from returning as a missed call. A call has room for one such mark, so
 * one with a message is left alone. So is a caller with a missed emergency, which the mark would hide.
 */
export async function dismissCallback(context: ServiceContext, actor: Actor, callId: string): Promise<void> {
  const sql = `SELECT call_id FROM calls WHERE call_id = ?1 AND answered_wall_ms IS NULL AND NOT ${hasStep("'voicemailStarted'")}
    AND NOT EXISTS (SELECT 1 FROM calls other WHERE other.party_hash = calls.party_hash AND other.opened_wall_ms > ?2
      AND other.is_emergency AND other.answered_wall_ms IS NULL)`;
  const rows = await context.store.read([sql, callId, nowOf(context.clock) - MISSED_CALL_MS]);
  if (rows.length > 0) await dismissMissedCall(context, actor, callId);
}
