/** Builds the FHIR R4 resources of the partner API. Phone numbers, addresses and ID numbers are never included. */
import type { OperatingError } from '#cluster/base/errors.js';
import type { PatientCard, Referenced } from '#cluster/contracts/business.js';
import type { Appointment, Medication, Report } from '#cluster/contracts/patient.js';
import type { Recording } from '../../recording/recordings/recording-index.js';

export interface Resource {
  readonly resourceType: string;
  readonly id?: string;
  readonly [element: string]: unknown;
}

export const SEARCHABLE = [
  'Appointment',
  'DiagnosticReport',
  'MedicationStatement',
  'DocumentReference',
] as const;
export const RECORDING_TYPE = 'application/pgp-encrypted';

const UNKNOWN = {
  extension: [{ url: 'http://hl7.org/fhir/StructureDefinition/data-absent-reason', valueCode: 'unknown' }],
};
const APPOINTMENT_STATUS = {
  requested: 'pending',
  booked: 'booked',
  confirmed: 'booked',
  cancelled: 'cancelled',
  noShow: 'noshow',
  fulfilled: 'fulfilled',
  // FHIR has no code for an unknown status. This one says neither booked nor cancelled.
  unconfirmed: 'pending',
} as const;

const instant = (wallMs: number): string => new Date(wallMs).toISOString();
/** A ref is base64url, and a FHIR ID may contain a dot but no underscore. */
const idOf = (ref: string): string => ref.replaceAll('_', '.');
const subjectOf = ({ ref }: PatientCard) => ({ reference: `Patient/${idOf(ref)}` });
const textOf = (text: string | undefined) => (text === undefined ? undefined : [{ text }]);

export function refOf(id: string): string {
  return id.replaceAll('.', '_');
}

export function buildPatient({ ref, patient }: PatientCard): Resource {
  return {
    resourceType: 'Patient',
    id: idOf(ref),
    identifier: [{ system: 'urn:wardline:patient-id', value: patient.id }],
    name: textOf(patient.name),
    gender: patient.sex,
    birthDate: patient.birthDate,
  };
}

export function buildAppointment(card: PatientCard, appointment: Referenced<Appointment>): Resource {
  const { ref, status, startWallMs, endWallMs, department, doctor, location } = appointment;
  const others = [doctor, location].flatMap((display) => (display === undefined ? [] : { display }));
  return {
    resourceType: 'Appointment',
    id: idOf(ref),
    status: APPOINTMENT_STATUS[status],
    specialty: textOf(department?.name),
    start: instant(startWallMs),
    // FHIR requires an end wherever there is a start.
    ...(endWallMs === undefined ? { _end: UNKNOWN } : { end: instant(endWallMs) }),
    participant: [subjectOf(card), ...others].map((actor) => ({ actor, status: 'accepted' })),
  };
}

const REPORT_STATUSES: Partial<Record<Report['status'], string>> = {
  pending: 'registered',
  withdrawn: 'entered-in-error',
};

/** Unconfirmed findings are not shared. */
export function buildReport(card: PatientCard, report: Referenced<Report>): Resource {
  const { ref, status, title, wallMs, date, text } = report;
  return {
    resourceType: 'DiagnosticReport',
    id: idOf(ref),
    status: REPORT_STATUSES[status] ?? status,
    code: { text: title },
    subject: subjectOf(card),
    effectiveDateTime: date ?? instant(wallMs),
    conclusion: status === 'final' || status === 'corrected' ? text : undefined,
  };
}

export function buildMedication(card: PatientCard, medication: Referenced<Medication>): Resource {
  return {
    resourceType: 'MedicationStatement',
    id: idOf(medication.ref),
    status: medication.status,
    medicationCodeableConcept: { text: medication.name },
    subject: subjectOf(card),
    dateAsserted: medication.date ?? instant(medication.wallMs),
    dosage: textOf(medication.instructions),
  };
}

export function buildRecording(base: string, card: PatientCard, recording: Recording): Resource {
  const { callId, startedWallMs, endedWallMs } = recording;
  const url = `${base}/Binary/${callId}?patient=${idOf(card.ref)}`;
  return {
    resourceType: 'DocumentReference',
    id: callId,
    status: 'current',
    type: { text: 'Call recording' },
    subject: subjectOf(card),
    content: [{ attachment: { contentType: RECORDING_TYPE, url, title: `${callId}.tar.gpg` } }],
    context: { period: { start: instant(startedWallMs), end: instant(endedWallMs) } },
  };
}

/** @param warnings Why the result may be incomplete. */
export function buildBundle(
  { base, self }: { readonly base: string; readonly self: string },
  resources: readonly Resource[],
  warnings: readonly string[],
): Resource {
  const matches = resources.map((resource) => ({
    fullUrl: `${base}/${resource.resourceType}/${resource.id ?? ''}`,
    resource,
    search: { mode: 'match' },
  }));
  const outcome = {
    fullUrl: `${base}/OperationOutcome/warnings`,
    resource: {
      resourceType: 'OperationOutcome',
      id: 'warnings',
      issue: warnings.map((diagnostics) => ({ severity: 'warning', code: 'incomplete', diagnostics })),
    },
    search: { mode: 'outcome' },
  };
  const entry = warnings.length === 0 ? matches : [...matches, outcome];
  return {
    resourceType: 'Bundle',
    type: 'searchset',
    total: resources.length,
    link: [{ relation: 'self', url: self }],
    entry: entry.length === 0 ? undefined : entry,
  };
}

/** @param issueType A code of the FHIR value set IssueType. */
export function buildOutcome({ code, message, action }: OperatingError, issueType: string): Resource {
  const details = { coding: [{ system: 'urn:wardline:error', code }], text: message };
  return {
    resourceType: 'OperationOutcome',
    issue: [{ severity: 'error', code: issueType, details, diagnostics: action }],
  };
}

export function buildCapabilities(base: string, nowWallMs: number): Resource {
  const [read, search] = [{ code: 'read' }, { code: 'search-type' }];
  const identifier = { name: 'identifier', type: 'token' };
  const patient = { name: 'patient', type: 'reference' };
  const resource = [
    { type: 'Patient', interaction: [read, search], searchParam: [identifier] },
    ...SEARCHABLE.map((type) => ({ type, interaction: [search], searchParam: [patient] })),
  ];
  return {
    resourceType: 'CapabilityStatement',
    status: 'active',
    date: instant(nowWallMs),
    kind: 'instance',
    implementation: { description: 'Wardline partner API', url: base },
    fhirVersion: '4.0.1',
    format: ['json'],
    rest: [{ mode: 'server', resource }],
  };
}
