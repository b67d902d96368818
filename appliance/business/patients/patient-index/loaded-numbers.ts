/**
 * The approver of a file's merge sees the two patients, but not their numbers. A number that a patient gains by such a
 * merge is therefore left out of the patient's numbers, so it gets no self-service and no message, until the HIS or an
 * agent confirms it. It still finds the patient for the screen pop. Pure.
 */
import { splitPhones } from '#cluster/base/written-text.js';
import type { StatedPatient } from '../connectors/his-adapter.js';
import { allPhonesOf, patientOf, type PatientRecord } from './update-patient.js';

/** Returns the same value for every way of writing a number. */
export type KeyOf = (number: string) => string;

function among(numbers: readonly string[] = [], keyOf: KeyOf): (number: string) => boolean {
  return (number) => numbers.some((other) => other === number || keyOf(other) === keyOf(number));
}

/** Marks the numbers of a record that `trusted` does not have as confirmed numbers. */
export function distrust(record: PatientRecord, trusted: PatientRecord, keyOf: KeyOf): PatientRecord {
  const isTrusted = among(patientOf(trusted).phones, keyOf);
  const isMarked = (number: string): boolean => record.unconfirmedPhones?.includes(number) === true;
  return {
    ...record,
    unconfirmedPhones: allPhonesOf(record).filter((one) => isMarked(one) || !isTrusted(one)),
  };
}

/** A file does not confirm a number by writing it in another way. */
export function afterFile(record: PatientRecord, keyOf: KeyOf): PatientRecord {
  if (record.unconfirmedPhones === undefined) return record;
  return { ...record, unconfirmedPhones: allPhonesOf(record).filter(among(record.unconfirmedPhones, keyOf)) };
}

/** A message of the live feed, or an answer of the HIS, confirms the numbers that it states in full. */
export function afterLiveMessage(
  record: PatientRecord,
  { phones = [] }: StatedPatient,
  keyOf: KeyOf,
): PatientRecord {
  if (record.unconfirmedPhones === undefined) return record;
  const isStated = among(
    phones.flatMap((written) => splitPhones(written).numbers),
    keyOf,
  );
  return { ...record, unconfirmedPhones: record.unconfirmedPhones.filter((one) => !isStated(one)) };
}

/** The number may be that of a duplicate which a file has merged into this record, and is then added to it. */
export function afterConfirmation(record: PatientRecord, number: string, keyOf: KeyOf): PatientRecord {
  const { values } = record;
  const isKnown = among(allPhonesOf(record), keyOf)(number);
  const completed = isKnown ? values : { ...values, homePhones: [...(values.homePhones ?? []), number] };
  return afterLiveMessage({ ...record, values: completed }, { id: values.id, phones: [number] }, keyOf);
}

/** Names what the patient's access report must show as changed. The HIS filling in a blank is no change. */
export function listChanges(
  before: PatientRecord,
  after: PatientRecord,
  isFromFile: boolean,
  keyOf: KeyOf,
): readonly ('phone' | 'birthDate' | 'idNumber' | 'name' | 'isDeceased')[] {
  const [old, now] = [allPhonesOf(before), allPhonesOf(after)];
  const isSame = old.every(among(now, keyOf)) && now.every(among(old, keyOf));
  const hasChanged = (name: 'birthDate' | 'idNumber'): boolean => {
    const [was = '', is = ''] = [before.values[name], after.values[name]];
    return isFromFile ? is !== was : !is.startsWith(was);
  };
  return [
    ...(!isSame && (isFromFile || old.length > 0) ? (['phone'] as const) : []),
    ...(['birthDate', 'idNumber'] as const).filter(hasChanged),
    ...(['name', 'isDeceased'] as const).filter(
      (name) => isFromFile && (before.values[name] || '') !== (after.values[name] || ''),
    ),
  ];
}
