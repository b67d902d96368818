/** The missed calls. They are a query over the CDRs, so a later conversation with the caller clears an entry by itself. */
import { nowOf } from '#cluster/base/clock.js';
import { PARTY, decryptParty } from '#cluster/store/cdr/call-numbers.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { ServiceContext } from '../../base/context.js';
import { scopeParameterOf, type Actor } from '../../base/model/actor.js';
import { identityOfNumber } from '../../base/model/directory-lookups.js';
import { MISSED_CALLS_MAX } from './model/limits.js';
import { markCall } from './voicemails.js';

/** The missed calls of one caller in one department. */
export interface MissedCall {
  /** The latest of them. */
  readonly callId: string;
  readonly firstCallId: string;
  readonly wallMs: number;
  readonly department: string;
  readonly caller: string;
  readonly endReason: string;
  /** Whether any of them was an emergency. */
  readonly isEmergency: boolean;
  readonly calls: number;
  /** Unanswered calls to this number since then. */
  readonly attempts: number;
}

const LISTED_MS = 7 * 24 * 3_600_000;

const IS_MISSED = `direction = 'inbound' AND answered_wall_ms IS NULL
  AND end_reason NOT IN ('selfService', 'transferred') AND department IS NOT NULL
  AND (?2 IS NULL OR department IN (SELECT value FROM json_each(?2)))`;
const hasStep = (kinds: string): string =>
  `EXISTS (SELECT 1 FROM call_steps WHERE call_id = calls.call_id AND kind IN (${kinds}))`;

/**
 * The missed calls, and the later calls with the same hash, newest first. An automated call, such as a reminder, does not
 * return a missed call. A caller who has left a message, or is due for an automatic callback, is followed up there.
 * The outcome `reached` clears the number's earlier calls in every department, and `handled` only in its own.
 * A flood can bring any number of callers, so only the latest 10,000 with an emergency and as many others are read.
 */
const CALLS = `WITH missed AS (SELECT party_hash AS hash, MIN(opened_wall_ms) AS since,
      ROW_NUMBER() OVER (PARTITION BY MAX(is_emergency) ORDER BY MAX(opened_wall_ms) DESC) AS place FROM calls INDEXED BY calls_opened
    WHERE opened_wall_ms > ?1 AND party_hash IS NOT NULL AND ${IS_MISSED} GROUP BY party_hash)
  SELECT call_id AS callId, opened_wall_ms AS wallMs, department /* string */, end_reason AS endReason /* string */, direction, hash /* string */,
    is_emergency AS urgent,
    ${PARTY} AS party /* string */,
    CASE WHEN ${hasStep("'announcementEnded'")} THEN iif(${IS_MISSED}, 'missed', NULL)
      WHEN answered_wall_ms IS NOT NULL OR EXISTS (SELECT 1 FROM queue_entries
        WHERE call_id = calls.call_id AND +state IN ('waiting', 'calling')) THEN 'reached'
      WHEN ${hasStep("'voicemailStarted', 'missedCallDismissed'")} THEN 'handled'
      WHEN direction = 'outbound' THEN 'attempt'
      WHEN ${IS_MISSED} THEN 'missed' END AS outcome /* 'missed' | 'attempt' | 'handled' | 'reached' | null */
  FROM missed CROSS JOIN calls ON party_hash = hash AND opened_wall_ms >= since WHERE place <= 10000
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
      isEmergency: entry.isEmergency || urgent === 1,
      calls: entry.calls + 1,
    });
  }
  return [...entries.values()];
}

export async function listMissedCalls(
  { store, dataKey, clock, directory }: ServiceContext,
  actor: Actor,
): Promise<MissedCall[]> {
  const rows = await store.readLatest([CALLS, nowOf(clock) - LISTED_MS, scopeParameterOf(actor)]);
  const calls = rows.map((row) => ({ ...row, caller: decryptParty(dataKey, row.direction, row.party) }));
  // The hash keeps apart the numbers that cannot be decrypted.
  const byNumber = Map.groupBy(
    calls,
    ({ hash, caller }) => `${hash} ${identityOfNumber(directory(), caller)}`,
  );
  const entries = [...byNumber.values()].flatMap(entriesOf).sort((a, b) => b.wallMs - a.wallMs);
  // Emergencies come first. They are limited separately, so that a flood of them does not hide the other callers.
  return [true, false].flatMap((isEmergency) =>
    entries.filter((one) => one.isEmergency === isEmergency).slice(0, MISSED_CALLS_MAX),
  );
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
  const rows = await context.store.read([sql, callId, nowOf(context.clock) - LISTED_MS]);
  if (rows.length > 0) await dismissMissedCall(context, actor, callId);
}
