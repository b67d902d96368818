/** Derives the segments of the contacts that began in one quarter hour from the tables of the other features. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Store } from '#cluster/store/store.js';
import { SEGMENT_STEPS, segmentsOfCall, type EndedCall, type QueueRules } from './model/call-segments.js';
import { CHANNELS, flagOf, type Segment } from './model/segment.js';

const TIMEOUT_MS = 10_000;

const quoted = (words: readonly string[]): string => words.map((word) => `'${word}'`).join(', ');
const IS_REPORT_CHANNEL = `channel IN (${quoted(CHANNELS)})`;

const STEPS = `SELECT kind, wall_ms, detail FROM call_steps
  WHERE call_id = calls.call_id AND kind IN (${quoted(SEGMENT_STEPS)})
  ORDER BY wall_ms, node, step_no`;
const STEP =
  "kind, wall_ms, detail ->> iif(kind = 'answered', '$.agent', '$.department'), detail ->> '$.trunk'";
/** A rule ID has no dot; the reason of a trigger that matched no rule has one. */
const CALLS = `SELECT call_id AS callId, direction, department, agent, is_emergency AS isEmergency, mos, disposition,
    opened_wall_ms AS openedWallMs, ended_wall_ms AS endedWallMs, end_reason AS endReason,
    (SELECT json_group_array(json_array(${STEP})) FROM (${STEPS})) AS steps,
    (SELECT json_group_array(json_array(agent, to_wall_ms - from_wall_ms)) FROM agent_states
      WHERE call_id = calls.call_id) AS wrapUps,
    (SELECT reason FROM trigger_log INDEXED BY trigger_log_call WHERE call_id = calls.call_id AND input IN ('speech', 'text')
      AND undone_wall_ms IS NULL AND instr(reason, '.') = 0 ORDER BY wall_ms LIMIT 1) AS enquiry,
    iif(party_hash IS NULL, NULL, EXISTS (SELECT 1 FROM calls earlier WHERE party_hash = calls.party_hash
      AND direction = 'inbound' AND opened_wall_ms BETWEEN calls.opened_wall_ms - ${String(DAY_MS)}
      AND calls.opened_wall_ms - 1)) AS isRepeat
  FROM calls WHERE opened_wall_ms BETWEEN ?1 AND ?2 AND ended_wall_ms IS NOT NULL`;

type CallRow = Omit<EndedCall, 'isEmergency' | 'isRepeat' | 'steps' | 'wrapUps'> &
  Record<'isEmergency' | 'isRepeat', number | null> &
  Record<'steps' | 'wrapUps', string>;

function callOf(row: CallRow): EndedCall {
  return {
    ...row,
    isEmergency: row.isEmergency === 1,
    isRepeat: flagOf(row.isRepeat),
    steps: JSON.parse(row.steps) as EndedCall['steps'],
    wrapUps: JSON.parse(row.wrapUps) as EndedCall['wrapUps'],
  };
}

/** A missed deadline escalates the ticket, and that change has its period rolled up again. */
const TICKETS = `SELECT created_wall_ms AS wallMs, ticket_id AS contactId, 'ticket' AS kind, 0 AS part, department,
    '' AS agent, status AS outcome,
    iif(channel IN ('call', 'voicemail'), 'voice', iif(${IS_REPORT_CHANNEL}, channel, '')) AS channel,
    iif(responded_wall_ms IS NULL, iif(escalation >= 1, 0, NULL), responded_wall_ms <= response_due_wall_ms) AS response,
    iif(resolved_wall_ms IS NULL, iif(escalation >= 2, 0, NULL), resolved_wall_ms <= resolution_due_wall_ms) AS resolution
  FROM tickets WHERE created_wall_ms BETWEEN ?1 AND ?2`;

type TicketRow = Segment & Record<'response' | 'resolution', number | null>;

function ticketOf({ response, resolution, ...segment }: TicketRow): Segment {
  return {
    ...segment,
    isResponseInTime: flagOf(response) ?? undefined,
    isResolutionInTime: flagOf(resolution) ?? undefined,
  };
}

/** A conversation that the bot has finished alone reaches no queue, and is not counted. */
const CONVERSATIONS = `SELECT queued_wall_ms AS wallMs, id AS contactId, 'queue' AS kind, 0 AS part, '' AS enquiry,
    iif(channel = 'sms', 'sms', 'chat') AS channel, IFNULL(department, '') AS department, IFNULL(agent, '') AS agent,
    iif(answered_wall_ms IS NULL, 'abandoned', 'answered') AS outcome, IFNULL(disposition, '') AS disposition,
    MAX(0, IFNULL(answered_wall_ms, ended_wall_ms) - queued_wall_ms) AS waitMs,
    MAX(0, IFNULL(ended_wall_ms - answered_wall_ms, 0)) AS talkMs
  FROM conversations WHERE created_wall_ms BETWEEN ?1 AND ?2 AND queued_wall_ms IS NOT NULL AND ended_wall_ms IS NOT NULL`;

function conversationOf({ agent, talkMs, disposition, ...row }: Segment, rules: QueueRules): Segment {
  const waited = { ...row, agent: '', targetMs: rules.targetMsOf(row.department) };
  return row.outcome === 'answered' ? { ...waited, agent, talkMs, disposition } : waited;
}

const RATINGS = `SELECT offered_wall_ms AS wallMs, contact_id AS contactId, 'rating' AS kind, 0 AS part, department,
    IFNULL(agent, '') AS agent, 'rated' AS outcome, score, iif(${IS_REPORT_CHANNEL}, channel, 'voice') AS channel
  FROM survey_responses WHERE offered_wall_ms BETWEEN ?1 AND ?2 AND score IS NOT NULL`;

/**
 * Reads from the leader, so that the result includes every change that the period's counter showed earlier.
 * @throws The store's errors.
 */
export async function readSegments(
  store: Store,
  [fromWallMs, toWallMs]: readonly [number, number],
  rules: QueueRules,
): Promise<readonly Segment[]> {
  const read = <T>(sql: string): Promise<readonly T[]> =>
    store.within(TIMEOUT_MS).readOnce([sql, fromWallMs, toWallMs]);
  return [
    ...(await read<CallRow>(CALLS)).flatMap((row) => segmentsOfCall(callOf(row), rules)),
    ...(await read<Segment>(CONVERSATIONS)).map((row) => conversationOf(row, rules)),
    ...(await read<Segment>(RATINGS)),
    ...(await read<TicketRow>(TICKETS)).map(ticketOf),
  ];
}
