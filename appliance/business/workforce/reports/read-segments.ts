/** Derives the segments of the contacts that began in one quarter hour from the tables of the other features. */
import { missedDeadlines } from '../../patients/tickets/escalation.js';
import { CALL_DIAGNOSIS } from '#cluster/store/cdr/call-diagnosis.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { PARTY, decryptParty } from '#cluster/store/cdr/call-numbers.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import { REATTEMPT_MS } from '#cluster/store/tables/reports.js';
import type { ServiceContext } from '../../base/context.js';
import { isSameNumber } from '../../base/model/directory-lookups.js';
import { findSuperseded } from './model/call-outcomes.js';
import { SEGMENT_STEPS, segmentsOfCall, type EndedCall, type QueueRules } from './model/call-segments.js';
import { CHANNELS, flagOf, type Segment } from './model/segment.js';

export type SegmentSources = Pick<ServiceContext, 'store' | 'dataKey' | 'directory'>;

const TIMEOUT_MS = 10_000;
/** Bounds the work for a number that floods the hospital with calls. */
const EARLIER_CALLS_MAX = 10;

const quoted = (words: readonly string[]): string => words.map((word) => `'${word}'`).join(', ');
const IS_REPORT_CHANNEL = `channel IN (${quoted(CHANNELS)})`;

const STEPS = `SELECT kind, wall_ms, detail FROM call_steps
  WHERE call_id = calls.call_id AND kind IN (${quoted(SEGMENT_STEPS)})
  ORDER BY wall_ms, node, step_no`;
const STEP = `kind, wall_ms, detail ->> CASE kind WHEN 'answered' THEN '$.agent' WHEN 'ivrExit' THEN '$.result'
  WHEN 'ended' THEN '$.dialledDepartment' ELSE '$.department' END, detail ->> '$.trunk'`;
const INVITE_KEY =
  "(SELECT detail ->> '$.inviteKey' FROM call_steps WHERE call_id = calls.call_id AND kind = 'opened')";
/** A second CDR of the same call does not make it a repeat call. */
const IS_OTHER_CALL = `NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = earlier.call_id
  AND (kind = 'handedOver' OR (kind = 'opened' AND detail ->> '$.inviteKey' = ${INVITE_KEY})))`;
/** A rule ID has no dot; the reason of a trigger that matched no rule has one. */
const CALLS =
  `SELECT call_id AS callId, direction, department, agent, is_emergency AS isEmergency, mos, disposition,
    opened_wall_ms AS openedWallMs, answered_wall_ms AS answeredWallMs,
    ended_wall_ms AS endedWallMs /* number */, COALESCE(${CALL_DIAGNOSIS}, end_reason) AS endReason /* string */,
    (SELECT json_group_array(json_array(${STEP})) FROM (${STEPS})) AS steps /* string */,
    (SELECT json_group_array(json_array(agent, to_wall_ms - from_wall_ms)) FROM agent_states
      WHERE call_id = calls.call_id) AS wrapUps /* string */,
    (SELECT reason FROM trigger_log INDEXED BY trigger_log_call WHERE call_id = calls.call_id AND input IN ('speech', 'text')
      AND undone_wall_ms IS NULL AND instr(reason, '.') = 0 ORDER BY wall_ms LIMIT 1) AS enquiry /* string | null */,
    iif(party_hash IS NULL, NULL, ${PARTY}) AS party /* string | null */,
    (SELECT json_group_array(caller) FROM (SELECT caller FROM calls earlier WHERE party_hash = calls.party_hash
      AND direction = 'inbound' AND opened_wall_ms BETWEEN calls.opened_wall_ms - ${String(DAY_MS)}
      AND calls.opened_wall_ms - 1 AND ${IS_OTHER_CALL}
      ORDER BY opened_wall_ms DESC LIMIT ${String(EARLIER_CALLS_MAX)})) AS earlierCallers /* string */
  FROM calls WHERE opened_wall_ms BETWEEN ?1 AND ?2 AND ended_wall_ms IS NOT NULL` as const;

type CallRow = ResultRow<typeof CALLS>;

const ATTEMPTS =
  `SELECT call_id AS callId, opened_wall_ms AS wallMs, IFNULL(${INVITE_KEY}, call_id) AS inviteKey /* string */,
    iif(answered_wall_ms IS NULL, iif(end_reason IN ('refused', 'transferred'), 1, 2), 3) AS progress /* number */
  FROM calls WHERE opened_wall_ms BETWEEN ?1 AND ?2 AND direction = 'inbound'` as const;
const REFUSALS = `SELECT call_id AS callId, wall_ms AS wallMs, invite_key AS inviteKey, 0 AS progress, trunk, department
  FROM refused_calls WHERE wall_ms BETWEEN ?1 AND ?2`;

function refusalOf({ callId, wallMs, trunk, department }: ResultRow<typeof REFUSALS>): Segment {
  return {
    wallMs,
    contactId: callId,
    kind: 'unqueued',
    part: 0,
    channel: 'voice',
    department,
    agent: '',
    outcome: 'refused',
    usedIvr: false,
    trunk,
    trunkFromWallMs: wallMs,
    trunkMs: 0,
  };
}

function isRepeat(
  { dataKey, directory }: SegmentSources,
  { direction, party, earlierCallers }: CallRow,
): boolean | null {
  if (party === null) return null;
  return (JSON.parse(earlierCallers) as string[]).some((caller) =>
    isSameNumber(
      directory(),
      decryptParty(dataKey, direction, party),
      decryptParty(dataKey, 'inbound', caller),
    ),
  );
}

function callOf(sources: SegmentSources, row: CallRow): EndedCall {
  return {
    ...row,
    isEmergency: row.isEmergency === 1,
    isRepeat: isRepeat(sources, row),
    steps: JSON.parse(row.steps) as EndedCall['steps'],
    wrapUps: JSON.parse(row.wrapUps) as EndedCall['wrapUps'],
  };
}

/** A missed deadline escalates the ticket, and that change has its period rolled up again. */
const TICKETS =
  `SELECT created_wall_ms AS wallMs, ticket_id AS contactId, 'ticket' AS kind, 0 AS part, department,
    '' AS agent, status AS outcome,
    iif(channel IN ('call', 'voicemail'), 'voice', iif(${IS_REPORT_CHANNEL}, channel, '')) AS channel /* 'voice' | 'sms' | 'chat' | '' */,
    iif(EXISTS (SELECT 1 ${missedDeadlines('response')}), 0,
      iif(responded_wall_ms IS NULL, iif(escalation >= 1, 0, NULL), responded_wall_ms <= response_due_wall_ms)) AS response /* number | null */,
    iif(EXISTS (SELECT 1 ${missedDeadlines('resolution')}), 0,
      iif(resolved_wall_ms IS NULL, iif(escalation >= 2, 0, NULL), resolved_wall_ms <= resolution_due_wall_ms)) AS resolution /* number | null */
  FROM tickets WHERE created_wall_ms BETWEEN ?1 AND ?2` as const;

type TicketRow = ResultRow<typeof TICKETS>;

function ticketOf({ response, resolution, ...segment }: TicketRow): Segment {
  return {
    ...segment,
    isResponseInTime: flagOf(response) ?? undefined,
    isResolutionInTime: flagOf(resolution) ?? undefined,
  };
}

/** A conversation that the bot has finished alone reaches no queue, and is not counted. */
const CONVERSATIONS = `SELECT queued_wall_ms AS wallMs /* number */, id AS contactId, 'queue' AS kind, 0 AS part, '' AS enquiry,
    iif(channel = 'sms', 'sms', 'chat') AS channel /* 'sms' | 'chat' */,
    IFNULL(department, '') AS department /* string */, IFNULL(agent, '') AS agent /* string */,
    iif(answered_wall_ms IS NULL, 'abandoned', 'answered') AS outcome /* string */,
    IFNULL(disposition, '') AS disposition /* string */,
    MAX(0, IFNULL(answered_wall_ms, ended_wall_ms) - queued_wall_ms) AS waitMs /* number */,
    MAX(0, IFNULL(ended_wall_ms - answered_wall_ms, 0)) AS talkMs /* number */
  FROM conversations WHERE created_wall_ms BETWEEN ?1 AND ?2 AND queued_wall_ms IS NOT NULL AND ended_wall_ms IS NOT NULL`;

function conversationOf({ agent, talkMs, disposition, ...row }: Segment, rules: QueueRules): Segment {
  const waited = { ...row, agent: '', targetMs: rules.targetMsOf(row.department) };
  return row.outcome === 'answered' ? { ...waited, agent, talkMs, disposition } : waited;
}

const RATINGS =
  `SELECT offered_wall_ms AS wallMs, contact_id AS contactId, 'rating' AS kind, 0 AS part, department,
    IFNULL(agent, '') AS agent /* string */, 'rated' AS outcome, score /* number */,
    iif(${IS_REPORT_CHANNEL}, channel, 'voice') AS channel /* 'voice' | 'sms' | 'chat' */
  FROM survey_responses WHERE offered_wall_ms BETWEEN ?1 AND ?2 AND score IS NOT NULL` as const;

/**
 * Reads from the leader, so that the result includes every change that the period's counter showed earlier.
 * @throws The store's errors.
 */
export async function readSegments(
  sources: SegmentSources,
  [fromWallMs, toWallMs]: readonly [number, number],
  rules: QueueRules,
): Promise<readonly Segment[]> {
  const read = <Sql extends string>(sql: Sql, marginMs = 0) =>
    sources.store.within(TIMEOUT_MS).readOnce([sql, fromWallMs - marginMs, toWallMs + marginMs]);
  const [attempts, refusals] = [await read(ATTEMPTS, REATTEMPT_MS), await read(REFUSALS, REATTEMPT_MS)];
  const superseded = findSuperseded([...attempts, ...refusals]);
  // An INVITE that is redelivered after a takeover keeps its call ID, so a refusal can have the ID of a CDR.
  const recorded = new Set(attempts.map(({ callId }) => callId));
  const calls = (await read(CALLS)).filter(({ callId }) => !superseded.has(callId));
  const refused = refusals.filter(
    ({ callId, wallMs }) =>
      wallMs >= fromWallMs && wallMs <= toWallMs && !superseded.has(callId) && !recorded.has(callId),
  );
  return [
    ...calls.flatMap((row) => segmentsOfCall(callOf(sources, row), rules)),
    ...refused.map(refusalOf),
    ...(await read(CONVERSATIONS)).map((row) => conversationOf(row, rules)),
    ...(await read(RATINGS)),
    ...(await read(TICKETS)).map(ticketOf),
  ];
}
