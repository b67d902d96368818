/** Helpers for the adapters that build patient records from a response. */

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
