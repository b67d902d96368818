/**
 * Moves the keyed hashes of telephone numbers to the current data key. There are few possible numbers, so a hash under a
 * stolen key would reveal its number. Pure.
 */
import { isOperatingError } from '../base/errors.js';
import { findTable } from './catalogue.js';
import { endingsOf, numberKeys, partyHashes } from './cdr/call-numbers.js';
import type { DataKeyPort, EncryptedField } from './data-key-port.js';
import type { Row, Statement } from './store-port.js';
import type { HashRule } from './table-rules.js';

/** Omits a number that has been erased or that this key cannot decrypt. */
function numbersOf(
  { fields, property }: HashRule<EncryptedField>,
  row: Row,
  key: DataKeyPort,
): readonly string[] {
  return fields.flatMap((field) => {
    const stored = row[field.slice(field.indexOf('.') + 1)];
    if (typeof stored !== 'string' || !stored.startsWith('enc:')) return [];
    try {
      const text = key.decrypt(field, stored);
      return property === undefined ? text : String((JSON.parse(text) as Row)[property]);
    } catch (error) {
      if (isOperatingError(error) || error instanceof SyntaxError) return [];
      throw error;
    }
  });
}

/** Returns every form in which a number is hashed, each with one hash for each key. */
function formsOf(key: DataKeyPort, number: string): readonly (readonly string[])[] {
  const texts = [number, ...endingsOf(number)];
  return [partyHashes(key, number), numberKeys(key, number), ...texts.map((text) => key.hashes(text))];
}

/**
 * Returns the columns that must change. Only a hash that matches the row's own number is replaced.
 * @param formerKey The keys with which the row was written, if `dataKey` lacks them.
 */
export function rehash(
  table: string,
  row: Row,
  dataKey: DataKeyPort,
  formerKey = dataKey,
): Readonly<Record<string, string>> {
  const hashed = findTable(table)?.hashes;
  if (hashed === undefined) return {};
  const replacements = new Map<string, string | undefined>();
  for (const number of numbersOf(hashed, row, formerKey)) {
    const current = formsOf(dataKey, number);
    for (const [form, hashes] of (formerKey === dataKey ? current : formsOf(formerKey, number)).entries())
      for (const hash of hashes) replacements.set(hash, current[form]?.[0]);
  }
  const changes: Record<string, string> = {};
  for (const column of hashed.columns) {
    const before = String(row[column]).split(' ');
    const after = before.map((hash) => replacements.get(hash) ?? hash);
    if (after.join() !== before.join()) changes[column] = after.toSorted().join(' ');
  }
  return changes;
}

/**
 * Plans the changes of `rehash`. They are safe to repeat, and safe beside any other writer.
 * @param isRow The condition that selects the row.
 */
export function planRehash(
  table: string,
  row: Row,
  dataKey: DataKeyPort,
  isRow: Statement,
): readonly Statement[] {
  const [condition, ...key] = isRow;
  const version = findTable(table)?.hashes?.version;
  return Object.entries(rehash(table, row, dataKey)).flatMap(([column, hash]): Statement[] => {
    const old = String(row[column]);
    const update: Statement = [
      `UPDATE OR REPLACE ${table} SET ${column} = ? WHERE ${condition} AND ${column} = ?`,
      hash,
      ...key,
      old,
    ];
    if (version === undefined) return [update];
    const dropIfSuperseded = `DELETE FROM ${table} WHERE ${column} = ?
      AND ${version} <= (SELECT ${version} FROM ${table} WHERE ${column} = ?)`;
    return [[dropIfSuperseded, old, hash], update];
  });
}
