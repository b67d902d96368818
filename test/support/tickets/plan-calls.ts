/** The rows of callers who wait for a call. */
import { planOpenTicket, type NewTicket } from '#appliance/business/patients/tickets/index.js';
import { encryptCallNumbers, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { dataKey as testKey } from '../store/test-data-key.js';

interface Caller {
  readonly callId: string;
  readonly number: string;
  readonly wallMs: number;
  readonly department?: string;
  readonly endReason?: string;
  readonly isEmergency?: boolean;
  /** Makes it an answered call. */
  readonly answeredWallMs?: number;
  readonly dataKey?: DataKeyPort;
}

export function planMissedCall(caller: Caller): Statement {
  const {
    callId,
    number,
    wallMs,
    department = 'reception',
    endReason = 'abandoned',
    dataKey = testKey,
  } = caller;
  return [
    `INSERT INTO calls (call_id, generation, revision, direction, caller, party_hash, department, opened_wall_ms, end_reason, is_emergency,
        answered_wall_ms) VALUES (?, 1, 1, 'inbound', ?, ?, ?, ?, ?, ?, ?)`,
    callId,
    encryptCallNumbers(dataKey, number, '').caller,
    partyHashes(dataKey, number)[0] ?? null,
    department,
    wallMs,
    endReason,
    Number(caller.isEmergency ?? false),
    caller.answeredWallMs ?? null,
  ];
}

/** Plans an agent's answered call to a national number. */
export function planAnsweredCall(number: string, agent: string, wallMs: number): Statement {
  const { caller, dialled } = encryptCallNumbers(testKey, '', `+86${number}`);
  return [
    `INSERT OR REPLACE INTO calls (call_id, generation, revision, direction, caller, dialled, agent, is_emergency, opened_wall_ms, answered_wall_ms)
      VALUES (?1, 1, 1, 'outbound', ?2, ?3, ?4, 0, ?5, ?5)`,
    `nurse-${number}`,
    caller,
    dialled,
    agent,
    Math.floor(wallMs),
  ];
}

export function planTicket(
  ticket: Partial<NewTicket> & Pick<NewTicket, 'ticketId' | 'createdWallMs'>,
  dataKey: DataKeyPort = testKey,
): Statement {
  const dueWallMs = ticket.createdWallMs + 86_400_000;
  return planOpenTicket(dataKey, () => ({ responseDueWallMs: dueWallMs, resolutionDueWallMs: dueWallMs }), {
    type: 'request',
    priority: 'normal',
    department: 'reception',
    channel: 'call',
    phone: '+8613700000001',
    subject: '',
    description: '',
    createdBy: '',
    ...ticket,
  });
}

/** Plans a call with a message of 32 s and its ticket. */
export function planMessage(caller: Caller): Statement[] {
  const { callId, number: phone, wallMs, department = 'reception' } = caller;
  const ticket = { type: 'voicemail', channel: 'voicemail', contactId: callId, phone, department } as const;
  return [
    planMissedCall({ ...caller, endReason: 'closed' }),
    [
      "INSERT INTO call_steps VALUES (?, 1, ?, 'voicemailStarted', 'a', ?)",
      callId,
      wallMs,
      JSON.stringify({ department }),
    ],
    ["INSERT INTO recording_parts VALUES (?1, ?1, 'a', 'outpatient', ?2, ?2, 32000, 1, '')", callId, wallMs],
    planTicket({ ...ticket, ticketId: `voicemail-${callId}`, createdWallMs: wallMs }, caller.dataKey),
  ];
}

/** A callback request, as call control reports it in `queue`. */
export function callbackOf(
  { callId, number, wallMs, department = 'reception' }: Caller,
  more: object = {},
): object {
  return {
    callId: `entry-${callId}`,
    departmentId: department,
    priority: 0,
    arrivedWallMs: wallMs,
    mediaNode: 'a',
    callback: { number, trunkId: 'main', reason: 'requested', ofCallId: callId },
    ...more,
  };
}
