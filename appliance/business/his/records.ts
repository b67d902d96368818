/** Helpers for the adapters that build patient records from a response. */
import { findDate, foldKeyword } from '../../../cluster/base/written-text.js';
import type { Appointment, Patient } from '../../../cluster/contracts/patient.js';

/** A code of GB/T 2260, optionally extended to a township or a village. */
export const REGION_CODE = /^\d{6,12}$/;

export function isOpen({ status }: Appointment): boolean {
  return status === 'booked' || status === 'confirmed';
}

/** Returns the fields that have a value. */
export function present<T extends object>(fields: T): { [Name in keyof T]?: Exclude<T[Name], undefined> } {
  const entries = Object.entries(fields).filter(([, value]) => value !== undefined && value !== '');
  return Object.fromEntries(entries) as { [Name in keyof T]?: Exclude<T[Name], undefined> };
}

/** Compares a number as the HIS stores it with one in national format. A country code and punctuation are ignored. */
export function isSameNumber(stored: string, national: string): boolean {
  const significant = (number: string): string => number.replaceAll(/\D/g, '').replace(/^0+/, '');
  const [digits, wanted] = [significant(stored), significant(national)];
  return wanted !== '' && [wanted, `86${wanted}`, `860${wanted}`].includes(digits);
}

const DECEASED = ['y', 'yes', 'true', '1', '是', '死亡', '已故', '已死亡'];
const ALIVE = ['n', 'no', 'false', '0', '否', '存活', '未死亡'];

/** Reads a death indicator and a time of death. The indicator decides if both are given. */
export function readDeath(indicator = '', time = ''): Pick<Patient, 'isDeceased' | 'deathDate'> {
  if (ALIVE.includes(foldKeyword(indicator))) return { isDeceased: false, deathDate: '' };
  const date = findDate(time) ?? '';
  // Databases write "no date" as 1900-01-01 or 9999-12-31.
  if (date > '1901' && date < '2200') return { isDeceased: true, deathDate: date };
  return DECEASED.includes(foldKeyword(indicator)) ? { isDeceased: true } : {};
}
