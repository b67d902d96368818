/** Keeps a merge or a restore from bringing back the index of an erased recording. */
import { queryRows } from '../store/result-rows.js';
import type { Statement, StorePort } from '../store/store-port.js';

const PAGE_ROWS = 1000;
const DEADLINE_MS = 120_000;
const LISTED = '(SELECT value FROM json_each(?))';
const OF_LISTED_CALLS = `part_id IN (SELECT part_id FROM recording_parts WHERE call_id IN ${LISTED})`;
const DROP_ERASED = [
  `DELETE FROM recording_copies WHERE ${OF_LISTED_CALLS}`,
  `DELETE FROM recording_keys WHERE ${OF_LISTED_CALLS}`,
  `DELETE FROM recording_parts WHERE call_id IN ${LISTED}`,
  `DELETE FROM rewrapped_calls WHERE call_id IN ${LISTED}`,
];

/** Removes from the index of `target` the recordings that `ledger` has erased since a time. */
export async function dropErased(
  ledger: Pick<StorePort, 'query'>,
  target: StorePort,
  sinceWallMs: number,
): Promise<void> {
  const sql =
    'SELECT call_id FROM expired_recordings WHERE erased_wall_ms >= ? AND call_id > ? ORDER BY call_id LIMIT ?';
  for (let after: string | undefined = ''; after !== undefined;) {
    const statement: Statement<typeof sql> = [sql, sinceWallMs, after, PAGE_ROWS];
    const callIds = (await queryRows(ledger, statement, 'weak', DEADLINE_MS)).map((row) => row.call_id);
    if (callIds.length > 0)
      await target.execute(
        DROP_ERASED.map((drop) => [drop, JSON.stringify(callIds)]),
        DEADLINE_MS,
      );
    after = callIds[PAGE_ROWS - 1];
  }
}
