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
 * Disables an account that either site has disabled, unless the DR site knew that and has enabled it since. The revision
 * exceeds both sites', because a panel's cache keeps the highest revision that it has seen.
 */
export function planDisabledAccount(
  row: Row,
  known: Row | undefined,
  replicatedWallMs: number,
): readonly Statement[] {
  if (known === undefined) return [];
  const old = JSON.parse(String(row['json'])) as AccountRecord;
  const current = JSON.parse(String(known['json'])) as AccountRecord;
  const isSuperseded =
    current.revision > old.revision && (current.isDisabled || old.changedWallMs < replicatedWallMs);
  if (old.isDisabled === current.isDisabled || isSuperseded) return [];
  const sql = `UPDATE accounts SET revision = MAX(revision, ?) + 1,
    json = json_set(json, '$.isDisabled', json('true'), '$.revision', MAX(revision, ?) + 1) WHERE account_id = ?`;
  return [[sql, old.revision, old.revision, String(row['account_id'])]];
}

/** Keeps the later statement about a patient's death, even if the other site's record is newer as a whole. */
export function planVitalState(row: Row, known: Row | undefined, isReplaced: boolean): readonly Statement[] {
  if (known === undefined) return [];
  const vitalOf = ({ fields }: Row) => {
    const { isDeceased, deathDate = null, vitalWallMs = -1 } = JSON.parse(String(fields)) as Row;
    return { isDeceased, deathDate, vitalWallMs: Number(vitalWallMs) };
  };
  const [kept, dropped] = isReplaced ? [vitalOf(row), vitalOf(known)] : [vitalOf(known), vitalOf(row)];
  if (dropped.vitalWallMs <= kept.vitalWallMs) return [];
  // The new revision makes a concurrent update of the patient start again.
  const sql = `UPDATE his_patients SET fields = json_set(json_patch(fields, ?), '$.revision', IFNULL(fields ->> 'revision', 0) + 1)
    WHERE ref = ? AND IFNULL(fields ->> 'vitalWallMs', -1) < ?`;
  return [[sql, JSON.stringify(dropped), String(row['ref']), dropped.vitalWallMs]];
}
