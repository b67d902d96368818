/** Converts FHIR R4 resources to Wardline's records. A function returns undefined for a resource that does not count. */
import { isDay, utcDayOf } from '#cluster/base/calendar.js';
import { findResidentId } from '#cluster/base/written-text.js';
import type { Mark, Medication, Report } from '#cluster/contracts/patient.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { EntryError, IdentityError, type StatedPatient, type Tally } from '../his-adapter.js';
import { present, readDeath, readDemographics, REGION_CODE, REPORT_LENGTH_MAX, shorten } from '../records.js';
import { findKind, readMark } from '../report-marks.js';
import type { Answer } from './answer.js';
import type { Concept, Resource } from './resources.js';

type PatientRules = Pick<InterfaceOfKind<'fhir'>, 'patientIdSystem' | 'idNumberSystem'> & {
  /** A name, number or identifier whose period has ended by then is a former one. */
  readonly nowWallMs: number;
};
type Dated = Pick<NonNullable<Resource<'Patient'>['identifier']>[number], 'use' | 'period'>;

const HAN = /\p{Script=Han}/u;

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

export function nameOf(concept: Concept | undefined): string | undefined {
  const codings = concept?.coding ?? [];
  const [name] = [
    concept?.text,
    ...codings.map(({ display }) => display),
    ...codings.map(({ code }) => code),
  ].filter(Boolean);
  return name && shorten(name);
}

/** Returns every code, display and text. */
export function wordsOf(concepts: readonly (Concept | undefined)[] = []): readonly string[] {
  return concepts
    .flatMap((one) => [one?.text, ...(one?.coding ?? []).flatMap(({ code, display }) => [code, display])])
    .filter((word) => word !== undefined);
}

/**
 * Reads a dateTime. A date, a month or a year gives its start in UTC. A time without an offset is invalid in FHIR, and
 * reading it in any zone could announce the wrong hour.
 */
export function findTime(value = ''): number | undefined {
  const isWellFormed = /^\d{4}(-\d\d(-\d\d(T[\d:.]+(Z|[+-]\d\d:\d\d))?)?)?$/.test(value);
  // Date.parse turns 30 February into 2 March.
  const wallMs = isWellFormed && (value.length < 10 || isDay(value.slice(0, 10))) ? Date.parse(value) : NaN;
  return Number.isNaN(wallMs) ? undefined : wallMs;
}

/** @throws EntryError */
export function parseTime(element: string, value: string | undefined): number {
  const wallMs = findTime(value);
  if (wallMs === undefined) throw new EntryError(element, 'is not a time with an offset');
  return wallMs;
}

/** Takes the first usable time. FHIR requires none, and the time of the answer then stands in, as that of an HL7 message does. */
function readTime(
  element: string,
  nowWallMs: number,
  ...values: readonly (string | undefined)[]
): Pick<Report, 'wallMs' | 'date'> {
  const value = values.find((one) => findTime(one) !== undefined) ?? values.find(Boolean);
  if (value === undefined) return { wallMs: nowWallMs };
  return { wallMs: parseTime(element, value), ...(value.includes('T') ? {} : { date: value }) };
}

/** A date as the end of a period includes that day, in whatever zone. */
function isFormer({ use, period }: Dated, nowWallMs = 0): boolean {
  const { end = '9999' } = period ?? {};
  if (use === 'old') return true;
  return end.includes('T')
    ? (findTime(end) ?? Infinity) < nowWallMs
    : end < utcDayOf(nowWallMs).slice(0, end.length);
}

export function personNameOf(
  names: Resource<'Patient'>['name'] = [],
  nowWallMs?: number,
): string | undefined {
  const spelled = names
    .filter((one) => !isFormer(one, nowWallMs))
    .map(({ use = 'usual', text, family = '', given = [] }) => {
      const parts = given.filter((part) => typeof part === 'string');
      const isChinese = HAN.test([family, ...parts].join(''));
      const name = text ?? (isChinese ? [family, ...parts].join('') : [...parts, family].join(' ').trim());
      // Chinese servers add the name in pinyin as a second one with the same use.
      return { name, score: 2 * ['usual', 'official'].indexOf(use) + Number(HAN.test(name)) };
    });
  return spelled.filter(({ name }) => name !== '').toSorted((a, b) => b.score - a.score)[0]?.name;
}

/** Returns the current values of one identifier system, or only the official ones if there are any. */
function identifiersOf(
  { identifier = [] }: Resource<'Patient'>,
  wanted: string,
  nowWallMs: number,
): readonly string[] {
  const current = identifier.filter((one) => one.system === wanted && !isFormer(one, nowWallMs));
  const official = current.filter(({ use }) => use === 'official');
  return [...new Set((official.length > 0 ? official : current).flatMap(({ value }) => value ?? []))];
}

function getPatientId(resource: Resource<'Patient'>, { patientIdSystem, nowWallMs }: PatientRules): string {
  const [id = '', ...others] =
    patientIdSystem === undefined ? [resource.id] : identifiersOf(resource, patientIdSystem, nowWallMs);
  if (others.length > 0)
    throw new IdentityError('ambiguous', 'Patient.identifier has several values of the patient ID system');
  if (id !== '') return id;
  throw new EntryError('Patient.identifier', 'has no value of the configured patient ID system');
}

/** Empty if the patient has only a former number. */
function findIdNumber(
  resource: Resource<'Patient'>,
  { idNumberSystem, nowWallMs }: PatientRules,
): string | undefined {
  const numbers = new Set(
    identifiersOf(resource, idNumberSystem, nowWallMs).map((one) => findResidentId(one) ?? one),
  );
  const isStated = resource.identifier?.some(
    ({ system, value }) => system === idNumberSystem && value !== undefined,
  );
  // Several different numbers together are unusable.
  return isStated === true ? [...numbers].join() : undefined;
}

/** A former number has lost its kind, so a list that has one replaces the numbers of both kinds. */
function readPhones(
  { telecom = [] }: Resource<'Patient'>,
  nowWallMs: number,
): Pick<StatedPatient, 'phones' | 'phonesByKind'> {
  const entries = telecom
    .filter(({ system = '' }) => ['phone', 'sms'].includes(system))
    .toSorted((a, b) => (a.rank ?? Number.MAX_VALUE) - (b.rank ?? Number.MAX_VALUE));
  const numbersOf = (isWanted: (use: string) => boolean): readonly string[] =>
    entries.flatMap((one) =>
      isWanted(isFormer(one, nowWallMs) ? 'old' : (one.use ?? ''))
        ? (one.value?.replace(/^tel:/, '') ?? [])
        : [],
    );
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
  rules: PatientRules,
  tally?: Tally,
): StatedPatient | undefined {
  const { active, link = [], identifier = [], gender: sex, birthDate } = resource;
  const death = readDeath(resource.deceasedBoolean?.toString(), resource.deceasedDateTime, tally);
  // Many servers close the record of a patient who has died.
  if ((active === false && death.isDeceased !== true) || link.some(({ type }) => type === 'replaced-by'))
    return undefined;
  for (const { system } of identifier)
    if (system !== undefined && system !== rules.idNumberSystem) tally?.('authority', system);
  const { name } = present({ name: personNameOf(resource.name, rules.nowWallMs) });
  return {
    id: getPatientId(resource, rules),
    ...readDemographics({ name, birthDate, sex, idNumber: findIdNumber(resource, rules) }, tally),
    ...death,
    ...readPhones(resource, rules.nowWallMs),
    ...present({
      regionCode: resource.address?.find(
        (one) =>
          (one.use ?? 'home') === 'home' &&
          !isFormer(one, rules.nowWallMs) &&
          REGION_CODE.test(one.district ?? ''),
      )?.district,
    }),
  };
}

export function readSensitivity({ meta }: Pick<Resource<'Observation'>, 'meta'>): Mark {
  return readMark(
    'confidentiality',
    (meta?.security ?? []).map(({ code = '?' }) => code),
  );
}

export function readReport(resource: Resource<'DiagnosticReport'>, nowWallMs: number): Report {
  const {
    id,
    status,
    code,
    issued,
    effectiveDateTime,
    effectivePeriod,
    meta,
    conclusion,
    conclusionCode = [],
  } = resource;
  const times = [issued, effectiveDateTime, effectivePeriod?.start, effectivePeriod?.end, meta?.lastUpdated];
  const text =
    conclusion ?? conclusionCode.flatMap((one) => one.text ?? one.coding?.[0]?.display ?? []).join('; ');
  return {
    id,
    title: nameOf(code) ?? '',
    status: REPORT_STATUSES.get(status) ?? 'pending',
    ...readTime('DiagnosticReport.issued', nowWallMs, ...times),
    ...present({ text: shorten(text, REPORT_LENGTH_MAX) }),
    marks: {
      ...present({ kind: findKind(wordsOf(resource.category)) }),
      critical: 'empty',
      sensitive: readSensitivity(resource),
      content: resource.result === undefined ? 'whole' : 'unread',
    },
  };
}

async function findDrugName(
  resource: Resource<'MedicationRequest'>,
  answer: Answer,
): Promise<string | undefined> {
  const { medicationCodeableConcept, medicationReference: reference } = resource;
  const drug =
    reference?.display === undefined
      ? await answer.find('Medication', reference, resource)
      : answer.peek('Medication', reference, resource);
  const ingredients = drug?.ingredient?.flatMap(
    (one) => nameOf(one.itemCodeableConcept) ?? one.itemReference?.display ?? [],
  );
  const concept = medicationCodeableConcept ?? drug?.code;
  // A bare code means less to a patient than the display of the reference.
  return (
    nameOf({ ...concept, ...present({ text: concept?.text ?? reference?.display }) }) ??
    ingredients?.join(' + ')
  );
}

export async function readMedication(
  resource: Resource<'MedicationRequest'>,
  answer: Answer,
  nowWallMs: number,
): Promise<Medication | undefined> {
  const { id, status, intent = 'order', authoredOn, meta } = resource;
  if (['draft', 'entered-in-error'].includes(status) || ['proposal', 'option'].includes(intent))
    return undefined;
  const dosages = resource.dosageInstruction?.flatMap((one) => one.patientInstruction ?? one.text ?? []);
  return {
    id,
    name: (await findDrugName(resource, answer)) ?? '',
    status: status === 'active' && resource.doNotPerform !== true ? 'active' : 'stopped',
    ...readTime('MedicationRequest.authoredOn', nowWallMs, authoredOn, meta?.lastUpdated),
    ...present({ instructions: dosages?.join('; ') }),
  };
}
