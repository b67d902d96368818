/** Applies what a message states to a patient's record. Each field follows its own latest event. Pure. */
import { plainText, splitPhones } from '#cluster/base/written-text.js';
import type { Patient } from '#cluster/contracts/patient.js';
import type { StatedPatient } from '../connectors/his-adapter.js';
import { present } from '../connectors/records.js';

/** A field that the HIS has cleared is empty. */
type Values = Omit<Patient, 'phones' | 'sex'> & {
  readonly sex?: NonNullable<Patient['sex']> | '';
  readonly homePhones?: readonly string[];
  readonly workPhones?: readonly string[];
};

export interface PatientRecord {
  readonly values: Values;
  /** The time of the event that last stated each value. 0 for a secondary source, which states no numbers. */
  readonly statedWallMs: Readonly<Partial<Record<keyof Values, number>>>;
  readonly authority?: string;
  readonly idType?: string;
  /** Only in records into which release 1.3.0 has merged another by a file (patient-numbers.ts). */
  readonly unconfirmedPhones?: readonly string[];
}

export interface UpdateSource {
  readonly eventWallMs: number;
  /** A direct answer of the HIS, which overrides whatever is stored. */
  readonly isCurrent: boolean;
  readonly isSecondary: boolean;
  readonly isCallable?: (number: string) => boolean;
}

const PHONES_MAX = 10;
const PHONE_LISTS = ['homePhones', 'workPhones'] as const;

/** An unusable number erases no stored one, and a masked number such as 139****0001 stands for the one that it fits. */
export function readPhones(
  written: readonly string[] | undefined,
  stored: readonly string[] = [],
  isCallable: (number: string) => boolean = () => true,
): readonly string[] | undefined {
  if (written === undefined || written.length === 0) return written;
  const numbers = written.slice(0, 3 * PHONES_MAX).flatMap((one) => splitPhones(one).numbers);
  if (numbers.length === 0 || (stored.some(isCallable) && !numbers.some(isCallable))) return undefined;
  const masks = [...plainText(written.join()).matchAll(/(\d{3})[*x]{2,8}(\d*)/gi)];
  const masked = stored.filter((number) =>
    masks.some(([, start = '', end = '']) => number.includes(start) && number.endsWith(end)),
  );
  return [...new Set([...masked, ...numbers])].slice(0, PHONES_MAX);
}

function valuesOf(
  {
    authority,
    idType,
    phones,
    phonesByKind = present({ home: phones }),
    clearsSex,
    ...values
  }: StatedPatient,
  stored: Values,
  isCallable: UpdateSource['isCallable'],
): Values {
  const homePhones = readPhones(phonesByKind.home, stored.homePhones, isCallable);
  const workPhones = readPhones(phonesByKind.work, stored.workPhones, isCallable);
  return { ...values, ...present({ homePhones, workPhones }), ...(clearsSex && { sex: '' }) };
}

/** A year or a month that agrees with the stored date adds nothing to it. */
function isVaguerDate(name: string, value: unknown, stored: unknown): boolean {
  return name.endsWith('Date') && String(stored).startsWith(`${String(value)}-`);
}

export function updatePatient(
  record: PatientRecord | undefined,
  stated: StatedPatient,
  { eventWallMs, isCurrent, isSecondary, isCallable }: UpdateSource,
): PatientRecord {
  const values = { id: stated.id, ...record?.values };
  const statedWallMs = { ...record?.statedWallMs };
  const update = (name: keyof Values, value: unknown): void => {
    // The number of a booking, a discharge or a report may be a relative's.
    if (isSecondary && PHONE_LISTS.some((list) => list === name)) return;
    // A death counts from any source, because a missed one sends reminders to the bereaved.
    const onlyFills =
      isSecondary && !(stated.isDeceased === true && ['isDeceased', 'deathDate'].includes(name));
    const storedWallMs = statedWallMs[name] ?? 0;
    const applies = onlyFills
      ? storedWallMs === 0 && String(value) !== ''
      : isCurrent || eventWallMs >= storedWallMs;
    if (!applies || isVaguerDate(name, value, values[name])) return;
    Object.assign(values, { [name]: value });
    statedWallMs[name] = onlyFills ? 0 : Math.max(eventWallMs, storedWallMs);
  };
  for (const [name, value] of Object.entries(valuesOf(stated, values, isCallable)))
    update(name as keyof Values, value);
  const authority =
    isSecondary && record !== undefined ? record.authority : (record?.authority ?? stated.authority);
  return {
    values,
    statedWallMs,
    ...present({ authority, idType: decideIdType(record, stated, isSecondary) }),
    ...(record?.unconfirmedPhones && { unconfirmedPhones: record.unconfirmedPhones }),
  };
}

/** The first registration names the type. */
function decideIdType(
  record: PatientRecord | undefined,
  { idType }: StatedPatient,
  isSecondary: boolean,
): string | undefined {
  if (record === undefined) return idType;
  if (isSecondary) return record.idType;
  return (record.statedWallMs.id ?? 0) > 0 ? (record.idType ?? idType) : idType;
}

/** Completes the record of a patient's new ID with what the message that changed the ID has left out. */
export function continueRecord(former: PatientRecord, record: PatientRecord): PatientRecord {
  const unconfirmed = [former, record].flatMap(({ unconfirmedPhones = [] }) => unconfirmedPhones);
  return {
    ...former,
    ...record,
    ...(unconfirmed.length > 0 && { unconfirmedPhones: [...new Set(unconfirmed)] }),
    values: { ...former.values, ...record.values },
    statedWallMs: { ...former.statedWallMs, ...record.statedWallMs },
  };
}

/** Joins two sites' records of a patient. If their events have the same time, a death wins, and then the later record. */
export function joinRecords(earlier: PatientRecord, later: PatientRecord): PatientRecord {
  const joined = continueRecord(earlier, later);
  for (const [name, wallMs] of Object.entries(earlier.statedWallMs) as [keyof Values, number][]) {
    const isDeath = earlier.values.isDeceased === true && ['isDeceased', 'deathDate'].includes(name);
    const leadMs = wallMs - (later.statedWallMs[name] ?? 0);
    if (leadMs < 0 || (leadMs === 0 && !isDeath)) continue;
    Object.assign(joined.values, { [name]: earlier.values[name] });
    Object.assign(joined.statedWallMs, { [name]: wallMs });
  }
  return joined;
}

/** Includes the unconfirmed numbers. */
export function allPhonesOf({
  values: { homePhones = [], workPhones = [] },
}: PatientRecord): readonly string[] {
  return [...new Set([...homePhones, ...workPhones])];
}

/** Returns the numbers that release 1.3 has put on the card from a booking, a discharge or a report. */
export function inheritedPhonesOf({ values, statedWallMs }: PatientRecord): readonly string[] {
  return PHONE_LISTS.flatMap((list) => (statedWallMs[list] === 0 ? (values[list] ?? []) : []));
}

/** `phones` is absent until the patient's own record has stated numbers, or that there are none. */
export function patientOf(record: PatientRecord): Patient {
  const { homePhones, workPhones, sex, ...values } = record.values;
  const own = PHONE_LISTS.filter((list) => record.values[list] && record.statedWallMs[list] !== 0);
  const numbers = new Set(own.flatMap((list) => record.values[list] ?? []));
  const phones =
    own.length === 0
      ? undefined
      : [...numbers].filter((one) => record.unconfirmedPhones?.includes(one) !== true);
  return { id: values.id, ...present({ ...values, phones, sex: sex === '' ? undefined : sex }) };
}
