/** Describes the outbox's writes for the page of the contact in which they were made. */
import type { WriteState } from '#cluster/contracts/business.js';
import type { ContactChange } from '#cluster/contracts/desk.js';
import { findAssigned, isAppointmentWrite } from '../his-outbox/appointment-writes.js';
import type { StoredWrite } from '../his-outbox/outbox-store.js';
import type { IndexKeys } from '../patient-index/index-keys.js';

const STATES: Readonly<Record<WriteState, ContactChange['state']>> = {
  waiting: 'pending',
  sending: 'pending',
  done: 'done',
  failed: 'failed',
  dead: 'failed',
  unknown: 'unknown',
  // An operator also discards a write after finding it in the HIS, or entering it there by hand.
  discarded: 'unknown',
};

/** A move is followed by the cancellation of the old appointment, which has its own state. */
export function describeChanges(keys: IndexKeys, writes: readonly StoredWrite[]): readonly ContactChange[] {
  return writes.flatMap(({ entry, write, values }): ContactChange | [] => {
    if (!isAppointmentWrite(write)) return [];
    const {
      startWallMs,
      department,
      doctor = '',
    } = write.kind === 'book' ? { ...write.slot, ...findAssigned(values) } : write.appointment;
    return {
      id: entry.id,
      patientRef: keys.patientRef(write.patient.id),
      kind: 'replaces' in write ? 'move' : write.kind,
      state: STATES[entry.state],
      visit: { startWallMs, department: department?.name ?? '', doctor },
    };
  });
}
