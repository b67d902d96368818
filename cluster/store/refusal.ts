/** Maps an SQLite error message to a catalogue error. Pure. */
import { clusterErrors } from '../errors.js';

/**
 * These errors mean that the store is new or has an older release's schema. The first writer migrates it
 * (migrations.ts).
 */
const TABLES = /no such (?:table|column|index)|has no column named/i;

/**
 * @param statement The SQL, shortened for logging.
 * @returns STORE_NO_TABLES or STORE_REFUSED.
 */
export function refusalOf(statement: string, problem: string): Error {
  const make = TABLES.test(problem) ? clusterErrors.STORE_NO_TABLES : clusterErrors.STORE_REFUSED;
  return make({ statement, problem });
}
