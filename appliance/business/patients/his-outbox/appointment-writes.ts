/** The rules for writes that change appointments. Pure. */
import type { Appointment, Slot } from '#cluster/contracts/patient.js';
import type { IndexKeys } from '../patient-index/index-keys.js';
import { isOpen } from '../connectors/records.js';
import type { AppointmentWrite, Write } from './outbox-store.js';

/** All bookings of a patient share a target, so that no other slot is booked while an outcome is unknown. */
export function bookingTarget(keys: IndexKeys, patientRef: string): string {
  return keys.hash('target', 'book', patientRef);
}

export function changeTarget(
  keys: IndexKeys,
  kind: 'confirm' | 'cancel',
  patientRef: string,
  { id }: Appointment,
): string {
  return keys.hash('target', kind, patientRef, id);
}

export function isAppointmentWrite(write: Write): write is AppointmentWrite {
  return write.kind === 'book' || write.kind === 'confirm' || write.kind === 'cancel';
}

/** Returns the appointment that a write cancels, at once or to complete a move. */
export function findCancelled(write: Write): Appointment | undefined {
  if (write.kind === 'book') return write.replaces;
  return write.kind === 'cancel' ? write.appointment : undefined;
}

/** A HIS may name the department in its slots and not in its appointments, or the reverse. */
export function isSameVisit(a: Slot, b: Slot): boolean {
  if (a.startWallMs !== b.startWallMs) return false;
  return a.department === undefined || b.department === undefined || a.department.code === b.department.code;
}

/** Whether the outcome of the write that holds a target is also that of the write that it has prevented. */
export function isSameChange(held: Write, prevented: Write): boolean {
  if (held.kind !== 'book' || prevented.kind !== 'book') return held.kind === prevented.kind;
  return (
    held.slot.id === prevented.slot.id &&
    isSameVisit(held.slot, prevented.slot) &&
    held.replaces?.id === prevented.replaces?.id
  );
}

/** Returns whether an appointment that the HIS has reported shows that the write took effect. */
export function showsEffect(write: AppointmentWrite, reported: Appointment): boolean {
  // A move to another doctor may keep the time, and the old appointment must not pass for the new one.
  if (write.kind === 'book')
    return isOpen(reported) && isSameVisit(reported, write.slot) && reported.id !== write.replaces?.id;
  const status = write.kind === 'cancel' ? 'cancelled' : 'confirmed';
  return reported.id === write.appointment.id && reported.status === status;
}
