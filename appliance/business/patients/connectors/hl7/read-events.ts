/** Turns an inbound HL7 message into events for the patient index. Pure. */
import { VERSION_PATTERN } from '../../../base/hl7/acknowledgement.js';
import type { Envelope } from '../../../base/hl7/charset.js';
import { Hl7Error, type Message, type Segment } from '../../../base/hl7/message.js';
import { unconfirmed } from '../../patient-index/stored-status.js';
import type { HisEvent } from '../his-adapter.js';
import { isSameAuthority } from '../../patient-index/decide-identity.js';
import { isOpen, present, shorten } from '../records.js';
import { findEncounter } from './read-encounter.js';
import { readName, readPatient, readPatientId } from './read-patient.js';
import { readMedication, type Dialect } from './read-records.js';
import { readConfidentiality, readReport } from './read-report.js';
import {
  findAppointmentStatus,
  hasUnknownStatus,
  readAppointmentId,
  readSchedule,
  readSlot,
} from './read-schedule.js';

type Reader = (message: Message, dialect: Dialect, wallMs: number) => HisEvent[];

/** Keeps one message from holding up the store. */
const EVENTS_MAX = 200;

const eventOf = (message: Message): string => message.header.get(9, 2) || (message.find('EVN')?.get(1) ?? '');

function getGroups(message: Message, name: string): Message[] {
  message.get(name);
  return message.groups(name);
}

/** Splits a message into the segments of each patient. */
function getPatientGroups(message: Message): Message[] {
  const groups = getGroups(message, 'PID');
  const first = message.segments.find(({ name }) => ['PID', 'OBR', 'ORC', 'MRG'].includes(name));
  if (first !== undefined && first.name !== 'PID')
    throw new Hl7Error(100, first.name, 'the segment must follow the PID of its patient');
  return groups;
}

function getOnly(message: Message, name: string): Segment {
  if (message.all(name).length > 1)
    throw new Hl7Error(204, name, 'the segment repeats; send a message for each');
  return message.get(name);
}

/** PV1-36: "expired" in HL7 table 0112, and code 5 of the Chinese CV06.00.226. The HL7 code 05 is a transfer. */
const DIED = /^(20|4[012]|5|exp(ired)?|死亡)$/i;

const readUpdate =
  (corrects: 'all' | 'one'): Reader =>
  (message, dialect, messageWallMs) =>
    getGroups(message, 'PID').flatMap((group): HisEvent[] => {
      const patient = {
        ...readPatient(group.get('PID'), dialect),
        ...(DIED.test(group.find('PV1')?.get(36) ?? '') ? { isDeceased: true } : {}),
      };
      const evn = message.find('EVN');
      const recorded = [evn?.get(6), evn?.get(2)].find(Boolean) ?? '';
      const encounter = findEncounter(group, { event: eventOf(message), recorded, messageWallMs }, dialect);
      const update = { kind: 'patient', corrects, patient } as const;
      return encounter === undefined
        ? [update]
        : [update, { kind: 'encounter', patientId: patient.id, encounter }];
    });

const readMerge: Reader = (message, dialect) =>
  getPatientGroups(message).flatMap((group): HisEvent[] => {
    if (dialect.patientId !== undefined)
      throw new Hl7Error(204, 'MRG', 'a merge cannot be assigned to a patient');
    const [patient, mrg] = [readPatient(group.get('PID'), dialect), getOnly(group, 'MRG')];
    const merged = { ...readPatientId(mrg, 1, dialect), ...present({ name: readName(mrg, 7) }) };
    if (
      patient.authority !== undefined &&
      merged.authority !== undefined &&
      !isSameAuthority(patient.authority, merged.authority)
    )
      throw new Hl7Error(204, 'MRG-1', 'the assigning authority is not that of PID-3');
    const update = { kind: 'patient', patient, corrects: 'one' } as const;
    // The IDs are equal if the message changes an identifier that Wardline does not use.
    if (merged.id === patient.id) return [update];
    return [
      update,
      // This has the duplicate checked against the index too.
      {
        kind: 'patient',
        patient: { ...present({ authority: patient.authority }), ...merged },
        isSecondary: true,
      },
      { kind: 'merge', patientId: patient.id, mergedId: merged.id },
    ];
  });

/** Returns the patient of a message that is about something else, followed by the events that `read` returns. */
function withPatient(pid: Segment, dialect: Dialect, read: (patientId: string) => HisEvent[]): HisEvent[] {
  const patient = readPatient(pid, dialect);
  return [{ kind: 'patient', patient, isSecondary: true }, ...read(patient.id)];
}

function readNotice(message: Message) {
  return {
    sender: [3, 4].map((field) => message.header.get(field)).join('|'),
    isNew: eventOf(message) === 'S12',
    ...present({ placerId: shorten(getOnly(message, 'SCH').get(1)) }),
  };
}

/** @param implied The status if SCH-25 is empty. Without it, the appointment keeps its status. */
const readBooking =
  (implied?: 'booked'): Reader =>
  (message, dialect) =>
    withPatient(getOnly(message, 'PID'), dialect, (patientId) => {
      const status = findAppointmentStatus(getOnly(message, 'SCH')) ?? implied;
      if (status === 'requested') {
        if (eventOf(message) === 'S12') return [];
        // The time that was granted before no longer holds. Without such a time, no card shows this entry.
        const { id } = readSchedule(message, dialect);
        return [
          {
            kind: 'appointment',
            patientId,
            notice: readNotice(message),
            appointment: { id, status },
          },
        ];
      }
      const isClosed = status !== undefined && !isOpen({ status });
      // S18 to S22 add, change or remove a resource, and need not repeat the time.
      const needsTime = !isClosed && /^S1[234]$/.test(eventOf(message));
      const slot = needsTime ? readSlot(message, dialect) : readSchedule(message, dialect);
      return [
        {
          kind: 'appointment',
          patientId,
          notice: readNotice(message),
          appointment: { ...slot, ...present({ status }) },
        },
      ];
    });

function readEnd(status: 'cancelled' | 'noShow'): Reader {
  return (message, dialect) =>
    withPatient(getOnly(message, 'PID'), dialect, (patientId) => [
      {
        kind: 'appointment',
        patientId,
        notice: readNotice(message),
        appointment: { ...readSchedule(message, dialect), status },
      },
    ]);
}

const readResults: Reader = (message, dialect, wallMs) =>
  getPatientGroups(message).flatMap((group) =>
    withPatient(group.get('PID'), dialect, (patientId) => {
      const confidentiality = readConfidentiality(group);
      return getGroups(group, 'OBR')
        .flatMap((order) => readReport(order, dialect, wallMs, confidentiality) ?? [])
        .map((report) => ({ kind: 'report', patientId, report }));
    }),
  );

const readPrescriptions: Reader = (message, dialect, wallMs) =>
  withPatient(getOnly(message, 'PID'), dialect, (patientId) =>
    getGroups(message, 'ORC').map((order) => ({
      kind: 'medication',
      patientId,
      medication: readMedication(order, dialect, wallMs),
    })),
  );

const READERS: readonly (readonly [type: string, events: RegExp, read: Reader])[] = [
  ['ADT', /^A(08|31)$/, readUpdate('all')],
  ['ADT', /^A(0[1-9]|1[0-7]|2[1235-8]|3[1238])$/, readUpdate('one')],
  ['ADT', /^A(18|34|40|47)$/, readMerge],
  ['SIU', /^S1[23]$/, readBooking('booked')],
  ['SIU', /^S(1[489]|2[012])$/, readBooking()],
  ['SIU', /^S1[567]$/, readEnd('cancelled')],
  ['SIU', /^S26$/, readEnd('noShow')],
  ['ORU', /^R01$/, readResults],
  ['RDE', /^O(01|11)$/, readPrescriptions],
];

/** Returns the message type if it is well-formed, because it is stored in clear. */
export function describeType(message: Message | undefined): string {
  return /^[A-Z0-9]{3}(\^[A-Z0-9]{3})?$/.exec(message?.type ?? '')?.[0] ?? 'unknown';
}

function getReader(message: Message): Reader {
  const { header } = message;
  if (header.get(9) === '') throw new Hl7Error(101, 'MSH-9', 'the message type is missing');
  if (message.controlId === '') throw new Hl7Error(101, 'MSH-10', 'the message control ID is missing');
  if (!VERSION_PATTERN.test(header.get(12)))
    throw new Hl7Error(203, 'MSH-12', 'expected an HL7 version 2, such as 2.5');
  const readers = READERS.filter(([type]) => type === header.get(9));
  if (readers.length === 0)
    throw new Hl7Error(
      200,
      'MSH-9',
      `${describeType(message)} is not accepted; send only ADT, SIU, ORU and RDE`,
    );
  const event = eventOf(message);
  const [, , read] = readers.find(([, events]) => events.test(event)) ?? [];
  if (read === undefined)
    throw new Hl7Error(201, 'MSH-9', `the event of ${describeType(message)} is not accepted`);
  return read;
}

/**
 * Returns the latest instant at which the message can have been created, so that an imprecise time does not make it
 * look older than a change that preceded it. A time in the future would block later updates, and counts as now.
 */
function readEventTime(message: Message, { timestamps }: Dialect, nowWallMs: number): number {
  const text = message.header.get(7);
  const wallMs = /^\d{12}/.test(text) ? timestamps.find(text) : undefined;
  return Math.min(nowWallMs, (wallMs ?? nowWallMs) + (/^\d{14}/.test(text) ? 999 : 59_999));
}

/** @throws Hl7Error if the message is unsupported, or lacks something that the index needs. */
export function readEvents(
  message: Message,
  dialect: Dialect,
  nowWallMs: number,
): { readonly events: readonly HisEvent[]; readonly eventWallMs: number } {
  const eventWallMs = readEventTime(message, dialect, nowWallMs);
  const events = getReader(message)(message, dialect, eventWallMs);
  if (events.length > EVENTS_MAX)
    throw new Hl7Error(
      100,
      '',
      `at most ${String(EVENTS_MAX)} patients and orders are accepted in one message`,
    );
  return { events, eventWallMs };
}

export function messageIdOf({ head }: Envelope): string {
  return [3, 4, 10].map((field) => head?.header.get(field)).join('|');
}

/** An SIU message that is refused may have cancelled or moved the appointment that it names. */
export function readDoubt(
  message: Message,
  dialect: Dialect,
  nowWallMs: number,
): ReturnType<typeof readEvents> | undefined {
  if (!message.type.startsWith('SIU')) return undefined;
  try {
    const sch = getOnly(message, 'SCH');
    const patientId = readPatient(getOnly(message, 'PID'), dialect).id;
    const appointment = {
      id: readAppointmentId(sch),
      ...unconfirmed(hasUnknownStatus(sch) ? 'unknownStatus' : 'unreadable'),
    };
    return {
      events: [{ kind: 'appointment', patientId, appointment, notice: readNotice(message) }],
      eventWallMs: readEventTime(message, dialect, nowWallMs),
    };
  } catch (error) {
    if (error instanceof Hl7Error) return undefined;
    throw error;
  }
}
