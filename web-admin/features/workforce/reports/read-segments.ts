/** Derives the segments of the contacts that began in one quarter hour from the tables of the other features. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Row } from '#cluster/store/store-port.js';
import type { Store } from '#cluster/store/store.js';
import { SEGMENT_STEPS, segmentsOfCall, type EndedCall, type QueueRules } from './model/call-segments.js';
import { CHANNELS, type Segment } from './model/segment.js';

const TIMEOUT_MS = 10_000;

const STEPS = `SELECT kind, wall_ms, detail FROM call_steps
  WHERE call_id = calls.call_id AND kind IN (${SEGMENT_STEPS.map((kind) => `'${kind}'`).join(', ')})
  ORDER BY wall_ms, node, step_no`;
const STEP =
  "kind, wall_ms, detail ->> iif(kind = 'answered', '$.agent', '$.department'), detail ->> '$.trunk'";
/** A rule ID has no dot; the reason of a trigger that matched no rule has one. */
const CALLS = `SELECT call_id, direction, department, agent, is_emergency, opened_wall_ms, ended_wall_ms, end_reason,
    mos, disposition,
    (SELECT json_group_array(json_array(${STEP})) FROM (${STEPS})) AS steps,
    (SELECT json_group_array(json_array(agent, to_wall_ms - from_wall_ms)) FROM agent_states
      WHERE call_id = calls.call_id) AS wrap_ups,
    (SELECT reason FROM trigger_log INDEXED BY trigger_log_call WHERE call_id = calls.call_id AND input IN ('speech', 'text')
      AND undone_wall_ms IS NULL AND instr(reason, '.') = 0 ORDER BY wall_ms LIMIT 1) AS enquiry,
    iif(party_hash IS NULL, NULL, EXISTS (SELECT 1 FROM calls earlier WHERE party_hash = calls.party_hash
      AND direction = 'inbound' AND opened_wall_ms BETWEEN calls.opened_wall_ms - ${String(DAY_MS)}
      AND calls.opened_wall_ms - 1)) AS is_repeat
  FROM calls WHERE opened_wall_ms BETWEEN ?1 AND ?2 AND ended_wall_ms IS NOT NULL`;

function callOf(row: Row): EndedCall {
  return {
    callId: String(row['call_id']),
    direction: String(row['direction']),
    department: row['department'] as string | null,
    agent: row['agent'] as string | null,
    isEmergency: row['is_emergency'] === 1,
    openedWallMs: Number(row['opened_wall_ms']),
    endedWallMs: Number(row['ended_wall_ms']),
    endReason: String(row['end_reason']),
    mos: row['mos'] as number | null,
    disposition: row['disposition'] as string | null,
    enquiry: row['enquiry'] as string | null,
    isRepeat: row['is_repeat'] === null ? null : row['is_repeat'] === 1,
    steps: JSON.parse(String(row['steps'])) as EndedCall['steps'],
    wrapUps: JSON.parse(String(row['wrap_ups'])) as EndedCall['wrapUps'],
  };
}

/** A missed deadline escalates the ticket, and that change has its period rolled up again. */
const TICKETS = `SELECT ticket_id, created_wall_ms, channel, department, status,
    iif(responded_wall_ms IS NULL, iif(escalation >= 1, 0, NULL), responded_wall_ms <= response_due_wall_ms) AS response,
    iif(resolved_wall_ms IS NULL, iif(escalation >= 2, 0, NULL), resolved_wall_ms <= resolution_due_wall_ms) AS resolution
  FROM tickets WHERE created_wall_ms BETWEEN ?1 AND ?2`;

function ticketOf(row: Row): Segment {
  const channel = ['call', 'voicemail'].includes(String(row['channel'])) ? 'voice' : row['channel'];
  return {
    wallMs: Number(row['created_wall_ms']),
    contactId: String(row['ticket_id']),
    kind: 'ticket',
    part: 0,
    channel: CHANNELS.find((one) => one === channel) ?? '',
    department: String(row['department']),
    agent: '',
    outcome: String(row['status']),
    isResponseInTime: row['response'] === null ? undefined : row['response'] === 1,
    isResolutionInTime: row['resolution'] === null ? undefined : row['resolution'] === 1,
  };
}

/** A conversation that the bot has finished alone reaches no queue, and is not counted. */
const CONVERSATIONS = `SELECT id, channel, department, agent, disposition, queued_wall_ms, answered_wall_ms, ended_wall_ms
  FROM conversations WHERE created_wall_ms BETWEEN ?1 AND ?2 AND queued_wall_ms IS NOT NULL AND ended_wall_ms IS NOT NULL`;

function conversationOf(row: Row, rules: QueueRules): Segment {
  const department = (row['department'] as string | null) ?? '';
  const [wallMs, endedWallMs] = [Number(row['queued_wall_ms']), Number(row['ended_wall_ms'])];
  const answeredWallMs = row['answered_wall_ms'] as number | null;
  const waitMs = Math.max(0, (answeredWallMs ?? endedWallMs) - wallMs);
  const base = {
    wallMs,
    contactId: String(row['id']),
    kind: 'queue',
    part: 0,
    channel: row['channel'] === 'sms' ? 'sms' : 'chat',
    department,
    waitMs,
    targetMs: rules.targetMsOf(department),
    enquiry: '',
  } as const;
  if (answeredWallMs === null) return { ...base, agent: '', outcome: 'abandoned' };
  return {
    ...base,
    agent: (row['agent'] as string | null) ?? '',
    outcome: 'answered',
    talkMs: Math.max(0, endedWallMs - answeredWallMs),
    disposition: (row['disposition'] as string | null) ?? '',
  };
}

const RATINGS = `SELECT contact_id, channel, department, agent, offered_wall_ms, score FROM survey_responses
  WHERE offered_wall_ms BETWEEN ?1 AND ?2 AND score IS NOT NULL`;

function ratingOf(row: Row): Segment {
  return {
    wallMs: Number(row['offered_wall_ms']),
    contactId: String(row['contact_id']),
    kind: 'rating',
    part: 0,
    channel: CHANNELS.find((one) => one === row['channel']) ?? 'voice',
    department: String(row['department']),
    agent: (row['agent'] as string | null) ?? '',
    outcome: 'rated',
    score: Number(row['score']),
  };
}

/**
 * Reads from the leader, so that the result includes every change that the period's counter showed earlier.
 * @throws The store's errors.
 */
export async function readSegments(
  store: Store,
  [fromWallMs, toWallMs]: readonly [number, number],
  rules: QueueRules,
): Promise<readonly Segment[]> {
  const read = (sql: string): Promise<readonly Row[]> =>
    store.within(TIMEOUT_MS).readOnce([sql, fromWallMs, toWallMs]);
  return [
    ...(await read(CALLS)).flatMap((row) => segmentsOfCall(callOf(row), rules)),
    ...(await read(CONVERSATIONS)).map((row) => conversationOf(row, rules)),
    ...(await read(RATINGS)).map(ratingOf),
    ...(await read(TICKETS)).map(ticketOf),
  ];
}
