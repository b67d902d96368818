/**
 * Compares and confirms a patient's numbers. Release 1.3.0 marked a number that a patient gained by a file's merge as
 * unconfirmed. Such a number finds the patient for the screen pop, but gets no self-service and no message. Pure.
 */
import { maskNumber } from '#cluster/base/masks.js';
import { splitPhones } from '#cluster/base/written-text.js';
import type { StatedPatient } from '../connectors/his-adapter.js';
import { allPhonesOf, patientOf, type PatientRecord } from './update-patient.js';

/** Returns the same value for every way of writing a number. */
export type KeyOf = (number: string) => string;

function among(numbers: readonly string[] = [], keyOf: KeyOf): (number: string) => boolean {
  return (number) => numbers.some((other) => other === number || keyOf(other) === keyOf(number));
}

export function areSameNumbers(a: readonly string[] = [], b: readonly string[] = [], keyOf: KeyOf): boolean {
  return a.every(among(b, keyOf)) && b.every(among(a, keyOf));
}

/** A message, an answer of the HIS or an approved file confirms the numbers that it states in full. */
export function afterMessage(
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

/** The number may be that of a duplicate which has been merged into this record, and is then added to it. */
export function afterConfirmation(record: PatientRecord, number: string, keyOf: KeyOf): PatientRecord {
  const { values } = record;
  const isKnown = among(allPhonesOf(record), keyOf)(number);
  const completed = isKnown ? values : { ...values, homePhones: [...(values.homePhones ?? []), number] };
  return afterMessage({ ...record, values: completed }, { id: values.id, phones: [number] }, keyOf);
}

/** Names what the patient's access report must show as changed by the HIS. Filling in a blank is no change. */
export function listChanges(
  before: PatientRecord,
  after: PatientRecord,
  keyOf: KeyOf,
): readonly ('phone' | 'birthDate' | 'idNumber')[] {
  const old = allPhonesOf(before);
  return [
    ...(old.length === 0 || areSameNumbers(old, allPhonesOf(after), keyOf) ? [] : (['phone'] as const)),
    ...(['birthDate', 'idNumber'] as const).filter(
      (name) => !(after.values[name] ?? '').startsWith(before.values[name] ?? ''),
    ),
  ];
}

/**
 * Names each value with which somebody could newly pass as the patient. A name counts, because the next message under it
 * would be believed. The list is shown to an approver, who may not see patients.
 */
export function listNewProofs(before: PatientRecord, after: PatientRecord, keyOf: KeyOf): readonly string[] {
  const isKnown = among(patientOf(before).phones, keyOf);
  const numbers = (patientOf(after).phones ?? []).filter((one) => !isKnown(one));
  return [
    ...numbers.map((one) => `phone ${maskNumber(one)}`),
    ...(['name', 'birthDate', 'idNumber'] as const).filter(
      (name) => !['', before.values[name]].includes(after.values[name] ?? ''),
    ),
  ];
}
