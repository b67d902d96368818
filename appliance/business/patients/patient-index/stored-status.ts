/**
 * How a row stores what is known of an appointment's state (docs/adr/0154). It is all in the one field `status`, so that the
 * next status that the HIS states ends a doubt, a deletion or a move. Pure.
 */
import type { Appointment, Doubt } from '#cluster/contracts/patient.js';

export interface StoredStatus {
  /** `moved`: the HIS now has the appointment under the patient ID in `movedTo`. */
  readonly status?: Appointment['status'] | 'deleted' | 'moved';
  readonly doubt?: Doubt;
  readonly movedTo?: string;
  /** The patients who have had the appointment before, the first one first. */
  readonly formerPatientIds?: readonly string[];
}

/** Turns the fields of a row that has not moved into those of its appointment. */
export function settleStatus(stored: StoredStatus): object {
  const { status = 'booked', doubt, movedTo, formerPatientIds, ...rest } = stored;
  if (status === 'deleted') return { ...rest, status: 'cancelled', isDeleted: true };
  return { ...rest, status, ...(status === 'unconfirmed' && { doubt }) };
}
