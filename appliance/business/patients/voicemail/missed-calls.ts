/** The callback list. It is a query over the CDRs, so a later conversation with the caller clears an entry by itself. */
import { nowOf } from '#cluster/base/clock.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { showNumber } from '#cluster/store/cdr/call-numbers.js';
import type { DataContext } from '../../base/context.js';
import { numberFor, scopeParameterOf, type Actor } from '../../base/model/actor.js';
import type { MissedCall } from './schemas.js';
import { markCall } from './voicemails.js';

const LISTED_MS = 7 * 24 * 3_600_000;
/** An automated call, such as a reminder, does not return a missed call. */
const SAME_PARTY = `later.party_hash = missed.party_hash AND later.opened_wall_ms >= missed.opened_wall_ms
  AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = later.call_id AND kind = 'announcementEnded')`;

/** A caller who has left a message, or is due for an automatic callback, is followed up there. */
const MISSED = `SELECT call_id AS callId, MAX(opened_wall_ms) AS wallMs, department, caller,
    end_reason AS endReason, COUNT(*) AS calls,
    (SELECT COUNT(*) FROM calls later WHERE ${SAME_PARTY} AND direction = 'outbound') AS attempts
  FROM calls missed INDEXED BY calls_opened
  WHERE opened_wall_ms > ?1 AND direction = 'inbound' AND answered_wall_ms IS NULL AND party_hash IS NOT NULL
    AND end_reason NOT IN ('selfService', 'transferred') AND department IS NOT NULL
    AND (?2 IS NULL OR department IN (SELECT value FROM json_each(?2)))
    AND NOT EXISTS (SELECT 1 FROM calls later WHERE ${SAME_PARTY} AND (later.answered_wall_ms IS NOT NULL
      OR EXISTS (SELECT 1 FROM queue_entries WHERE call_id = later.call_id AND +state IN ('waiting', 'calling'))
      OR later.department = missed.department AND EXISTS (SELECT 1 FROM call_steps
        WHERE call_id = later.call_id AND kind IN ('voicemailStarted', 'missedCallDismissed'))))
  GROUP BY party_hash, department ORDER BY wallMs DESC LIMIT 1000`;

async function readMissedCalls({ store, dataKey, clock }: DataContext, actor: Actor): Promise<MissedCall[]> {
  const rows = await store.readLatest<MissedCall>([
    MISSED,
    nowOf(clock) - LISTED_MS,
    scopeParameterOf(actor),
  ]);
  return rows.map((row) => ({ ...row, caller: showNumber(dataKey, 'calls.caller', row.caller) }));
}

export async function listMissedCalls(context: DataContext, actor: Actor): Promise<MissedCall[]> {
  const calls = await readMissedCalls(context, actor);
  return calls.map((call) => ({ ...call, caller: numberFor(actor, call.caller) }));
}

/**
 * Returns an entry of the actor's list, with the full number.
 * @throws PANEL_NOT_FOUND
 */
export async function getMissedCall(context: DataContext, actor: Actor, callId: string): Promise<MissedCall> {
  const found = (await readMissedCalls(context, actor)).find((one) => one.callId === callId);
  if (found === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'missed call', id: callId });
  return found;
}

/** @throws PANEL_NOT_FOUND */
export async function dismissMissedCall(context: DataContext, actor: Actor, callId: string): Promise<void> {
  await getMissedCall(context, actor, callId);
  await markCall(context, actor, callId, 'missedCallDismissed');
}
