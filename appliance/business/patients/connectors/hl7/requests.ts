/** Builds the outbound HL7 v2.5 messages, without their MSH segment (docs/integrator/hl7.md). Pure. */
import type {
  Appointment,
  CallNote,
  ConsentRecord,
  NewPatient,
  Patient,
  QuestionnaireRecord,
  Slot,
} from '#cluster/contracts/patient.js';
import { segment } from '../../../base/hl7/message.js';
import type { SlotQuery, WriteExchange } from '../his-adapter.js';
import type { Dialect } from './read-records.js';

export interface Request {
  /** The components of MSH-9. */
  readonly type: readonly [string, string, string];
  /** MSH-9.1 of the response that settles the request. Undefined if any application acknowledgement does. */
  readonly responseType: string | undefined;
  readonly controlId: string;
  readonly segments: readonly string[];
}

/** The contact person and the author of a self-service request. */
const IVR = ['IVR', 'Wardline'];
const PATIENTS_MAX = 10;
const SCHEDULES_MAX = 100;
/** A page must hold all slots that begin at one time, because the next one is asked for by its time. */
const TIMETABLE_MAX = 1000;

function patientSegment(
  { id, name, birthDate }: Patient,
  { assigningAuthority = '', patientIdType = 'MR' }: Dialect,
): string {
  // PID-5 is required. Name type U stands for "unspecified".
  const unnamed = ['', '', '', '', '', '', 'U'];
  return segment('PID', {
    1: '1',
    3: [id, '', '', assigningAuthority.split('&'), patientIdType],
    5: name === undefined || name === '' ? unnamed : name,
    7: birthDate?.replaceAll('-', ''),
  });
}

function resourceSegments(departmentCode: string | undefined): string[] {
  const location = departmentCode === undefined ? [] : [segment('AIL', { 1: '1', 3: departmentCode })];
  return [segment('RGS', { 1: '1' }), ...location];
}

/** IHE ITI-21, Patient Demographics Query. */
export function buildPatientQuery(controlId: string, value: string, field = '@PID.13.1'): Request {
  return {
    type: ['QBP', 'Q22', 'QBP_Q21'],
    responseType: 'RSP',
    controlId,
    segments: [
      segment('QPD', { 1: 'IHE PDQ Query', 2: controlId, 3: [field, value] }),
      segment('RCP', { 1: 'I', 2: [String(PATIENTS_MAX), 'RD'] }),
    ],
  };
}

/** Asks for the appointments of `patient`, or for free slots if there is none. */
export function buildScheduleQuery(
  controlId: string,
  query: SlotQuery & { readonly patient?: Patient; readonly nowWallMs: number },
  dialect: Dialect,
): Request {
  const { patient, departmentCode, fromWallMs, toWallMs, nowWallMs } = query;
  const { timestamps } = dialect;
  return {
    type: ['SQM', 'S25', 'SQM_S25'],
    responseType: 'SQR',
    controlId,
    segments: [
      segment('QRD', {
        1: timestamps.format(nowWallMs),
        2: 'R',
        3: 'I',
        4: controlId.slice(0, 10),
        7: [String(query.isTimetable ? TIMETABLE_MAX : SCHEDULES_MAX), 'RD'],
        8: patient?.id ?? 'ALL',
        9: patient === undefined ? 'SSA' : 'SBK',
        10: departmentCode ?? 'ALL',
      }),
      segment('ARQ', {
        1: controlId,
        11: [timestamps.format(fromWallMs), timestamps.format(toWallMs)],
        15: IVR,
        19: IVR,
      }),
      ...(patient === undefined ? [] : [patientSegment(patient, dialect)]),
      ...resourceSegments(departmentCode),
    ],
  };
}

export type Change =
  | { readonly kind: 'book'; readonly patient: Patient; readonly slot: Slot }
  | { readonly kind: 'confirm' | 'cancel'; readonly patient: Patient; readonly slot: Appointment };

/** HL7 has no event for a patient's confirmation, so it is a modification whose reason says so. */
const CHANGE_EVENTS = { book: 'S01', confirm: 'S03', cancel: 'S04' };

export function buildChange(
  { writeId, author }: Pick<WriteExchange, 'writeId' | 'author'>,
  { kind, patient, slot }: Change,
  dialect: Dialect,
): Request {
  // ARQ-15 and ARQ-19 name the person who has requested and entered the change (HL7 v2.5.1 section 10.6.1).
  const person = author === undefined ? IVR : [author.name, author.displayName];
  const start = dialect.timestamps.format(slot.startWallMs);
  return {
    type: ['SRM', CHANGE_EVENTS[kind], 'SRM_S01'],
    responseType: 'SRR',
    controlId: writeId,
    segments: [
      segment('ARQ', {
        ...(kind === 'book' ? { 1: writeId, 5: slot.id } : { 1: slot.id, 2: slot.id }),
        6: [kind.toUpperCase(), 'Requested by the patient', 'L'],
        11: [start, start],
        15: person,
        19: person,
      }),
      patientSegment(patient, dialect),
      ...resourceSegments(slot.department?.code),
    ],
  };
}

/** PID-3 has only the resident ID, because the HIS assigns the patient ID. */
export function buildRegistration(
  writeId: string,
  { name, idNumber, birthDate, sex, phone }: NewPatient,
  timestamp: string,
): Request {
  return {
    type: ['ADT', 'A28', 'ADT_A05'],
    responseType: undefined,
    controlId: writeId,
    segments: [
      segment('EVN', { 1: 'A28', 2: timestamp }),
      segment('PID', {
        1: '1',
        3: [idNumber, '', '', 'CHN', 'NI'],
        5: name,
        7: birthDate.replaceAll('-', ''),
        8: sex === 'male' ? 'M' : 'F',
        13: phone,
      }),
      segment('PV1', { 1: '1', 2: 'N' }),
    ],
  };
}

export function buildCallNote(writeId: string, patient: Patient, note: CallNote, dialect: Dialect): Request {
  const written = dialect.timestamps.format(note.writtenWallMs);
  const observations = [
    { 2: 'FT', 3: ['34748-4', 'Telephone encounter Note', 'LN'], 5: note.text },
    { 2: 'ST', 3: ['CALL', 'Call ID', 'L'], 5: note.callId },
    ...(note.recordingUrl === undefined
      ? []
      : [{ 2: 'RP', 3: ['RECORDING', 'Call recording', 'L'], 5: [note.recordingUrl, 'WARDLINE', 'AU'] }]),
  ];
  return {
    type: ['MDM', 'T02', 'MDM_T02'],
    responseType: undefined,
    controlId: writeId,
    segments: [
      segment('EVN', { 1: 'T02', 2: written }),
      patientSegment(patient, dialect),
      segment('PV1', { 1: '1', 2: 'N' }),
      segment('TXA', {
        1: '1',
        2: 'PR',
        3: 'FT',
        4: dialect.timestamps.format(note.callWallMs),
        5: note.author,
        6: written,
        9: note.author,
        12: [writeId, 'WARDLINE'],
        17: 'DO',
        18: 'R',
        19: 'AV',
      }),
      ...observations.map((fields, index) => segment('OBX', { ...fields, 1: String(index + 1), 11: 'F' })),
    ],
  };
}

/** TXA-12 identifies the form. A withdrawal is a document of its own, whose parent in TXA-13 is the form. */
export function buildConsent(
  writeId: string,
  patient: Patient,
  record: ConsentRecord & { readonly pdf: string },
  dialect: Dialect,
): Request {
  const { id, kind, title, callId, author, signedWallMs, isWithdrawn, pdf } = record;
  const signed = dialect.timestamps.format(signedWallMs);
  const observations = [
    { 2: 'ED', 3: ['59284-0', title, 'LN'], 5: ['WARDLINE', 'AP', 'PDF', 'Base64', pdf] },
    { 2: 'ST', 3: ['CONSENT', 'Consent status', 'L'], 5: isWithdrawn ? 'withdrawn' : 'given' },
    ...(callId === null ? [] : [{ 2: 'ST', 3: ['CALL', 'Call ID', 'L'], 5: callId }]),
  ];
  return {
    type: ['MDM', 'T02', 'MDM_T02'],
    responseType: undefined,
    controlId: writeId,
    segments: [
      segment('EVN', { 1: 'T02', 2: signed }),
      patientSegment(patient, dialect),
      segment('PV1', { 1: '1', 2: 'N' }),
      segment('TXA', {
        1: '1',
        2: 'CONSENT',
        3: 'AP',
        4: signed,
        5: author,
        9: author,
        ...(kind === 'consent'
          ? { 12: [id, 'WARDLINE'] }
          : { 12: [`${id}-W`, 'WARDLINE'], 13: [id, 'WARDLINE'] }),
        17: record.isDemo ? 'DO' : 'LA',
        18: 'R',
        19: 'AV',
      }),
      ...observations.map((fields, index) => segment('OBX', { ...fields, 1: String(index + 1), 11: 'F' })),
    ],
  };
}

/** OBX-8, from HL7 table 0078. */
const ABNORMAL_FLAGS = { normal: '', worrying: 'A', emergency: 'AA' };

export function buildQuestionnaire(
  writeId: string,
  patient: Patient,
  record: QuestionnaireRecord,
  dialect: Dialect,
): Request {
  const { planId, version, title, day, answeredWallMs, isComplete, score, items } = record;
  const observations = [
    ...items.map(({ id, question, answer, level }) => ({
      2: 'TX',
      3: [id, question, 'L'],
      5: answer,
      8: ABNORMAL_FLAGS[level],
    })),
    { 2: 'NM', 3: ['SCORE', 'Score', 'L'], 5: String(score) },
    { 2: 'NM', 3: ['DAY', 'Day of the plan', 'L'], 5: String(day) },
    { 2: 'NM', 3: ['VERSION', 'Version of the plan', 'L'], 5: String(version) },
    { 2: 'ST', 3: ['STATUS', 'Questionnaire status', 'L'], 5: isComplete ? 'completed' : 'stopped' },
  ];
  return {
    type: ['ORU', 'R01', 'ORU_R01'],
    responseType: undefined,
    controlId: writeId,
    segments: [
      patientSegment(patient, dialect),
      segment('OBR', {
        1: '1',
        3: [writeId, 'WARDLINE'],
        4: [planId, title, 'L'],
        7: dialect.timestamps.format(answeredWallMs),
        25: 'F',
      }),
      ...observations.map((fields, index) => segment('OBX', { ...fields, 1: String(index + 1), 11: 'F' })),
    ],
  };
}
