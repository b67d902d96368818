/** Helpers for the adapters that build patient records from a response. */
import { findDate, findResidentId, foldKeyword, splitPhones } from '#cluster/base/written-text.js';
import type { Appointment, Patient } from '#cluster/contracts/patient.js';
import type { StatedPatient, Tally } from './his-adapter.js';

/** A code of GB/T 2260, optionally extended to a township or a village. */
export const REGION_CODE = /^\d{6,12}$/;

export const REPORT_LENGTH_MAX = 32_000;
const LABEL_LENGTH_MAX = 200;

export function shorten(text: string, lengthMax = LABEL_LENGTH_MAX): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
}

export function isOpen({ status }: Pick<Appointment, 'status'>): boolean {
  return status === 'booked' || status === 'confirmed';
}

/** Returns the fields that have a value. */
export function present<T extends object>(fields: T): { [Name in keyof T]?: Exclude<T[Name], undefined> } {
  const entries = Object.entries(fields).filter(([, value]) => value !== undefined && value !== '');
  return Object.fromEntries(entries) as { [Name in keyof T]?: Exclude<T[Name], undefined> };
}

/** Looks in a field of the HIS for a number in national format. A country code and punctuation are ignored. */
export function isSameNumber(stored: string, national: string): boolean {
  const significant = (number: string): string => number.replaceAll(/\D/g, '').replace(/^0+/, '');
  const wanted = significant(national);
  const spellings = [wanted, `86${wanted}`, `860${wanted}`];
  return (
    wanted !== '' && splitPhones(stored).numbers.some((number) => spellings.includes(significant(number)))
  );
}

const DECEASED = ['y', 'yes', 'true', '1', '是', '死亡', '已故', '已死亡'];
const ALIVE = ['n', 'no', 'false', '0', '否', '存活', '未死亡'];

/** Reads a death indicator and a time of death. A real date decides, because many systems default the indicator to "no". */
export function readDeath(
  indicator = '',
  time = '',
  tally?: Tally,
): Pick<Patient, 'isDeceased' | 'deathDate'> {
  const isAlive = ALIVE.includes(foldKeyword(indicator));
  const date = findDate(time) ?? '';
  // Databases write "no date" as 1900-01-01 or 9999-12-31.
  if (date > '1901' && date < '2200') {
    if (isAlive) tally?.('death');
    return { isDeceased: true, deathDate: date };
  }
  if (isAlive) return { isDeceased: false, deathDate: '' };
  if (DECEASED.includes(foldKeyword(indicator))) return { isDeceased: true };
  if (indicator + time !== '') tally?.('death');
  return {};
}

/** HL7 table 0001, FHIR, GB/T 2261.1 and words. */
const SEXES = new Map<string, Patient['sex']>([
  ...['m', 'male', '1', '男', '男性'].map((code) => [code, 'male'] as const),
  ...['f', 'female', '2', '女', '女性'].map((code) => [code, 'female'] as const),
  ...['o', 'other', 'a'].map((code) => [code, 'other'] as const),
]);
const UNKNOWN_SEXES = ['u', 'un', 'n', 'unknown', '0', '9', '未知', '不详'];

/** Many patients share what a database or a clerk writes for "unknown", so it must not identify one. */
const PLACEHOLDER = /^(1899-12-3[01]|1900-01-01|9999-.*|(\d)\2{5}\d{11}[\dX])$/;

function unlessPlaceholder(value: string | undefined): string | undefined {
  return PLACEHOLDER.test(value ?? '') ? undefined : value;
}

/**
 * Normalises the values that every protocol has. Each is undefined if absent, and empty if the sender has cleared it.
 * An unusable value is counted and treated as absent.
 */
export function readDemographics(
  written: Readonly<Record<'name' | 'birthDate' | 'sex' | 'idNumber', string | undefined>>,
  tally?: Tally,
): Omit<StatedPatient, 'id'> {
  const read = <Value>(name: 'birthDate' | 'sex' | 'idNumber', find: (text: string) => Value | undefined) => {
    const text = written[name];
    const value = text === undefined || text === '' ? text : find(text);
    if (text !== undefined && value === undefined) tally?.(name);
    return value;
  };
  const { name } = written;
  const birthDate = read('birthDate', (text) => unlessPlaceholder(findDate(text)));
  const idNumber = read('idNumber', (text) => unlessPlaceholder(findResidentId(text)));
  const isSexUnknown = UNKNOWN_SEXES.includes(foldKeyword(written.sex ?? ''));
  const sex = isSexUnknown ? undefined : read('sex', (text) => SEXES.get(foldKeyword(text)));
  return {
    ...(name === undefined ? {} : { name }),
    ...(birthDate === undefined ? {} : { birthDate }),
    ...(idNumber === undefined ? {} : { idNumber }),
    ...(sex === '' ? { clearsSex: true } : present({ sex })),
  };
}
