/** The appointments and slots of the demo HIS. They are kept in memory, and start afresh with each lab site. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import type { DemoPatient } from './demo-patients.js';

export const CLINICS = [
  { code: 'CARD', name: '心内科', room: '门诊楼302', doctor: ['陈', '明'] },
  { code: 'ENDO', name: '内分泌科', room: '门诊楼415', doctor: ['林', '华'] },
  { code: 'ORTH', name: '骨科', room: '门诊楼208', doctor: ['周', '平'] },
] as const;

export interface DemoSlot {
  readonly id: string;
  readonly startWallMs: number;
  readonly clinic: (typeof CLINICS)[number];
}

export interface DemoAppointment extends DemoSlot {
  status: 'Booked' | 'Confirmed' | 'Cancelled';
  /** The slot that is free again after a cancellation. */
  readonly slotId?: string;
}

const SLOT_DAYS = 14;
const SLOT_TIMES = ['08', '10', '14'];

export class DemoSchedule {
  readonly #timestamps: Timestamps;
  readonly #appointments = new Map<string, DemoAppointment[]>();
  readonly #takenSlots = new Set<string>();

  constructor(timestamps: Timestamps) {
    this.#timestamps = timestamps;
  }

  /** Each patient starts with two appointments: one within five days, and one two weeks after that. */
  appointmentsOf({ id, index }: DemoPatient, nowWallMs: number): DemoAppointment[] {
    const appointments =
      this.#appointments.get(id) ??
      [0, 1].map((nth): DemoAppointment => ({
        id: `A${id.slice(1)}-${String(nth + 1)}`,
        startWallMs: this.#at(nowWallMs + (1 + (index % 5) + nth * 14) * DAY_MS, nth === 0 ? '0930' : '1500'),
        clinic: CLINICS[(index + nth) % CLINICS.length] ?? CLINICS[0],
        status: 'Booked',
      }));
    this.#appointments.set(id, appointments);
    return appointments;
  }

  addFirstTimePatient({ id }: DemoPatient): void {
    this.#appointments.set(id, []);
  }

  /** Returns the free slots from tomorrow on, earliest first. */
  freeSlots(nowWallMs: number): DemoSlot[] {
    const days = Array.from({ length: SLOT_DAYS }, (_, day) => nowWallMs + (day + 1) * DAY_MS);
    const slots = days.flatMap((dayMs) =>
      SLOT_TIMES.flatMap((hour) =>
        CLINICS.map((clinic, position) => {
          const startWallMs = this.#at(dayMs, `${hour}${String(position * 2)}0`);
          return {
            id: `${clinic.code}${this.#timestamps.format(startWallMs).slice(0, 12)}`,
            startWallMs,
            clinic,
          };
        }),
      ),
    );
    return slots.filter(({ id }) => !this.#takenSlots.has(id));
  }

  /** @returns Undefined if the slot is not free. */
  book(patient: DemoPatient, slotId: string, nowWallMs: number): DemoAppointment | undefined {
    const slot = this.freeSlots(nowWallMs).find(({ id }) => id === slotId);
    if (slot === undefined) return undefined;
    const appointments = this.appointmentsOf(patient, nowWallMs);
    const id = `A${patient.id.slice(1)}-${String(appointments.length + 1)}`;
    const appointment: DemoAppointment = { ...slot, id, slotId, status: 'Booked' };
    this.#takenSlots.add(slotId);
    appointments.push(appointment);
    return appointment;
  }

  /** @returns Undefined if the patient has no such appointment, or if it is already cancelled. */
  change(
    patient: DemoPatient,
    appointmentId: string,
    status: DemoAppointment['status'],
    nowWallMs: number,
  ): DemoAppointment | undefined {
    const appointment = this.appointmentsOf(patient, nowWallMs).find(({ id }) => id === appointmentId);
    if (appointment === undefined || appointment.status === 'Cancelled') return undefined;
    appointment.status = status;
    if (status === 'Cancelled') this.#takenSlots.delete(appointment.slotId ?? '');
    return appointment;
  }

  /** @param time `HHMM`, on the hospital's day that contains `wallMs`. */
  #at(wallMs: number, time: string): number {
    return this.#timestamps.find(this.#timestamps.format(wallMs).slice(0, 8) + time) ?? wallMs;
  }
}
