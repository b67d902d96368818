/** Compares two versions of a row, for the rules in tables/ and the merge that applies them. Pure. */
import { fieldsOf, findJson } from '../base/json.js';
import type { Row, SqlValue } from './store-port.js';
import type { SealRule } from './table-rules.js';

export const valuesOf = (row: Row, columns: readonly string[]): SqlValue[] =>
  columns.map((column) => (row[column] ?? null) as SqlValue);

export function isLater(row: Row, other: Row, columns: readonly string[]): boolean {
  const first = columns.find((column) => row[column] !== other[column]);
  return first !== undefined && Number(row[first] ?? -1) > Number(other[first] ?? -1);
}

export function isUnmerged(row: Row, known: Row | undefined): boolean {
  if (known === undefined) return true;
  return (
    !isLater(known, row, ['revision']) && Object.keys(row).some((column) => row[column] !== known[column])
  );
}

/** Returns a merge that picks the version with the greater list of values. */
export function greatest(rankOf: (row: Row) => readonly unknown[]): NonNullable<SealRule['merge']> {
  return (later, earlier) => {
    const [one, other] = [rankOf(later), rankOf(earlier)] as [(number | string)[], (number | string)[]];
    const index = one.findIndex((value, at) => value !== other[at]);
    return (other[index] ?? 0) > (one[index] ?? 0) ? earlier : later;
  };
}

export const endedBy = (column: string): NonNullable<SealRule['merge']> =>
  greatest((row) => [Number(row[column] !== null)]);

export function findJsonField(json: unknown, name: string): unknown {
  return fieldsOf(findJson(String(json)))[name];
}
