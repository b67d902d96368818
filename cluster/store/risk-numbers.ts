/** How the risk rules find a telephone number without storing it in clear. */
import { matchesNumber, type NumberPlan } from '../base/telephone-number.js';
import { INTERNATIONAL, type RiskList } from '../schema/risk.js';
import { numberKeys } from './cdr/call-numbers.js';
import type { DataKeyPort } from './data-key-port.js';

declare module './table-rows.js' {
  interface ColumnValues {
    'risk_numbers.list': RiskList;
  }
}

/** With the country code. A shorter prefix could block a whole carrier or city by mistake. */
export const PREFIX_DIGITS_MIN = 7;

/** Returns the keys of all list entries that could match a normalised number, most specific first. */
export function matchingKeys(dataKey: DataKeyPort, number: string): readonly string[] {
  const patterns = [number];
  for (let end = number.length; end > PREFIX_DIGITS_MIN; end -= 1) patterns.push(`${number.slice(0, end)}*`);
  return patterns.flatMap((pattern) => numberKeys(dataKey, pattern));
}

/** Returns the query for the unexpired entries with these keys, in the order of the keys. */
export function selectEntries(keys: readonly string[], nowWallMs: number) {
  const sql = `SELECT number_key AS key, list /* risk_numbers.list */, sealed
    FROM json_each(?1) wanted JOIN risk_numbers ON number_key = wanted.value
    WHERE list IS NOT NULL AND COALESCE(expires_wall_ms > ?2, true) ORDER BY wanted.key`;
  return [sql, JSON.stringify(keys), nowWallMs] as const;
}

/** Selects the events whose action applies at the time `?1`. */
export const IS_IN_FORCE = 'until_wall_ms > ?1 AND NOT is_shadow AND lifted_by IS NULL';

/** Whether a normalised number is one of a toll fraud rule's destinations. */
export function isDestination(destinations: readonly string[], number: string, plan: NumberPlan): boolean {
  const isAbroad = number.startsWith('+') && !number.startsWith(`+${plan.countryCode}`);
  return destinations.some((one) => (one === INTERNATIONAL ? isAbroad : matchesNumber(one, number)));
}
