/** Reads appointments, prescriptions and common data types from HL7 segments (docs/integrator/hl7.md). Pure. */
import { findDate } from '#cluster/base/written-text.js';
import type { Appointment, Medication, Slot } from '#cluster/contracts/patient.js';
import { Hl7Error, type Message, type Segment } from '../../../base/hl7/message.js';
import type { Timestamps } from '../../../base/hl7/timestamp.js';
import type { Tally } from '../his-adapter.js';
import { present, shorten } from '../records.js';

export interface Dialect {
  readonly timestamps: Timestamps;
  readonly assigningAuthority: string | undefined;
  readonly patientIdType?: string | undefined;
  /** A reviewer's choice, which takes the place of PID-3. */
  readonly patientId?: string | undefined;
  /** The message comes from a file, so its encounter starts no follow-up. */
  readonly isHistory?: boolean;
  readonly tally?: Tally | undefined;
}

const ID_LENGTH_MAX = 200;
export const HAN = /\p{Script=Han}/u;

/** HL7 table 0278. `CONFIRMED` and `ARRIVED` are common local additions. */
const APPOINTMENT_STATUSES = new Map<string, Appointment['status']>([
  ['BOOKED', 'booked'],
  ['OVERBOOK', 'booked'],
  ['CONFIRMED', 'confirmed'],
  ['CANCELLED', 'cancelled'],
  ['CANCELED', 'cancelled'],
  ['DC', 'cancelled'],
  ['DELETED', 'cancelled'],
  ['NOSHOW', 'noShow'],
  ['ARRIVED', 'fulfilled'],
  ['STARTED', 'fulfilled'],
  ['COMPLETE', 'fulfilled'],
  ['PENDING', 'requested'],
  ['WAITLIST', 'requested'],
]);

/** Order control codes (ORC-1) and order statuses (ORC-5) of a prescription that is no longer taken. */
const STOPPED_ORDERS = ['CA', 'CR', 'OC', 'DC', 'DR', 'OD', 'HD', 'OH', 'CM'];

/** Returns an empty string only for `""`. A field that has nothing but separators or spaces is absent. */
export function findStated(
  segment: Segment | undefined,
  field: number,
  value = segment?.get(field),
): string | undefined {
  return value !== '' || segment?.field(field).isNull() === true ? value : undefined;
}

export function getId(location: string, ...candidates: readonly (string | undefined)[]): string {
  const id = candidates.find(Boolean);
  if (id === undefined) throw new Hl7Error(101, location, 'the identifier is missing');
  if (id.length > ID_LENGTH_MAX)
    throw new Hl7Error(102, location, `the identifier is longer than ${String(ID_LENGTH_MAX)} characters`);
  return id;
}

/** Returns the first of the fields that has a value. Each is a segment, a field and optionally a component. */
export function findTime(
  { timestamps }: Dialect,
  ...places: readonly (readonly [Segment | undefined, number, number?])[]
): Pick<Medication, 'wallMs' | 'date'> | undefined {
  for (const [segment, field, component] of places) {
    const text = segment?.get(field, component) ?? '';
    if (segment === undefined || text === '') continue;
    const wallMs = timestamps.find(text);
    if (wallMs !== undefined)
      return { wallMs, ...present({ date: /^\d{10}/.test(text) ? undefined : findDate(text) }) };
    throw new Hl7Error(102, `${segment.name}-${String(field)}`, 'expected a time as YYYYMMDDHHMM[SS][+ZZZZ]');
  }
  return undefined;
}

export function joinName(family: string, given: string): string {
  return shorten(HAN.test(family) ? family + given : `${given} ${family}`.trim());
}

/** A date alone does not count, because the patient would be told to come at midnight. */
function findTimeOfDay(...[dialect, ...places]: Parameters<typeof findTime>): number | undefined {
  for (const place of places) {
    const time = findTime(dialect, place);
    if (time !== undefined && time.date === undefined) return time.wallMs;
  }
  return undefined;
}

/** Reads a group that starts with SCH. */
export function readSchedule(group: Message, dialect: Dialect): Pick<Slot, 'id'> & Partial<Slot> {
  const [sch, tq1, ais, ail, aip] = [
    group.get('SCH'),
    ...['TQ1', 'AIS', 'AIL', 'AIP'].map((name) => group.find(name)),
  ];
  const startWallMs = findTimeOfDay(dialect, [tq1, 7], [sch, 11, 4], [ais, 4], [ail, 6], [aip, 6]);
  const endWallMs = findTimeOfDay(dialect, tq1?.has(7) === true ? [tq1, 8] : [sch, 11, 5]);
  const [code = '', room = '', ...rest] = (ail ?? group.find('PV1'))?.field(3).components() ?? [];
  const name = [rest[6], code].find(Boolean) ?? '';
  const doctor = findStated(aip, 3, joinName(aip?.get(3, 2) ?? '', aip?.get(3, 3) ?? ''));
  return {
    id: getId('SCH-2', sch.get(2), sch.get(1), sch.get(5)),
    ...(startWallMs === undefined ? {} : { startWallMs }),
    ...(endWallMs === undefined ? {} : { endWallMs }),
    ...(code === '' ? {} : { department: { code: shorten(code), name: shorten(name) } }),
    ...(doctor === undefined ? {} : { doctor }),
    ...(room === '' ? {} : { location: shorten(room) }),
  };
}

/** Like `readSchedule`, for a group that must have a start time. */
export function readSlot(group: Message, dialect: Dialect): Slot {
  const { startWallMs, ...slot } = readSchedule(group, dialect);
  if (startWallMs === undefined)
    throw new Hl7Error(101, 'TQ1-7', 'the date and time of day are missing here, in SCH-11.4 and in AIS-4');
  return { ...slot, startWallMs };
}

/** @returns `requested` for an appointment that the HIS has not granted yet. Undefined if SCH-25 is empty. */
export function findAppointmentStatus(sch: Segment): Appointment['status'] | undefined {
  const code = sch.get(25).toUpperCase();
  const status = APPOINTMENT_STATUSES.get(code);
  if (code !== '' && status === undefined)
    throw new Hl7Error(103, 'SCH-25', 'unknown status; use a value of HL7 table 0278, such as Booked');
  return status;
}

/** Reads a group that starts with ORC. One order may cover several drugs, so the ID includes RXE-2. */
export function readMedication(group: Message, dialect: Dialect, messageWallMs: number): Medication {
  const [orc, rxe] = [group.get('ORC'), group.get('RXE')];
  const code = getId('RXE-2', rxe.get(2), rxe.get(2, 2));
  const instructions = findStated(rxe, 7, shorten(rxe.get(7, 2) || rxe.get(7)));
  return {
    id: `${getId('ORC-3', orc.get(3), orc.get(2))}^${code}`,
    name: shorten(rxe.get(2, 2) || code),
    ...(instructions === undefined ? {} : { instructions }),
    status: [orc.get(1), orc.get(5)].some((state) => STOPPED_ORDERS.includes(state)) ? 'stopped' : 'active',
    wallMs: messageWallMs,
    ...findTime(dialect, [orc, 9]),
  };
}
