/** The callback list. It is a query over the CDRs, so a later conversation with the caller clears an entry by itself. */
import { nowOf } from '#cluster/base/clock.js';
import { groupBy } from '#cluster/base/group-by.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { PARTY, decryptParty } from '#cluster/store/cdr/call-numbers.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { ServiceContext } from '../../base/context.js';
import { numberFor, scopeParameterOf, type Actor } from '../../base/model/actor.js';
import { identityOfNumber } from '../../base/model/directory-lookups.js';
import { MISSED_CALLS_MAX } from './model/limits.js';
import type { MissedCall } from './schemas.js';
import { markCall } from './voicemails.js';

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
      isEmergency: entry.isEmergency || urgent === 1,
      calls: entry.calls + 1,
    });
  }
  return [...entries.values()];
}

async function readMissedCalls(
  { store, dataKey, clock, directory }: ServiceContext,
  actor: Actor,
): Promise<MissedCall[]> {
  const rows = await store.readLatest([CALLS, nowOf(clock) - LISTED_MS, scopeParameterOf(actor)]);
  const calls = rows.map((row) => ({ ...row, caller: decryptParty(dataKey, row.direction, row.party) }));
  // The hash keeps apart the numbers that cannot be decrypted.
  const byNumber = groupBy(calls, ({ hash, caller }) => `${hash} ${identityOfNumber(directory(), caller)}`);
  const entries = [...byNumber.values()].flatMap(entriesOf).sort((a, b) => b.wallMs - a.wallMs);
  // Emergencies come first. They are limited separately, so that a flood of them does not hide the other callers.
  return [true, false].flatMap((isEmergency) =>
    entries.filter((one) => one.isEmergency === isEmergency).slice(0, MISSED_CALLS_MAX),
  );
}

export async function listMissedCalls(context: ServiceContext, actor: Actor): Promise<MissedCall[]> {
  const calls = await readMissedCalls(context, actor);
  return calls.map((call) => ({ ...call, caller: numberFor(actor, call.caller) }));
}

/**
 * Returns an entry of the actor's list, with the full number.
 * @throws PANEL_NOT_FOUND
 */
export async function getMissedCall(
  context: ServiceContext,
  actor: Actor,
  callId: string,
): Promise<MissedCall> {
  const found = (await readMissedCalls(context, actor)).find((one) => one.callId === callId);
  if (found === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'missed call', id: callId });
  return found;
}

/** @throws PANEL_NOT_FOUND */
export async function dismissMissedCall(
  context: ServiceContext,
  actor: Actor,
  callId: string,
): Promise<void> {
  await getMissedCall(context, actor, callId);
  await markCall(context, actor, callId, 'missedCallDismissed');
}

/** Dismisses and audits those of the calls that are still on the actor's list. An emergency needs its own decision. */
export async function dismissMissedCalls(
  context: ServiceContext,
  actor: Actor,
  callIds: readonly string[],
): Promise<void> {
  for (const { callId, isEmergency } of await readMissedCalls(context, actor)) {
    if (isEmergency || !callIds.includes(callId)) continue;
    await markCall(context, actor, callId, 'missedCallDismissed');
    context.audit(actor.accountId, 'missedCallDismissed', callId, 'done', {});
  }
}
