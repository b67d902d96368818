/** Reads patients, appointments, reports and prescriptions from HL7 segments (docs/integrator/hl7.md). Pure. */
import type {
  Appointment,
  Medication,
  Patient,
  Report,
  Slot,
} from '../../../../cluster/contracts/patient.js';
import { Hl7Error, type Field, type Message, type Segment } from '../../../../cluster/hl7/message.js';
import type { Timestamps } from '../../../../cluster/hl7/timestamp.js';
import { readDeath, REGION_CODE } from '../records.js';

export interface Dialect {
  readonly timestamps: Timestamps;
  readonly assigningAuthority: string | undefined;
}

const ID_LENGTH_MAX = 200;
const LABEL_LENGTH_MAX = 200;
const PHONES_MAX = 10;
const REPORT_LENGTH_MAX = 32_000;
const ID_NUMBER = /^(\d{17}[\dX]|\d{15})$/i;
/** Identifier types (HL7 table 0203) of a hospital's patient ID, and of documents that the state issues. */
const PATIENT_ID_TYPES = ['MR', 'PI', 'PT'];
const NATIONAL_ID_TYPES = ['NI', 'NNCHN', 'CZ', 'SS', 'PPN', 'DL'];
const HAN = /\p{Script=Han}/u;
const SEXES = new Map<string, Patient['sex']>([
  ['F', 'female'],
  ['M', 'male'],
  ['O', 'other'],
  // The codes of GB/T 2261.1.
  ['1', 'male'],
  ['2', 'female'],
]);

/** HL7 table 0278. `CONFIRMED` and `ARRIVED` are common local additions. */
const APPOINTMENT_STATUSES = new Map<string, Appointment['status'] | 'requested'>([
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

/** HL7 table 0123. */
const REPORT_STATUSES = new Map<string, Report['status']>([
  ['O', 'pending'],
  ['I', 'pending'],
  ['S', 'pending'],
  ['A', 'preliminary'],
  ['P', 'preliminary'],
  ['R', 'preliminary'],
  ['F', 'final'],
  ['C', 'final'],
  ['X', 'cancelled'],
]);

/** Order control codes (ORC-1) and order statuses (ORC-5) of a prescription that is no longer taken. */
const STOPPED_ORDERS = ['CA', 'CR', 'OC', 'DC', 'DR', 'OD', 'HD', 'OH', 'CM'];

function shorten(text: string, lengthMax = LABEL_LENGTH_MAX): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
}

function getId(location: string, ...candidates: readonly (string | undefined)[]): string {
  const id = candidates.find(Boolean);
  if (id === undefined) throw new Hl7Error(101, location, 'the identifier is missing');
  if (id.length > ID_LENGTH_MAX)
    throw new Hl7Error(102, location, `the identifier is longer than ${String(ID_LENGTH_MAX)} characters`);
  return id;
}

/** Returns the first of the fields that has a value. Each is a segment, a field and optionally a component. */
function findTime(
  { timestamps }: Dialect,
  ...places: readonly (readonly [Segment | undefined, number, number?])[]
): number | undefined {
  for (const [segment, field, component] of places) {
    const text = segment?.get(field, component) ?? '';
    if (segment === undefined || text === '') continue;
    const wallMs = timestamps.find(text);
    if (wallMs !== undefined) return wallMs;
    throw new Hl7Error(102, `${segment.name}-${String(field)}`, 'expected a time as YYYYMMDDHHMM[SS][+ZZZZ]');
  }
  return undefined;
}

/** Selects the hospital's patient ID from PID-3 or MRG-1. */
export function readPatientId(segment: Segment, field: number, { assigningAuthority }: Dialect): string {
  const location = `${segment.name}-${String(field)}`;
  const ids = segment
    .repetitions(field)
    .filter((id) => id.get() !== '' && !NATIONAL_ID_TYPES.includes(id.get(5)));
  const own = ids.filter(
    (id) => assigningAuthority === undefined || [id.get(4, 1), id.get(4, 2)].includes(assigningAuthority),
  );
  if (ids.length > 0 && own.length === 0)
    throw new Hl7Error(
      101,
      location,
      `no identifier has the assigning authority ${String(assigningAuthority)}`,
    );
  return getId(location, (own.find((id) => PATIENT_ID_TYPES.includes(id.get(5))) ?? own[0])?.get());
}

function joinName(family: string, given: string): string {
  return shorten(HAN.test(family) ? family + given : `${given} ${family}`.trim());
}

/** Prefers the name in Chinese characters to its pinyin, and the legal name to an alias. */
function readName(pid: Segment): string {
  const names = pid.repetitions(5);
  const name =
    names.find((one) => HAN.test(one.get())) ?? names.find((one) => one.get(7) === 'L') ?? names[0];
  return name === undefined ? '' : joinName(name.get(1), `${name.get(2)} ${name.get(3)}`.trim());
}

function readBirthDate(pid: Segment, { timestamps }: Dialect): string {
  const text = pid.get(7);
  // A year or a month is valid, but cannot prove a caller's identity.
  if (/^(\d{4}|\d{6})?$/.test(text)) return '';
  if (timestamps.find(text) === undefined) throw new Hl7Error(102, 'PID-7', 'expected a date as YYYYMMDD');
  return `${text.slice(0, 4)}-${text.slice(4, 6)}-${text.slice(6, 8)}`;
}

function readPhone(field: Field): string {
  if (['Internet', 'X.400', 'FX'].includes(field.get(3))) return '';
  const [country, local] = [field.get(5), field.get(7)];
  const composed =
    local === '' ? '' : `${country === '' ? '' : `+${country.replace('+', '')}`}${field.get(6)}${local}`;
  return shorten([field.get(1), field.get(12), composed].find(Boolean) ?? '');
}

/** Prefers the home address. Component 9 is the county, and 8 another geographic code. */
function readRegionCode(pid: Segment): string {
  const addresses = pid.repetitions(11);
  const address = addresses.find((one) => one.get(7) === 'H') ?? addresses[0];
  return [address?.get(9), address?.get(8), pid.get(12)].find((code) => REGION_CODE.test(code ?? '')) ?? '';
}

export function readPatient(pid: Segment, dialect: Dialect): Patient {
  const nationalIds = pid.repetitions(3).filter((id) => NATIONAL_ID_TYPES.includes(id.get(5)));
  const idNumber = [...nationalIds.map((id) => id.get()), pid.get(19)].find((id) => ID_NUMBER.test(id));
  const phones = [13, 14].flatMap((field) => pid.repetitions(field).map(readPhone)).filter(Boolean);
  const sex = SEXES.get(pid.get(8));
  return {
    id: readPatientId(pid, 3, dialect),
    ...(pid.has(5) ? { name: readName(pid) } : {}),
    ...(pid.has(7) ? { birthDate: readBirthDate(pid, dialect) } : {}),
    ...(sex === undefined ? {} : { sex }),
    ...(idNumber === undefined && !pid.has(19) ? {} : { idNumber: idNumber?.toUpperCase() ?? '' }),
    ...(pid.has(11) || pid.has(12) ? { regionCode: readRegionCode(pid) } : {}),
    ...(pid.has(13) || pid.has(14) ? { phones: [...new Set(phones)].slice(0, PHONES_MAX) } : {}),
    ...readDeath(pid.get(30), pid.get(29)),
  };
}

/** Reads a group that starts with SCH. */
export function readSchedule(group: Message, dialect: Dialect): Pick<Slot, 'id'> & Partial<Slot> {
  const [sch, tq1, ais, ail, aip] = [
    group.get('SCH'),
    ...['TQ1', 'AIS', 'AIL', 'AIP'].map((name) => group.find(name)),
  ];
  const startWallMs = findTime(dialect, [tq1, 7], [sch, 11, 4], [ais, 4], [ail, 6], [aip, 6]);
  const endWallMs = findTime(dialect, tq1?.has(7) === true ? [tq1, 8] : [sch, 11, 5]);
  const [code = '', room = '', ...rest] = (ail ?? group.find('PV1'))?.field(3).components() ?? [];
  const name = [rest[6], code].find(Boolean) ?? '';
  const doctor = joinName(aip?.get(3, 2) ?? '', aip?.get(3, 3) ?? '');
  return {
    id: getId('SCH-2', sch.get(2), sch.get(1), sch.get(5)),
    ...(startWallMs === undefined ? {} : { startWallMs }),
    ...(endWallMs === undefined ? {} : { endWallMs }),
    ...(code === '' ? {} : { department: { code: shorten(code), name: shorten(name) } }),
    ...(doctor === '' ? {} : { doctor }),
    ...(room === '' ? {} : { location: shorten(room) }),
  };
}

/** Like `readSchedule`, for a group that must have a start time. */
export function readSlot(group: Message, dialect: Dialect): Slot {
  const { startWallMs, ...slot } = readSchedule(group, dialect);
  if (startWallMs === undefined)
    throw new Hl7Error(101, 'TQ1-7', 'the start time is missing here, in SCH-11.4 and in AIS-4');
  return { ...slot, startWallMs };
}

/** @returns `requested` for an appointment that the HIS has not granted yet. Undefined if SCH-25 is empty. */
export function findAppointmentStatus(sch: Segment): Appointment['status'] | 'requested' | undefined {
  const code = sch.get(25).toUpperCase();
  const status = APPOINTMENT_STATUSES.get(code);
  if (code !== '' && status === undefined)
    throw new Hl7Error(103, 'SCH-25', 'unknown status; use a value of HL7 table 0278, such as Booked');
  return status;
}

function readValue(type: string, value: Field): string {
  if (type === 'ED' || type === 'RP') return '[attachment]';
  if (type === 'SN') return value.components().join('');
  return ['CE', 'CWE', 'CNE'].includes(type) ? value.get(2) || value.get(1) : value.text();
}

function readFinding(segment: Segment): string {
  if (segment.name === 'NTE') return segment.field(3).text();
  if (segment.name !== 'OBX') return '';
  const type = segment.get(2);
  const value = segment
    .repetitions(5)
    .map((one) => readValue(type, one))
    .join(type === 'TX' || type === 'FT' ? '\n' : ', ');
  if (value === '') return '';
  const label = segment.get(3, 2) || segment.get(3);
  const range = segment.get(7) === '' ? '' : `(${segment.get(7)})`;
  return [label === '' ? '' : `${label}:`, value, segment.get(6), range, segment.get(8)]
    .filter(Boolean)
    .join(' ');
}

function readReportStatus(group: Message): Report['status'] {
  const code = group.get('OBR').get(25);
  const status = REPORT_STATUSES.get(code);
  if (status !== undefined) return status;
  if (code !== '') throw new Hl7Error(103, 'OBR-25', 'unknown status; use O, I, S, A, P, R, F, C or X');
  const results = group.all('OBX').map((obx) => obx.get(11));
  if (results.length === 0) return 'pending';
  return results.every((result) => REPORT_STATUSES.get(result) === 'final') ? 'final' : 'preliminary';
}

/** Reads a group that starts with OBR. One order may cover several examinations, so the ID includes OBR-4. */
export function readReport(group: Message, dialect: Dialect, messageWallMs: number): Report {
  const obr = group.get('OBR');
  const code = getId('OBR-4', obr.get(4), obr.get(4, 2));
  return {
    id: `${getId('OBR-3', obr.get(3), obr.get(2))}^${code}`,
    title: shorten(obr.get(4, 2) || code),
    status: readReportStatus(group),
    wallMs: findTime(dialect, [obr, 22], [obr, 7]) ?? messageWallMs,
    text: shorten(group.segments.map(readFinding).filter(Boolean).join('\n'), REPORT_LENGTH_MAX),
  };
}

/** Reads a group that starts with ORC. One order may cover several drugs, so the ID includes RXE-2. */
export function readMedication(group: Message, dialect: Dialect, messageWallMs: number): Medication {
  const [orc, rxe] = [group.get('ORC'), group.get('RXE')];
  const code = getId('RXE-2', rxe.get(2), rxe.get(2, 2));
  return {
    id: `${getId('ORC-3', orc.get(3), orc.get(2))}^${code}`,
    name: shorten(rxe.get(2, 2) || code),
    instructions: shorten(rxe.get(7, 2) || rxe.get(7)),
    status: [orc.get(1), orc.get(5)].some((state) => STOPPED_ORDERS.includes(state)) ? 'stopped' : 'active',
    wallMs: findTime(dialect, [orc, 9]) ?? messageWallMs,
  };
}
