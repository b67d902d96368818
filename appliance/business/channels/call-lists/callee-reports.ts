/** What a callee has said about a patient, to an automatic call or to an agent. It holds until staff withdraw it. */
import type { Statement } from '#cluster/store/store-port.js';

/** Starts the ID of a report from a campaign's call list. Its ticket has the same ID, and gives it a department. */
export const LIST_REPORT_PREFIX = 'died-';

/** Safe to repeat. The row's trigger has all enrolments of the patient decided again, before any further contact. */
export function planReport(
  id: string,
  patientRef: string,
  kind: 'died' | 'wrongNumber',
  wallMs: number,
  phoneKey?: string,
): Statement {
  const sql = `INSERT INTO callee_reports (id, patient_ref, kind, phone_key, wall_ms) VALUES (?, ?, ?, ?, ?)
    ON CONFLICT DO NOTHING`;
  return [sql, id, patientRef, kind, phoneKey ?? null, wallMs];
}
