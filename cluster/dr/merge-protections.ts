/** The parts of a merge that protect a person and that cannot be done by choosing one version of a row. */
import type { AccountRecord } from '../store/identity/identity-port.js';
import type { Row, Statement, StorePort } from '../store/store-port.js';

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

const keepListed = (path: string): string =>
  `'${path}', json((SELECT json_group_array(value) FROM json_each(accounts.json, '${path}') WHERE value IN ${LISTED}))`;
const RESTRICT_ACCOUNT = `UPDATE accounts SET revision = MAX(revision, ?) + 1,
  json = json_set(json, '$.revision', MAX(revision, ?) + 1, '$.isDisabled', json(iif(? OR json ->> 'isDisabled', 'true', 'false')),
    ${keepListed('$.roles')}, ${keepListed('$.departments')}) WHERE account_id = ?`;

/** Removes from the index of `target` the recordings that `ledger` has erased since a time. */
export async function dropErased(ledger: StorePort, target: StorePort, sinceWallMs: number): Promise<void> {
  const sql =
    'SELECT call_id FROM expired_recordings WHERE erased_wall_ms >= ? AND call_id > ? ORDER BY call_id LIMIT ?';
  for (let after: string | undefined = ''; after !== undefined;) {
    const statement: Statement = [sql, sinceWallMs, after, PAGE_ROWS];
    const callIds = (await ledger.query(statement, 'weak', DEADLINE_MS)).map((row) => String(row['call_id']));
    if (callIds.length > 0)
      await target.execute(
        DROP_ERASED.map((drop) => [drop, JSON.stringify(callIds)]),
        DEADLINE_MS,
      );
    after = callIds[PAGE_ROWS - 1];
  }
}

/**
 * Leaves an account only the access that it has at both sites, unless the DR site knew the old site's version and has changed
 * it since. The revision exceeds both sites', because a panel's cache keeps the highest revision that it has seen.
 */
export function planAccount(
  row: Row,
  known: Row | undefined,
  replicatedWallMs: number,
): readonly Statement[] {
  if (known === undefined) return [];
  const old = JSON.parse(String(row['json'])) as AccountRecord;
  const current = JSON.parse(String(known['json'])) as AccountRecord;
  const isNeeded =
    current.revision > old.revision
      ? old.changedWallMs >= replicatedWallMs && hasMoreAccess(current, old)
      : hasMoreAccess(current, old) || hasMoreAccess(old, current);
  if (!isNeeded) return [];
  const lists = [old.roles, old.departments].map((list) => JSON.stringify(list));
  return [
    [RESTRICT_ACCOUNT, old.revision, old.revision, old.isDisabled, ...lists, String(row['account_id'])],
  ];
}

function hasMoreAccess(one: AccountRecord, other: AccountRecord): boolean {
  return (
    (other.isDisabled && !one.isDisabled) ||
    one.roles.some((role) => !other.roles.includes(role)) ||
    one.departments.some((id) => !other.departments.includes(id))
  );
}
