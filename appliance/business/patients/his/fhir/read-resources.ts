/** Converts FHIR R4 resources to Wardline's records. A function returns undefined for a resource that does not count. */
import { findResidentId } from '#cluster/base/written-text.js';
import type { Appointment, Medication, Report, Slot } from '#cluster/contracts/patient.js';
import type { InterfaceOfKind } from '#firmware-config/schema/interfaces.js';
import { HisError, IdentityError, type StatedPatient, type Tally } from '../his-adapter.js';
import { present, readDeath, readDemographics, REGION_CODE } from '../records.js';
import { findId, type Concept, type Reference, type Resource } from './resources.js';

type IdentifierSystems = Pick<InterfaceOfKind<'fhir'>, 'patientIdSystem' | 'idNumberSystem'>;

/** An appointment that is proposed, pending or on a waiting list is not announced. */
const APPOINTMENT_STATUSES = new Map<string, Appointment['status']>([
  ['booked', 'booked'],
  ['arrived', 'fulfilled'],
  ['checked-in', 'fulfilled'],
  ['fulfilled', 'fulfilled'],
  ['cancelled', 'cancelled'],
  ['noshow', 'noShow'],
]);

/** Any other status is pending. */
const REPORT_STATUSES = new Map<string, Report['status']>([
  ['partial', 'preliminary'],
  ['preliminary', 'preliminary'],
  ['final', 'final'],
  ['amended', 'corrected'],
  ['corrected', 'corrected'],
  ['appended', 'corrected'],
  ['cancelled', 'cancelled'],
  ['entered-in-error', 'withdrawn'],
]);

function nameOf(concept: Concept | undefined): string | undefined {
  const codings = concept?.coding ?? [];
  return concept?.text ?? codings.find(({ display }) => display !== undefined)?.display ?? codings[0]?.code;
}

/** A time without an offset is invalid in FHIR. Reading it in any zone could announce the wrong hour. */
export function parseTime(element: string, value: string | undefined): number {
  const isValid = /^\d{4}(-\d\d(-\d\d(T[\d:.]+(Z|[+-]\d\d:\d\d))?)?)?$/.test(value ?? '');
  const wallMs = isValid ? Date.parse(value ?? '') : NaN;
  if (Number.isNaN(wallMs))
    throw new HisError('unknown', `${element} in the response is not a time with an offset`);
  return wallMs;
}

/** A date alone is refused, because the caller would be told to come at midnight. */
function parseTimeOfDay(element: string, value: string | undefined): number {
  return parseTime(element, value?.includes('T') === true ? value : undefined);
}

function readTime(element: string, value = ''): Pick<Report, 'wallMs' | 'date'> {
  return { wallMs: parseTime(element, value), ...(value.includes('T') ? {} : { date: value }) };
}

function personNameOf({ name: names = [] }: Resource<'Patient'>): string | undefined {
  const {
    text,
    family = '',
    given = [],
  } = names.find(({ use }) => use === 'official') ?? names.find(({ use }) => use !== 'old') ?? {};
  const isChinese = /\p{Script=Han}/u.test([family, ...given].join(''));
  return text ?? (isChinese ? [family, ...given].join('') : [...given, family].join(' ').trim());
}

/** Returns the current values of one identifier system, or only the official ones if there are any. */
function identifiersOf({ identifier = [] }: Resource<'Patient'>, wanted: string): readonly string[] {
  const current = identifier.filter(({ system, use }) => system === wanted && use !== 'old');
  const official = current.filter(({ use }) => use === 'official');
  return [...new Set((official.length > 0 ? official : current).flatMap(({ value }) => value ?? []))];
}

function getPatientId(resource: Resource<'Patient'>, { patientIdSystem }: IdentifierSystems): string {
  const [id = '', ...others] =
    patientIdSystem === undefined ? [resource.id] : identifiersOf(resource, patientIdSystem);
  if (others.length > 0)
    throw new IdentityError('ambiguous', 'Patient.identifier has several values of the patient ID system');
  if (id !== '') return id;
  throw new HisError(
    'unknown',
    'a Patient in the response has no identifier of the configured patient ID system',
  );
}

/** Empty if the patient has only a former number. */
function findIdNumber(
  resource: Resource<'Patient'>,
  { idNumberSystem }: IdentifierSystems,
): string | undefined {
  const numbers = new Set(identifiersOf(resource, idNumberSystem).map((one) => findResidentId(one) ?? one));
  const isStated = resource.identifier?.some(
    ({ system, value }) => system === idNumberSystem && value !== undefined,
  );
  // Several different numbers together are unusable.
  return isStated === true ? [...numbers].join() : undefined;
}

/** A former number has lost its kind, so a list that has one replaces the numbers of both kinds. */
function readPhones({ telecom = [] }: Resource<'Patient'>): Pick<StatedPatient, 'phones' | 'phonesByKind'> {
  const entries = telecom.filter(({ system = '' }) => ['phone', 'sms'].includes(system));
  const numbersOf = (isWanted: (use: string) => boolean): readonly string[] =>
    entries.flatMap(({ use = '', value }) => (isWanted(use) ? (value ?? []) : []));
  const home = numbersOf((use) => use !== 'work' && use !== 'old');
  const work = numbersOf((use) => use === 'work');
  const hasFormer = numbersOf((use) => use === 'old').length > 0;
  if (!hasFormer && work.length === 0) return home.length === 0 ? {} : { phones: home };
  return {
    phones: [...home, ...work],
    phonesByKind: hasFormer || home.length > 0 ? { home, work } : { work },
  };
}

/** @throws HisError unless the resource has exactly one patient ID. */
export function readPatient(
  resource: Resource<'Patient'>,
  systems: IdentifierSystems,
  tally?: Tally,
): StatedPatient | undefined {
  const { active, link = [], identifier = [], gender: sex, birthDate } = resource;
  const death = readDeath(resource.deceasedBoolean?.toString(), resource.deceasedDateTime, tally);
  // Many servers close the record of a patient who has died.
  if ((active === false && death.isDeceased !== true) || link.some(({ type }) => type === 'replaced-by'))
    return undefined;
  for (const { system } of identifier)
    if (system !== undefined && system !== systems.idNumberSystem) tally?.('authority', system);
  const { name } = present({ name: personNameOf(resource) });
  return {
    id: getPatientId(resource, systems),
    ...readDemographics({ name, birthDate, sex, idNumber: findIdNumber(resource, systems) }, tally),
    ...death,
    ...readPhones(resource),
    ...present({
      regionCode: resource.address?.find(
        ({ use = 'home', district = '' }) => use === 'home' && REGION_CODE.test(district),
      )?.district,
    }),
  };
}

function readVisit(resource: Resource<'Slot' | 'Appointment'>, actors: readonly Reference[]): Slot {
  const { resourceType, id, start, end, specialty, serviceType } = resource;
  const service = specialty?.[0] ?? serviceType?.[0];
  const name = nameOf(service);
  const displayOf = (...types: readonly string[]): string | undefined =>
    actors.find((actor) =>
      types.some((type) => actor.type === type || findId(type, actor.reference) !== undefined),
    )?.display;
  return {
    id,
    startWallMs: parseTimeOfDay(`${resourceType}.start`, start),
    ...present({
      endWallMs: end === undefined ? undefined : parseTimeOfDay(`${resourceType}.end`, end),
      department: name === undefined ? undefined : { code: service?.coding?.[0]?.code ?? name, name },
      doctor: displayOf('Practitioner', 'PractitionerRole'),
      location: displayOf('Location'),
    }),
  };
}

export function readSlot(resource: Resource<'Slot'>, schedule?: Resource<'Schedule'>): Slot | undefined {
  return resource.status === 'free' ? readVisit(resource, schedule?.actor ?? []) : undefined;
}

/** A booked appointment is confirmed once the patient's participation is accepted. */
export function readAppointment(
  resource: Resource<'Appointment'>,
  patientId: string,
): Appointment | undefined {
  const status = APPOINTMENT_STATUSES.get(resource.status);
  if (status === undefined || (status === 'cancelled' && resource.start === undefined)) return undefined;
  const isAccepted = resource.participant.some(
    (one) => one.status === 'accepted' && findId('Patient', one.actor?.reference) === patientId,
  );
  const actors = resource.participant.flatMap(({ actor }) => actor ?? []);
  return { ...readVisit(resource, actors), status: status === 'booked' && isAccepted ? 'confirmed' : status };
}

export function readReport(resource: Resource<'DiagnosticReport'>): Report {
  const { id, status, code, issued, effectiveDateTime, effectivePeriod, meta, conclusion } = resource;
  const time = issued ?? effectiveDateTime ?? effectivePeriod?.start ?? meta?.lastUpdated;
  return {
    id,
    title: nameOf(code) ?? '',
    status: REPORT_STATUSES.get(status) ?? 'pending',
    ...readTime('DiagnosticReport.issued', time),
    ...present({ text: conclusion }),
  };
}

export function readMedication(
  resource: Resource<'MedicationRequest'>,
  medication?: Resource<'Medication'>,
): Medication | undefined {
  const { id, status, authoredOn, meta, medicationCodeableConcept, medicationReference } = resource;
  if (status === 'draft') return undefined;
  const dosages = resource.dosageInstruction?.flatMap((one) => one.patientInstruction ?? one.text ?? []);
  return {
    id,
    name: nameOf(medicationCodeableConcept ?? medication?.code) ?? medicationReference?.display ?? '',
    status: status === 'active' && resource.doNotPerform !== true ? 'active' : 'stopped',
    ...readTime('MedicationRequest.authoredOn', authoredOn ?? meta?.lastUpdated),
    ...present({ instructions: dosages?.join('; ') }),
  };
}
