/**
 * Decides whose a number is. Only the patient's own record or an agent puts one on the card. Release 1.3 also took
 * numbers from other records and from a file's merge. These are unconfirmed: they find the patient for the screen pop,
 * but get no self-service. Pure.
 */
import { maskNumber } from '#cluster/base/masks.js';
import { splitPhones } from '#cluster/base/written-text.js';
import type { HisEvent, StatedPatient } from '../connectors/his-adapter.js';
import {
  allPhonesOf,
  inheritedPhonesOf,
  patientOf,
  readPhones,
  type PatientRecord,
} from './update-patient.js';

/** Returns the same value for every way of writing a number. */
export type KeyOf = (number: string) => string;

function among(numbers: readonly string[] = [], keyOf: KeyOf): (number: string) => boolean {
  return (number) => numbers.some((other) => other === number || keyOf(other) === keyOf(number));
}

export function areSameNumbers(a: readonly string[] = [], b: readonly string[] = [], keyOf: KeyOf): boolean {
  return a.every(among(b, keyOf)) && b.every(among(a, keyOf));
}

/** The numbers in the patient's part of the message that has brought an appointment or an encounter. */
export interface ItemNumbers {
  /** Absent in the items of release 1.3, which kept them on the card. */
  readonly messagePhones?: readonly string[];
}

/** Gives each appointment and encounter the numbers of the secondary patient event that precedes it. */
export function keepNumbersWithItems(events: readonly HisEvent[]): readonly HisEvent[] {
  let last: Extract<HisEvent, { kind: 'patient' }> | undefined;
  return events.map((event) => {
    if (event.kind === 'patient') last = event;
    if (event.kind === 'patient' || last?.isSecondary !== true || last.patient.id !== event.patientId)
      return event;
    const messagePhones = readPhones(last.patient.phones);
    if (messagePhones === undefined) return event;
    if (event.kind === 'encounter') return { ...event, encounter: { ...event.encounter, messagePhones } };
    // A cancellation is told to the number that has had the reminder.
    return event.kind === 'appointment' && event.appointment.status !== 'cancelled'
      ? { ...event, appointment: { ...event.appointment, messagePhones } }
      : event;
  });
}

/**
 * Returns the numbers for messages about one item, where they are not the card's. A message only repeats what the HIS had
 * of the patient at that time, so its numbers yield to the own record. Those that were given for a booking do not.
 */
export function findItemPhones(
  { phones, messagePhones }: ItemNumbers & { readonly phones?: readonly string[] },
  cardPhones: readonly string[] | undefined,
  inheritedPhones: readonly string[],
): readonly string[] | undefined {
  const others = messagePhones ?? inheritedPhones;
  return cardPhones !== undefined || (phones ?? []).length > 0 || others.length === 0 ? phones : others;
}

/** The patient's own record confirms the numbers that it states in full. */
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
  const inherited = inheritedPhonesOf(record);
  if (inherited.length > 0) {
    // The confirmation is about one number, but the mark of release 1.3 is on the whole list.
    const stamps = Object.entries(record.statedWallMs).filter(
      ([name, wallMs]) => wallMs > 0 || !name.endsWith('Phones'),
    );
    const isOwn = among(patientOf(record).phones, keyOf);
    const unconfirmedPhones = [
      ...(record.unconfirmedPhones ?? []),
      ...inherited.filter((one) => !isOwn(one)),
    ];
    return afterConfirmation(
      { ...record, statedWallMs: Object.fromEntries(stamps), unconfirmedPhones },
      number,
      keyOf,
    );
  }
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
 * Names each value with which a stranger could newly pass as the patient. A name counts, because the next message under it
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
