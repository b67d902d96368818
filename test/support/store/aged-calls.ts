/** Writes closed calls of any date into a store, each with what a real one leaves in the other tables. */
import { firstIdAt } from '#cluster/base/ids.js';
import { encryptCallNumbers, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { Statement } from '#cluster/store/store-port.js';

export interface AgedCall {
  readonly wallMs: number;
  readonly caller: string;
  readonly patientRef?: string;
  readonly isRecorded?: boolean;
}

export function callIdAt(wallMs: number): string {
  return `${firstIdAt(wallMs)}a-------00000000000`;
}

/** The calls count as rolled up. Their times must differ. */
export function planAgedCalls(dataKey: DataKeyPort, calls: readonly AgedCall[]): readonly Statement[] {
  const statements = calls.flatMap(({ wallMs, caller, patientRef, isRecorded = false }): Statement[] => {
    const callId = callIdAt(wallMs);
    const numbers = encryptCallNumbers(dataKey, caller, '01065129000');
    const recording: Statement[] = [
      [
        "INSERT INTO recording_parts VALUES (?1, ?1, 'a', 'outpatient', ?2, ?2 + 60000, 60000, 9, '')",
        callId,
        wallMs,
      ],
      ["INSERT INTO recording_copies VALUES (?1, 'a'), (?1, 'b')", callId],
      ["INSERT INTO recording_keys VALUES (?, 'v', 'key-1')", callId],
    ];
    const patient: Statement[] = [
      ['INSERT INTO call_patients VALUES (?, ?, ?)', callId, patientRef ?? '', wallMs],
    ];
    return [
      [
        `INSERT INTO calls (call_id, node, generation, revision, direction, caller, dialled, number_hashes, party_hash,
          department, agent, mos, recording, opened_wall_ms, answered_wall_ms, ended_wall_ms, end_reason)
          VALUES (?1, 'a', 1, ?2, 'inbound', ?3, ?4, ?5, ?6, 'reception', '1001', 4.0 + 1.0 / 3, ?7, ?2, ?2 + 5000, ?2 + 60000, 'completed')`,
        callId,
        wallMs,
        numbers.caller,
        numbers.dialled,
        numbers.number_hashes,
        partyHashes(dataKey, caller)[0] ?? null,
        Number(isRecorded),
      ],
      [
        `INSERT INTO call_steps VALUES (?1, 1, ?2, 'opened', 'a', '{}'), (?1, 2, ?2, 'queued', 'a', '{"department":"reception"}'),
          (?1, 3, ?2 + 5000, 'answered', 'a', '{"agent":"1001"}'), (?1, 4, ?2 + 60000, 'ended', 'a', '{}')`,
        callId,
        wallMs,
      ],
      ["INSERT INTO agent_states VALUES (?1, '8001', ?1 + 60000, '1001', 'talking', NULL, NULL)", wallMs],
      ...(patientRef === undefined ? [] : patient),
      ...(isRecorded ? recording : []),
    ];
  });
  return [...statements, ['UPDATE report_periods SET rolled_up = changes WHERE changes > rolled_up']];
}
