/** Builds the FHIR R4 resources that Wardline creates. */
import type { CallNote, ConsentRecord, NewPatient, QuestionnaireRecord } from '#cluster/contracts/patient.js';
import { present } from '../records.js';
import type { Reference, Resource } from './resources.js';

/** The identifier that makes a conditional create idempotent. */
export const WRITE_ID_SYSTEM = 'urn:wardline:write-id';
const CALL_ID_SYSTEM = 'urn:wardline:call-id';
const CONSENT_ID_SYSTEM = 'urn:wardline:consent-id';
const PLAN_ID_SYSTEM = 'urn:wardline:plan-id';
const CONSENT_DOCUMENT = { coding: [{ system: 'http://loinc.org', code: '59284-0' }] };

interface Write {
  readonly writeId: string;
  /** The logical ID of the Patient. */
  readonly patientId: string;
}

const instant = (wallMs: number): string => new Date(wallMs).toISOString();
const subjectOf = ({ patientId }: Write): Reference => ({ reference: `Patient/${patientId}` });
const identifierOf = ({ writeId }: Write) => ({ system: WRITE_ID_SYSTEM, value: writeId });

/** A reference to a contained resource means nothing outside its container, so only the rest of it is copied. */
function actorsOf({ actor = [] }: Pick<Resource<'Schedule'>, 'actor'>): readonly Reference[] {
  return actor.flatMap((one) => {
    const { reference = '', ...rest } = one;
    if (!reference.startsWith('#')) return one;
    return (rest.display ?? rest.identifier) === undefined ? [] : rest;
  });
}

export function buildAppointment(
  write: Write,
  slot: Resource<'Slot'>,
  schedule: Resource<'Schedule'> | undefined,
) {
  const { serviceType, specialty } =
    (slot.specialty ?? slot.serviceType) === undefined ? (schedule ?? slot) : slot;
  return {
    resourceType: 'Appointment',
    identifier: [identifierOf(write)],
    status: 'booked',
    ...present({ serviceType, specialty }),
    start: slot.start,
    end: slot.end,
    slot: [{ reference: `Slot/${slot.id}` }],
    participant: [subjectOf(write), ...actorsOf(schedule ?? {})].map((actor) => ({
      actor,
      status: 'accepted',
    })),
  } as const;
}

export function buildPatient({ name, idNumber, birthDate, sex, phone }: NewPatient, idNumberSystem: string) {
  return {
    resourceType: 'Patient',
    identifier: [{ system: idNumberSystem, value: idNumber }],
    active: true,
    name: [{ use: 'official', text: name }],
    telecom: [{ system: 'phone', value: phone }],
    gender: sex,
    birthDate,
  } as const;
}

export function buildDocumentReference(write: Write, note: CallNote) {
  const text = {
    contentType: 'text/plain;charset=utf-8',
    data: Buffer.from(note.text).toString('base64'),
    creation: instant(note.writtenWallMs),
  };
  const recording = { contentType: 'text/html', url: note.recordingUrl, title: 'Call recording' };
  const attachments = note.recordingUrl === undefined ? [text] : [text, recording];
  return {
    resourceType: 'DocumentReference',
    identifier: [identifierOf(write)],
    status: 'current',
    docStatus: 'final',
    type: { coding: [{ system: 'http://loinc.org', code: '34748-4', display: 'Telephone encounter Note' }] },
    subject: subjectOf(write),
    date: instant(note.writtenWallMs),
    author: [{ display: note.author }],
    content: attachments.map((attachment) => ({ attachment })),
    context: {
      period: { start: instant(note.callWallMs) },
      related: [{ identifier: { system: CALL_ID_SYSTEM, value: note.callId } }],
    },
  } as const;
}

export function buildCommunication(write: Write, note: CallNote, documentId: string) {
  const telephone = { system: 'http://terminology.hl7.org/CodeSystem/v3-ParticipationMode', code: 'PHONE' };
  return {
    resourceType: 'Communication',
    identifier: [identifierOf(write)],
    status: 'completed',
    medium: [{ coding: [telephone] }],
    subject: subjectOf(write),
    sent: instant(note.callWallMs),
    payload: [{ contentReference: { reference: `DocumentReference/${documentId}` } }],
  } as const;
}

export function buildConsentDocument(write: Write, record: ConsentRecord, pdf: string) {
  const { id, title, callId, author, signedWallMs } = record;
  const call = callId === null ? [] : [{ system: CALL_ID_SYSTEM, value: callId }];
  return {
    resourceType: 'DocumentReference',
    identifier: [identifierOf(write)],
    status: 'current',
    docStatus: 'final',
    type: CONSENT_DOCUMENT,
    subject: subjectOf(write),
    date: instant(signedWallMs),
    author: [{ display: author }],
    description: title,
    content: [{ attachment: { contentType: 'application/pdf', data: pdf, title } }],
    context: {
      related: [{ system: CONSENT_ID_SYSTEM, value: id }, ...call].map((identifier) => ({ identifier })),
    },
  } as const;
}

/** A form of the demo CA never becomes active. */
export function buildConsent(write: Write, record: ConsentRecord, documentId: string) {
  const { id, consentKind, title, signedWallMs, isWithdrawn, isDemo } = record;
  const code = consentKind === 'dataSharing' ? 'patient-privacy' : 'treatment';
  const inForce = isDemo ? 'draft' : 'active';
  return {
    resourceType: 'Consent',
    identifier: [{ system: CONSENT_ID_SYSTEM, value: id }],
    status: isWithdrawn ? 'inactive' : inForce,
    scope: { coding: [{ system: 'http://terminology.hl7.org/CodeSystem/consentscope', code }] },
    category: [CONSENT_DOCUMENT],
    patient: subjectOf(write),
    dateTime: instant(signedWallMs),
    sourceReference: { reference: `DocumentReference/${documentId}` },
    policyRule: { text: title },
  } as const;
}

/** It contains its questions, so the server needs no copy of the plan. */
export function buildQuestionnaireResponse(write: Write, record: QuestionnaireRecord) {
  const { planId, version, title, day, answeredWallMs, isComplete, score, items } = record;
  const total = { linkId: 'score', text: '总分 Score' };
  const questionnaire = {
    resourceType: 'Questionnaire',
    id: 'plan',
    identifier: [{ system: PLAN_ID_SYSTEM, value: planId }],
    version: String(version),
    title: `${title} D${String(day)}`,
    status: 'active',
    item: [
      ...items.map(({ id, question }) => ({ linkId: id, text: question, type: 'text' })),
      { ...total, type: 'integer' },
    ],
  };
  return {
    resourceType: 'QuestionnaireResponse',
    contained: [questionnaire],
    identifier: identifierOf(write),
    questionnaire: '#plan',
    status: isComplete ? 'completed' : 'stopped',
    subject: subjectOf(write),
    authored: instant(answeredWallMs),
    item: [
      ...items.map(({ id, question, answer }) => ({
        linkId: id,
        text: question,
        answer: [{ valueString: answer }],
      })),
      { ...total, answer: [{ valueInteger: score }] },
    ],
  } as const;
}
