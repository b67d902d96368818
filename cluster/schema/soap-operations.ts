/** The operations of a SOAP interface: what each template may insert, and what is read from each response. */

export const SOAP_OPERATION_NAMES = [
  'test',
  'findPatients',
  'listAppointments',
  'listSlots',
  'book',
  'confirm',
  'cancel',
  'register',
  'listReports',
  'listMedication',
  'sendCallNote',
] as const;

export type SoapOperationName = (typeof SOAP_OPERATION_NAMES)[number];

export interface SoapOperationKind {
  /** The operation's own placeholders. Every template may also use `COMMON_PLACEHOLDERS`. */
  readonly placeholders: readonly string[];
  readonly requiredFields?: readonly string[];
  readonly optionalFields?: readonly string[];
  /** A record whose code is mapped to `ignored` is left out. */
  readonly statuses?: readonly string[];
  /** The response is a list of records. */
  readonly isQuery?: true;
}

export const COMMON_PLACEHOLDERS = ['messageId', 'now', 'action', 'password'] as const;

const PATIENT = ['patientId', 'patientName', 'idNumber'];
const VISIT = ['start', 'end', 'departmentCode', 'departmentName', 'doctor'];
/** If they are mapped, a record of another patient is refused. */
const SUBJECT_FIELDS = ['patientId', 'patientName'];
const VISIT_FIELDS = ['end', 'departmentCode', 'departmentName', 'doctor', 'location'];

export const SOAP_OPERATIONS: Readonly<Record<SoapOperationName, SoapOperationKind>> = {
  test: { placeholders: [] },
  findPatients: {
    placeholders: ['phone'],
    requiredFields: ['id', 'phones'],
    optionalFields: ['name', 'birthDate', 'sex', 'idNumber', 'deceased', 'deathDate'],
    isQuery: true,
  },
  listAppointments: {
    placeholders: PATIENT,
    requiredFields: ['id', 'start', 'status'],
    optionalFields: [...VISIT_FIELDS, ...SUBJECT_FIELDS],
    statuses: ['booked', 'confirmed', 'cancelled', 'noShow', 'fulfilled', 'ignored'],
    isQuery: true,
  },
  listSlots: {
    placeholders: ['departmentCode', 'from', 'to'],
    requiredFields: ['id', 'start'],
    optionalFields: VISIT_FIELDS,
    isQuery: true,
  },
  book: { placeholders: [...PATIENT, 'slotId', ...VISIT], requiredFields: ['id'] },
  confirm: { placeholders: [...PATIENT, 'appointmentId', ...VISIT] },
  cancel: { placeholders: [...PATIENT, 'appointmentId', ...VISIT] },
  register: { placeholders: ['patientName', 'idNumber', 'birthDate', 'sex', 'phone'] },
  listReports: {
    placeholders: PATIENT,
    requiredFields: ['id', 'name', 'time', 'status'],
    optionalFields: ['text', ...SUBJECT_FIELDS],
    statuses: ['pending', 'preliminary', 'final', 'corrected', 'withdrawn', 'cancelled', 'ignored'],
    isQuery: true,
  },
  listMedication: {
    placeholders: PATIENT,
    requiredFields: ['id', 'name', 'time', 'status'],
    optionalFields: ['text', ...SUBJECT_FIELDS],
    statuses: ['active', 'stopped', 'ignored'],
    isQuery: true,
  },
  sendCallNote: { placeholders: [...PATIENT, 'callId', 'callTime', 'author', 'text', 'recordingUrl'] },
};
