/** A small history of one caller in all channels, for the tests of contacts. */
import {
  planAddMessage,
  planEndConversation,
  planOpenConversation,
} from '#appliance/business/channels/conversations/conversation-rows.js';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { detailOfReport, type CallReport } from '#cluster/schema/call-report.js';
import { encryptCallNumbers, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { dataKey } from '../store/test-data-key.js';
import { FAMILY_NUMBER } from './screen-pop-site.js';

export function planCall(id: string, number: string, department: string, wallMs: number): Statement[] {
  const { caller, dialled, number_hashes: hashes } = encryptCallNumbers(dataKey, number, '+861065129000');
  const sql = `INSERT INTO calls (call_id, generation, revision, direction, caller, dialled, number_hashes, party_hash,
      department, agent, opened_wall_ms, answered_wall_ms, ended_wall_ms, waited_ms, talked_ms, end_reason)
    VALUES (?1, 1, 1, 'inbound', ?2, ?3, ?4, ?5, ?6, '1001', ?7, ?7 + 2000, ?7 + 480000, 2000, 478000, 'completed')`;
  return [
    [sql, id, caller, dialled, hashes, partyHashes(dataKey, number)[0]!, department, wallMs],
    ["INSERT INTO call_steps VALUES (?, 1, ?, 'queued', 'a', ?)", id, wallMs, JSON.stringify({ department })],
  ];
}

function planConversation(
  id: string,
  channel: 'chat' | 'sms',
  department: string | null,
  wallMs: number,
): Statement[] {
  return [
    planOpenConversation(dataKey, {
      id,
      channel,
      state: 'queued',
      language: 'zh',
      createdWallMs: wallMs,
      phone: FAMILY_NUMBER,
    }),
    ['UPDATE conversations SET department = ? WHERE id = ?', department, id],
    planAddMessage(dataKey, id, { id: 'm', sender: 'patient', text: '报告出来了吗', wallMs }),
    ...planEndConversation(dataKey, id, 'patient', wallMs + MINUTE_MS),
  ];
}

export const LOSSY_REPORT: CallReport = {
  endedBy: { isCaller: true, trunk: 'main', isDropped: false },
  findings: [
    { isCaller: false, trunk: 'main', diagnosis: 'forwardedCallerId', status: 403, cause: 21 },
    { isCaller: true, trunk: 'main', diagnosis: 'packetLoss' },
  ],
  legs: [
    { isCaller: true, trunk: 'main', codec: 'PCMA', lossPercent: 9.8, mos: 2.4 },
    { isCaller: false, seat: 'seat-8001', codec: 'G722', lossPercent: 0, mos: 4.4 },
  ],
};

/** `call` has poor audio, a note and a rating. `office` is the same patient on another number, and `bot` never reached a queue. */
export function planContacts(nowWallMs: number): Statement[] {
  const wallMs = Math.floor(nowWallMs) - 10 * MINUTE_MS;
  return [
    ...planConversation('chat', 'chat', 'reception', wallMs),
    ...planCall('call', '13800130901', 'reception', wallMs),
    ...planConversation('bot', 'chat', null, wallMs),
    ...planConversation('sms', 'sms', 'pharmacy', wallMs - MINUTE_MS),
    ...planCall('office', '01088881234', 'reception', wallMs - 2 * MINUTE_MS),
    ...planCall('stranger', '+8613900000006', 'pharmacy', wallMs - 3 * MINUTE_MS),
    ...planCall('old', FAMILY_NUMBER, 'reception', wallMs - 800 * DAY_MS),
    ["UPDATE calls SET mos = iif(call_id = 'call', 2.4, 3.6) WHERE call_id IN ('call', 'office')"],
    [
      "INSERT INTO call_steps VALUES ('call', 99, ?, 'ended', 'a', ?)",
      wallMs + 480_000,
      JSON.stringify({ reason: 'completed', ...detailOfReport(LOSSY_REPORT) }),
    ],
    ["INSERT INTO call_patients VALUES ('call', 'mother', ?1), ('office', 'mother', ?1)", wallMs],
    [
      "INSERT INTO call_notes (note_id, call_id, patient_ref, author, wall_ms, text) VALUES ('n', 'call', 'mother', 'x', ?, ?)",
      wallMs,
      dataKey.encrypt('call_notes.text', '周五复诊'),
    ],
    [
      `INSERT INTO survey_responses (contact_id, channel, department, questionnaire_id, offered_wall_ms, answered_wall_ms, score)
        VALUES ('call', 'call', 'reception', 'q', ?1, ?1, 4)`,
      wallMs,
    ],
  ];
}

/** A call that agent 1001 has dialled, and that ended unanswered with these findings. */
export function planFailedCall(
  id: string,
  wallMs: number,
  reason: string,
  ...diagnoses: string[]
): Statement[] {
  const findings = diagnoses.map((diagnosis) => ({ isCaller: false, trunk: 'main', diagnosis }));
  const detail = JSON.stringify({ reason, ...detailOfReport({ findings, legs: [] }) });
  return [
    planCall(id, '13700000001', 'reception', wallMs)[0]!,
    [
      `UPDATE calls SET direction = 'outbound', answered_wall_ms = NULL, talked_ms = NULL, end_reason = ?,
        ended_wall_ms = opened_wall_ms + 32000, waited_ms = 32000 WHERE call_id = ?`,
      reason,
      id,
    ],
    ["INSERT INTO call_steps VALUES (?, 99, ?, 'ended', 'a', ?)", id, wallMs + 32_000, detail],
  ];
}
