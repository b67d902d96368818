/**
 * The format of the column `fields`: a JSON object with one ciphertext for each value that a card shows. Its member
 * `state` has what the next update needs.
 */
import { foldWords } from '#cluster/base/written-text.js';
import type { Patient, Report } from '#cluster/contracts/patient.js';
import type { DataKeyPort, EncryptedField } from '#cluster/store/data-key-port.js';
import { findTraits, TRAITS, type Traits } from '#cluster/store/patient-traits.js';
import type { Row } from '#cluster/store/store-port.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { IndexKeys } from './index-keys.js';
import { historyOf, reportOf, type ReportHistory } from './report-history.js';
import { allPhonesOf, patientOf, updatePatient, type PatientRecord } from './update-patient.js';

const TRAIT_CHARACTERS = 6;

type ContentColumns = Pick<TableRow<'his_patients'>, 'fields' | 'event_wall_ms'>;
/** What a patient's row and an item's have in common. A row that is still being planned may lack values. */
export type IndexRow = { readonly [Column in keyof ContentColumns]?: ContentColumns[Column] | null };

/** The `fields` of an appointment or a medication. */
export type ItemFields = Row & {
  /** When each value was last stated. Absent in older rows. */
  readonly stated?: Readonly<Record<string, readonly [eventWallMs: number, storedWallMs: number]>>;
};

export function encryptFields(
  dataKey: DataKeyPort,
  field: EncryptedField,
  record: object,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(record).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, dataKey.encrypt(field, JSON.stringify(value))]],
    ),
  );
}

/** A value that the HIS has cleared may be an empty string. */
export function decryptFields(dataKey: DataKeyPort, field: EncryptedField, row: IndexRow): object {
  const stored = Object.entries(JSON.parse(String(row.fields)) as Record<string, unknown>);
  return Object.fromEntries(
    stored.flatMap(([name, encrypted]) =>
      typeof encrypted === 'string' ? [[name, JSON.parse(dataKey.decrypt(field, encrypted))]] : [],
    ),
  );
}

function encryptState(
  dataKey: DataKeyPort,
  field: EncryptedField,
  state: PatientRecord | ReportHistory,
  eventWallMs: number,
): readonly [number, string] {
  return [eventWallMs, dataKey.encrypt(field, JSON.stringify(state))];
}

/** Undefined for an older row, whose state is missing or belongs to an earlier event. */
function findState(dataKey: DataKeyPort, field: EncryptedField, row: IndexRow): unknown {
  const { state } = JSON.parse(String(row.fields)) as { readonly state?: ReturnType<typeof encryptState> };
  return state !== undefined && state[0] === row.event_wall_ms
    ? JSON.parse(dataKey.decrypt(field, state[1]))
    : undefined;
}

export function readPatientRecord(dataKey: DataKeyPort, row: IndexRow): PatientRecord {
  return (
    (findState(dataKey, 'his_patients.fields', row) as PatientRecord | undefined) ??
    updatePatient(undefined, decryptFields(dataKey, 'his_patients.fields', row) as Patient, {
      eventWallMs: Number(row.event_wall_ms),
      isCurrent: false,
      isSecondary: false,
    })
  );
}

export function readReportHistory(dataKey: DataKeyPort, row: IndexRow): ReportHistory {
  return (
    (findState(dataKey, 'his_items.fields', row) as ReportHistory | undefined) ??
    historyOf(decryptFields(dataKey, 'his_items.fields', row) as Report, Number(row.event_wall_ms))
  );
}

/** The hashes include the ID, so that equal values of different patients cannot be linked. */
function traitsOf(
  keys: IndexKeys,
  { values: { id, name = '', birthDate = '', sex = '' } }: PatientRecord,
): Traits {
  const hash = (value: string) =>
    value === '' ? [] : [keys.hash('trait', id, value).slice(0, TRAIT_CHARACTERS)];
  return {
    name: hash(foldWords(name).join('')),
    birthDate: hash(birthDate.length === 'YYYY-MM-DD'.length ? birthDate : ''),
    sex: hash(sex),
  };
}

/**
 * Triggers copy `phoneKeys` and `idKeys` to the table his_lookup.
 * @param earlierRows The versions of this person's card that the record continues.
 */
export function encodePatient(
  dataKey: DataKeyPort,
  keys: IndexKeys,
  record: PatientRecord,
  earlierRows: readonly IndexRow[],
): { readonly fields: object; readonly eventWallMs: number } {
  const history = [
    ...earlierRows.map((row) => findTraits(row.fields) ?? traitsOf(keys, readPatientRecord(dataKey, row))),
    traitsOf(keys, record),
  ];
  const patient = patientOf(record);
  const eventWallMs = Math.max(0, ...Object.values(record.statedWallMs));
  const fields = {
    ...encryptFields(dataKey, 'his_patients.fields', patient),
    state: encryptState(dataKey, 'his_patients.fields', record, eventWallMs),
    // Lets a query order the statements about a death in merged records.
    vitalWallMs: record.statedWallMs.isDeceased,
    phoneKeys: allPhonesOf(record).flatMap((phone) => keys.findPhoneKey(phone) ?? []),
    idKeys: keys.idNumberKeys(patient.idNumber ?? '').slice(0, 1),
    traits: Object.fromEntries(
      TRAITS.map((trait) => [trait, [...new Set(history.flatMap((one) => one[trait] ?? []))]]),
    ),
  };
  return { fields, eventWallMs };
}

export function encodeReport(
  dataKey: DataKeyPort,
  history: ReportHistory,
  eventWallMs: number,
): { readonly fields: object; readonly wallMs: number } {
  const report = reportOf(history);
  const fields = {
    ...encryptFields(dataKey, 'his_items.fields', report),
    state: encryptState(dataKey, 'his_items.fields', history, eventWallMs),
  };
  return { fields, wallMs: report.wallMs };
}
