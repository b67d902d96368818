/** Lets an SQL query read and compare the numbers of the latest calls as if they were not encrypted. Pure. */
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { ResultRows } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';

export const LATEST_NUMBERS =
  'SELECT call_id, caller, dialled FROM calls ORDER BY opened_wall_ms DESC LIMIT 20000';

/**
 * Wraps a SELECT so that its table `calls` has only the given calls, with readable numbers. Never send the result with
 * the level `strong`, which would write the numbers to the Raft log.
 * @param rows The result of `LATEST_NUMBERS`.
 */
export function withPlainNumbers(
  sql: string,
  rows: ResultRows<typeof LATEST_NUMBERS>,
  dataKey: DataKeyPort,
): Statement {
  const numbers = rows.map((row) => [
    row.call_id,
    decryptForDisplay(dataKey, 'calls.caller', row.caller),
    decryptForDisplay(dataKey, 'calls.dialled', row.dialled),
  ]);
  // If two columns have the same name, the first keeps it.
  const calls = `SELECT value ->> 1 AS caller, value ->> 2 AS dialled, stored.*
    FROM json_each(?) JOIN main.calls stored ON stored.call_id = value ->> 0`;
  return [`WITH calls AS (${calls}) SELECT * FROM (${sql.replace(/;\s*$/, '')})`, JSON.stringify(numbers)];
}
