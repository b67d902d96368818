/** The appointment desk (docs/agent/appointments.md). The panel checks the contact and the caller's identity first. */
import { method, type Done } from '../base/contract.js';
import { boolean, integer, object, oneOf, optional, text } from '../base/params.js';
import type { Referenced } from './business.js';
import type { Appointment, HisDepartment, Slot, Whereabouts } from './patient.js';

/** `ivr` is self-service, by phone or chat. In the others, an agent has booked. */
export const BOOKING_CHANNELS = ['call', 'chat', 'sms', 'ivr'] as const;
export type BookingChannel = (typeof BOOKING_CHANNELS)[number];

/** What the configured interfaces support. A move needs both `canBook` and `canCancel`. */
export type DeskAbilities = Readonly<Record<'canBook' | 'canCancel' | 'canRegister', boolean>>;

/** A department, or one of its doctors. */
export interface Clinic {
  readonly department: HisDepartment;
  readonly doctor?: string;
}

export interface FoundSlots<Item = Slot> {
  /** Earliest first. */
  readonly slots: readonly Item[];
  /** True if the period may have more free slots after the last one. */
  readonly hasMore: boolean;
}

export interface TimetablePage {
  /** Earliest first. A closed session has an empty `ref`. */
  readonly slots: readonly Referenced<Slot>[];
  /** On all pages. A doctor counts once for each clinic. */
  readonly doctorCount: number;
  readonly pageSize: number;
  /** The names of the site's campuses, if it has several. */
  readonly campuses: readonly string[];
  /** The HIS was too slow to list the period beyond this time. */
  readonly stoppedWallMs?: number;
  /** The HIS has left out some of the slots that begin at one time. */
  readonly isPartial: boolean;
}

export interface SeenCampus {
  readonly whereabouts: Whereabouts;
  /** Names and codes. */
  readonly clinics: readonly string[];
}

/**
 * - `done`: the HIS has confirmed the change. After a move, the old appointment may still be waiting for its cancellation.
 * - `refused`: the HIS has declined, usually because the slot was taken.
 * - `unknown`: the request may have taken effect. It is listed as an `OpenChange` if it was sent, and is never sent again.
 * - `unavailable`: the HIS cannot be reached, or does not support the change.
 * - `blocked`: an earlier change of this patient is still open.
 * - `outdated`: it is too late for the slot, or the appointment is no longer open.
 * - `duplicate`: the patient already has an appointment in that department at that time, or in that session.
 * - `deceased`: the HIS has recorded the patient's death.
 *
 * Only `done` and `unknown` can have changed anything.
 */
export const CHANGE_OUTCOMES = [
  'done',
  'refused',
  'unknown',
  'unavailable',
  'blocked',
  'outdated',
  'duplicate',
  'deceased',
] as const;
export type ChangeOutcome = (typeof CHANGE_OUTCOMES)[number];

export type Assigned = Omit<Appointment, 'id' | 'status' | 'isOnlyInFile'>;

export interface ChangeResult<Outcome = ChangeOutcome> {
  readonly outcome: Outcome;
  /** What the HIS has booked, if it has a queue number or differs from the slot. The patient must be told this instead. */
  readonly assigned?: Assigned;
}

/** A change of a patient's appointments that the HIS has not confirmed. */
export interface OpenChange {
  readonly id: string;
  readonly kind: 'book' | 'move' | 'cancel';
  /** `refused` is the cancellation of a moved appointment, which the patient therefore still has. */
  readonly state: 'sending' | 'unknown' | 'refused';
  /** The start of the new slot, or of the appointment to cancel. */
  readonly startWallMs: number;
  /** True if the HIS has had time to carry it out, and has just answered that it has not. */
  readonly canDismiss: boolean;
}

/** A change of an appointment that was sent to the HIS during a call or conversation. */
export interface ContactChange {
  readonly id: string;
  readonly patientRef: string;
  readonly kind: 'book' | 'move' | 'confirm' | 'cancel';
  readonly state: 'done' | 'pending' | 'unknown' | 'failed';
  readonly visit: { readonly startWallMs: number; readonly department: string; readonly doctor: string };
}

export interface DeskSchedule {
  /** The upcoming appointments that are booked, confirmed or unconfirmed, earliest first. */
  readonly appointments: readonly (Referenced<Appointment> & { readonly isClinicCancelled?: boolean })[];
  readonly openChanges: readonly OpenChange[];
  readonly isStale: boolean;
}

/**
 * - `exists`: the ID number belongs to a patient whom this contact has not registered with these details.
 * - `unknown`: the HIS has not answered, or does not list the patient yet. Repeating the request only looks again.
 */
export type Registration =
  | { readonly outcome: 'done'; readonly patientRef: string }
  | { readonly outcome: 'exists' | 'refused' | 'unknown' | 'unavailable' };

const callId = text(64);
const patientRef = text(64);
/** A repeated request has no further effect. */
const requestKey = text(64);

const SEARCH = {
  departmentCode: optional(text(200)),
  doctor: optional(text(200)),
  /** A name. */
  campus: optional(text(200)),
  fromWallMs: integer(0),
  toWallMs: integer(0),
  /** Leaves out the sessions that begin earlier, which the previous page has shown. */
  firstStartWallMs: optional(integer(0)),
};

export const DESK_CONTRACT = {
  deskAbilities: method({}).returns<DeskAbilities>(),
  /** Lists the departments and doctors that this node has seen in free slots and in appointments. */
  clinics: method({}).returns<{ readonly clinics: readonly Clinic[] }>(),
  /** @throws HIS_NO_INTERFACE, HIS_UNAVAILABLE */
  findSlots: method(SEARCH).returns<FoundSlots<Referenced<Slot>>>(),
  /**
   * Lists the sessions of 30 doctors, in the order of their clinics. Without `doctor`, a session has only its first free slot.
   * @throws HIS_NO_INTERFACE, HIS_UNAVAILABLE
   */
  timetable: method({ ...SEARCH, page: optional(integer(1)) }).returns<TimetablePage>(),
  /** Groups the clinics that this node has seen by their campus. */
  seenCampuses: method({}).returns<{ readonly seen: readonly SeenCampus[] }>(),
  /**
   * Asks the HIS, and resolves the unknown outcomes that its answer shows.
   * @throws HIS_NOT_FOUND
   */
  deskSchedule: method({ patientRef }).returns<DeskSchedule>(),
  /** Oldest first. The outbox keeps a finished write for 30 days. */
  contactChanges: method({ callId }).returns<{ readonly changes: readonly ContactChange[] }>(),
  /** Books with `slotRef`, cancels with `appointmentRef`, and moves with both. Answers within 8 s. */
  changeAppointment: method({
    callId,
    requestKey,
    channel: oneOf(...BOOKING_CHANNELS),
    patientRef,
    slotRef: optional(text(4096)),
    appointmentRef: optional(text(64)),
    /** The agent has found out and told the campus. A slot that states none needs this. */
    isCampusChecked: optional(boolean),
    /** The account of the agent, which the HIS is told. */
    author: optional(object({ name: text(100), displayName: text(100) })),
  }).returns<ChangeResult>(),
  /**
   * Gives up an open change, so that another can be made.
   * @throws HIS_NOT_FOUND unless it has `canDismiss`.
   */
  dismissChange: method({ patientRef, id: text(64) }).returns<Done>(),
  /**
   * Registers a patient, unless one with this ID number is known.
   * @throws PANEL_BAD_REQUEST
   */
  registerPatient: method({
    callId,
    requestKey,
    name: text(100),
    idNumber: text(40),
    phone: text(40),
  }).returns<Registration>(),
};

export type DeskContract = typeof DESK_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends DeskContract {}
}
