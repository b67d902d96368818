/** Writes the records that the risk detectors count. */
import { randomUUID } from 'node:crypto';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { dataKey } from '../store/test-data-key.js';

export const times = (count: number, plan: (index: number) => readonly Statement[]): readonly Statement[] =>
  Array.from({ length: count }, (_, index) => plan(index)).flat();

/**
 * @param patient Verified in the IVR; null for a failed check.
 * @param isEmergency Whether the call was an emergency.
 */
export function inboundCall(
  from: string,
  wallMs: number,
  patient?: string | null,
  isEmergency = false,
): readonly Statement[] {
  const callId = randomUUID();
  const call: Statement = [
    `INSERT INTO calls (call_id, generation, revision, direction, caller, party_hash, opened_wall_ms, is_emergency)
      VALUES (?, 1, 1, 'inbound', ?, ?, ?, ?)`,
    callId,
    dataKey.encrypt('calls.caller', from),
    partyHashes(dataKey, from)[0] ?? null,
    wallMs,
    isEmergency,
  ];
  if (patient === undefined) return [call];
  return [
    call,
    [
      `INSERT INTO his_identity_checks (id, call_id, number_key, wall_ms, outcome, is_failure, claimed_ref)
      VALUES (?1, ?1, '', ?2, '', ?3 IS NULL, ?3)`,
      callId,
      wallMs,
      patient,
    ],
  ];
}

export function outboundCall(seatId: string, dialled: string, wallMs: number): readonly Statement[] {
  const sql = `INSERT INTO calls (call_id, generation, revision, direction, seat, dialled, opened_wall_ms)
    VALUES (?, 1, 1, 'outbound', ?, ?, ?)`;
  return [[sql, randomUUID(), seatId, dataKey.encrypt('calls.dialled', dialled), wallMs]];
}

export function audited(
  actor: string,
  action: string,
  patient: string,
  wallMs: number,
): readonly Statement[] {
  const outcome = action.endsWith('Denied') ? 'refused' : 'done';
  const entry = JSON.stringify({ wallMs, actor, action, subject: 'call', outcome, detail: { patient } });
  return [["INSERT INTO audit_entries (log_id, idx, entry, seal) VALUES (?, 0, ?, '')", randomUUID(), entry]];
}
