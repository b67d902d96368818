/** Builds the records of the catalogue from mapped fields, whatever has carried them. Pure. */
import { dayOf } from '#cluster/base/calendar.js';
import { plainText } from '#cluster/base/written-text.js';
import type {
  Appointment,
  Encounter,
  Mark,
  Medication,
  Report,
  ReportMarks,
  Slot,
} from '#cluster/contracts/patient.js';
import { OPERATIONS, STATUSES } from '#cluster/schema/his-catalogue.js';
import { unconfirmed } from '../../patient-index/stored-status.js';
import { HisError, type HisEvent, type PolledRow, type StatedPatient } from '../his-adapter.js';
import { countUnusable } from '../read-each.js';
import { isOpen, present, readDeath, readDemographics, REPORT_LENGTH_MAX, shorten } from '../records.js';
import { findKind, readMark } from '../report-marks.js';
import type { MappedRecord } from './mapped-record.js';
import { findWrittenTime } from '#cluster/base/written-time.js';

type Times = Pick<Slot, 'startWallMs' | 'endWallMs' | 'isPeriod'>;

/** The words, and the codes of HL7 v2 and v3. Numeric codes differ between vendors, and need a translation. */
const INPATIENT = /^(住院|inpatient|I|IMP)$/i;
const OUTPATIENT = /^(门诊|急诊|体检|outpatient|O|E|AMB|EMER)$/i;
/** A serialiser writes midnight on 17 May in Shanghai as 16:00 UTC on 16 May. */
const UTC_INSTANT = /^\/Date|T.{5,20}(Z|\+00:?00)$/;

const readPhones = (record: MappedRecord, field: 'phones' | 'patientPhones'): readonly string[] =>
  record.list(field).map((phone) => phone.replace(/^tel:/, ''));

function readDate(record: MappedRecord, field: 'birthDate' | 'deathDate'): string | undefined {
  const text = record.findStated(field);
  if (text === undefined || !UTC_INSTANT.test(text)) return text;
  return findWrittenTime(text, record.context.timeZone)?.day ?? text;
}

export function readPatient(record: MappedRecord): StatedPatient {
  const { tally } = record.context;
  const written = {
    name: record.findStated('name'),
    birthDate: readDate(record, 'birthDate'),
    sex: record.unlessUnusable(() => record.findStated('sex')),
    idNumber: record.findStated('idNumber'),
  };
  return {
    id: record.getPatientId('id'),
    ...(record.findStated('phones') !== undefined && { phones: readPhones(record, 'phones') }),
    ...readDemographics(written, tally),
    ...readDeath(record.find('deceased'), readDate(record, 'deathDate'), tally),
    ...record.readPlain(),
  };
}

/** @param slotDay The day that has been booked. An answer that only repeats it assigns no time. */
function findTimes(record: MappedRecord, slotDay?: string): Times | undefined {
  const date = record.findTime('start', slotDay);
  const period = record.findTime('period', date?.day ?? slotDay);
  if (date !== undefined && period !== undefined && date.day !== period.day)
    record.fail('period', 'is on another date');
  // A time within a half-day session is the patient's own, and more precise than the session.
  const isWithin =
    date?.hasTime === true && date.wallMs > (period?.wallMs ?? 0) && date.wallMs < (period?.endWallMs ?? 0);
  const start = isWithin ? date : (period ?? date);
  if (start === undefined || (!start.hasTime && start.day === slotDay)) return undefined;
  // The caller would be told to come at midnight.
  if (!start.hasTime) record.fail('start', 'has no time of day');
  const endWallMs = record.findTime('end', start.day)?.wallMs ?? start.endWallMs;
  if (endWallMs !== undefined && endWallMs < start.wallMs) record.fail('end', 'is before the start');
  // An end on another day is an expiry or a placeholder, and could not be told as a time of this day.
  const isPeriod = endWallMs !== undefined && dayOf(endWallMs - 1, record.context.timeZone) === start.day;
  return { startWallMs: start.wallMs, ...present({ endWallMs }), ...(isPeriod && { isPeriod }) };
}

const getTimes = (record: MappedRecord): Times => findTimes(record) ?? record.fail('start', 'is empty');

function readVisit(record: MappedRecord): Omit<Slot, keyof Times> {
  const name = record.find('departmentName');
  const code = record.find('departmentCode') ?? name;
  return {
    id: record.get('id'),
    ...(code !== undefined && { department: { code, name: name ?? code } }),
    ...record.readPlain(),
  };
}

export function readSlot(record: MappedRecord): Slot {
  const slot = { ...readVisit(record), ...getTimes(record) };
  const stopped = readMark('flag', record.list('stopped'));
  if (stopped === 'unknown') record.fail('stopped', 'is neither yes nor no');
  if (stopped === 'yes') return { ...slot, closed: 'stopped' };
  const places = record.find('placesLeft');
  if (places === undefined) return slot;
  // -1 means "no limit" in some systems and "overbooked" in others.
  if (!/^\d{1,6}(\.0+)?$/.test(places)) record.fail('placesLeft', 'is not a count');
  return Number(places) === 0 ? { ...slot, closed: 'full' } : { ...slot, placesLeft: Number(places) };
}

export function readBooking(record: MappedRecord, slot: Slot): Appointment {
  const { placesLeft, startWallMs, endWallMs, isPeriod, ...offered } = slot;
  const assigned = findTimes(record, dayOf(startWallMs, record.context.timeZone));
  const visit = readVisit(record);
  const { doctorId, doctorGrade, ...withoutDoctor } = offered;
  return {
    ...((visit.doctor ?? slot.doctor) === slot.doctor ? offered : withoutDoctor),
    ...visit,
    ...(assigned ?? { startWallMs, ...present({ endWallMs, isPeriod }) }),
    status: 'booked',
  };
}

/** This reader and the following ones return undefined for a record whose status is mapped to `ignored`. */
export function readAppointment(record: MappedRecord): Appointment | undefined {
  const status = record.unlessUnusable(() => record.findStatus(STATUSES.appointment) ?? 'ignored');
  if (status === 'ignored') return undefined;
  return {
    ...readVisit(record),
    ...getTimes(record),
    ...(status ? { status } : unconfirmed('unknownStatus')),
  };
}

function readIssue(record: MappedRecord): Pick<Report, 'id' | 'wallMs' | 'date'> {
  const { wallMs, hasTime, day } = record.findTime('time') ?? record.fail('time', 'is empty');
  return { id: record.get('id'), wallMs, ...(!hasTime && { date: day }) };
}

const readText = (record: MappedRecord): string => shorten(record.find('text') ?? '', REPORT_LENGTH_MAX);

/** An unusable mark withholds the report from the patient, and leaves it on the agent's card. */
function findMarks(record: MappedRecord): ReportMarks | undefined {
  const { fields } = record.operation;
  if ((fields['kind'] ?? fields['critical'] ?? fields['sensitive']) === undefined) return undefined;
  const read = (field: 'critical' | 'sensitive'): Mark =>
    record.unlessUnusable(() => {
      const mark = readMark('flag', record.list(field));
      return mark === 'unknown' ? record.fail(field, 'is neither 是 nor 否; translate its codes') : mark;
    }) ?? 'unknown';
  return {
    ...present({ kind: record.unlessUnusable(() => findKind(record.list('kind'))) }),
    critical: fields['critical'] === undefined ? 'unknown' : read('critical'),
    sensitive: read('sensitive'),
    // Only the first of several texts is read.
    content: record.list('text').length > 1 ? 'partial' : 'whole',
  };
}

export function readReport(record: MappedRecord): Report | undefined {
  const status = record.findStatus(STATUSES.report);
  if (status === undefined) return undefined;
  const report = { ...readIssue(record), ...record.readPlain(), title: record.get('name'), status };
  return { ...report, ...present({ text: readText(record), marks: findMarks(record) }) };
}

export function readMedication(record: MappedRecord): Medication | undefined {
  const status = record.findStatus(STATUSES.medication);
  if (status === undefined) return undefined;
  const medication = { ...readIssue(record), ...record.readPlain(), name: record.get('name'), status };
  return { ...medication, ...present({ instructions: readText(record) }) };
}

function readEncounter(record: MappedRecord): Encounter | undefined {
  const status = record.findStatus(STATUSES.encounter);
  if (status === undefined) return undefined;
  const kind = record.get('class');
  if (!INPATIENT.test(kind) && !OUTPATIENT.test(kind)) record.fail('class', 'has an unmapped code');
  const end = status === 'ended' ? (record.findTime('end') ?? record.fail('end', 'is empty')) : undefined;
  const departments = [...record.list('departmentCode'), ...record.list('departmentName')];
  const diagnoses = record.list('diagnoses').flatMap((text) => plainText(text).match(/[^\s,;|、]+/g) ?? []);
  return {
    ...readVisit(record),
    status,
    isInpatient: INPATIENT.test(kind),
    ...present({ startWallMs: record.findTime('start')?.wallMs, endWallMs: end?.wallMs }),
    ...(departments.length > 0 && { departments }),
    ...(diagnoses.length > 0 && { diagnoses }),
    // Only a poller knows whether a listed discharge is news.
    ...(OPERATIONS[record.operation.name].mode === 'event' && { isLive: true as const }),
  };
}

/** A relative may have booked, so the number stays on the booking. An empty list clears an earlier one. */
function readBooked(record: MappedRecord): Omit<Appointment, keyof Times | 'status'> {
  const hasPhones = 'patientPhones' in record.operation.fields;
  return { ...readVisit(record), ...(hasPhones && { phones: readPhones(record, 'patientPhones') }) };
}

function readItemEvent(record: MappedRecord, patientId: string): HisEvent | undefined {
  const { record: kind } = OPERATIONS[record.operation.name];
  if (kind === 'encounter') {
    const encounter = readEncounter(record);
    return encounter && { kind, patientId, encounter };
  }
  if (kind === 'report') {
    const report = readReport(record);
    return report && { kind, patientId, report };
  }
  if (kind === 'medication') {
    const medication = readMedication(record);
    return medication && { kind, patientId, medication };
  }
  const status = record.findStatus(STATUSES.appointment);
  if (status === undefined) return undefined;
  // A cancellation counts even if it has no usable time.
  const times = isOpen({ status }) ? getTimes(record) : record.unlessUnusable(() => findTimes(record));
  return { kind: 'appointment', patientId, appointment: { ...readBooked(record), ...times, status } };
}

/** Reads a record that names its own patient. The patient's event comes first, so that the index checks the identity. */
export function readEvents(record: MappedRecord): readonly HisEvent[] {
  if (OPERATIONS[record.operation.name].record === 'patient')
    return [{ kind: 'patient', patient: readPatient(record), corrects: 'one' }];
  const id = record.getPatientId('patientId');
  const event = readItemEvent(record, id);
  if (event === undefined) return [];
  const phones = event.kind === 'appointment' ? [] : readPhones(record, 'patientPhones');
  const indicator = record.find('deceased');
  const { isDeceased } = readDeath(indicator);
  // The family of a patient who has died must not get a follow-up.
  if (indicator !== undefined && isDeceased === undefined) record.fail('deceased', 'has an unmapped code');
  const patient = {
    id,
    ...present({ name: record.find('patientName') }),
    ...(phones.length > 0 && { phones }),
    ...(isDeceased === true && { isDeceased }),
  };
  return [{ kind: 'patient', patient, isSecondary: true }, event];
}

function attempt<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof HisError) return undefined;
    throw error;
  }
}

/** Reads what is usable of a record that `readEvents` has refused. Only an appointment that names its patient has events. */
export function readDoubt(unusable: MappedRecord): ReturnType<PolledRow['readDoubt']> {
  const record = unusable.uncounted;
  const id = attempt(() => record.get('id'));
  const patientId = attempt(() => record.getPatientId('patientId'));
  const kind = OPERATIONS[record.operation.name].record;
  if (patientId === undefined && (kind === 'appointment' || kind === 'encounter')) {
    const values = Object.keys(record.operation.fields).map((field) => [
      field,
      record.findWritten(field)?.join(', '),
    ]);
    return { id, events: [], withoutPatient: JSON.stringify(Object.fromEntries(values)) };
  }
  if (kind !== 'appointment' || id === undefined || patientId === undefined) return { id, events: [] };
  const visit = attempt(() => ({ ...readBooked(record), ...getTimes(record) }));
  const hasStatus = attempt(() => record.findStatus(STATUSES.appointment)) !== undefined;
  const appointment = { id, ...visit, ...unconfirmed(hasStatus ? 'unreadable' : 'unknownStatus') };
  const patient = { id: patientId, ...present({ name: attempt(() => record.find('patientName')) }) };
  return {
    id,
    events: [
      { kind: 'patient', patient, isSecondary: true },
      { kind: 'appointment', patientId, appointment },
    ],
  };
}

/** Reads the events of each record. An unusable record is counted, and the others proceed. */
export function readRows(records: readonly MappedRecord[]): {
  readonly rows: readonly (readonly HisEvent[])[];
  readonly errors: readonly Error[];
  readonly unusable: readonly MappedRecord[];
} {
  const errors: Error[] = [];
  const unusable: MappedRecord[] = [];
  const rows = records.map((record) => {
    try {
      return readEvents(record);
    } catch (error) {
      errors.push(countUnusable(error, record.context.tally));
      unusable.push(record);
      return [];
    }
  });
  return { rows: rows.filter(({ length }) => length > 0), errors, unusable };
}
