/** Reserves tasks in the store, so that two agents never get the same one, whichever nodes they use. */
import { nowOf } from '#cluster/base/clock.js';
import type { DataContext } from '../../base/context.js';
import { CLAIM_MS, type Claim } from './model/merge-tasks.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'task_claims.state': Claim['state'];
  }
}

/** The parameters are the causes, the account, and the time before which a claim has expired. */
const OF_OTHERS = `SELECT cause FROM task_claims WHERE cause IN (SELECT value FROM json_each(?1))
  AND account <> ?2 AND state = 'taken' AND wall_ms > ?3`;
const PUT = `INSERT OR REPLACE INTO task_claims (cause, account, state, wall_ms)
  SELECT value, ?2, ?4, ?5 FROM json_each(?1) WHERE NOT EXISTS (${OF_OTHERS})`;
const OWN = `SELECT cause FROM task_claims WHERE cause IN (SELECT value FROM json_each(?1))
  AND account = ?2 AND state = ?3 AND wall_ms >= ?4`;

export function readClaims({ store, clock }: DataContext): Promise<readonly Claim[]> {
  const sql = 'SELECT cause, account, state, wall_ms AS wallMs FROM task_claims WHERE wall_ms > ?';
  return store.readLatest([sql, nowOf(clock) - CLAIM_MS]);
}

/** Sets the claims of all causes, or of none if another account has taken one. @returns Whether they were set. */
export async function putClaims(
  { store, clock }: DataContext,
  account: string,
  causes: readonly string[],
  state: Claim['state'],
): Promise<boolean> {
  const [unique, nowWallMs] = [[...new Set(causes)], nowOf(clock)];
  const listed = JSON.stringify(unique);
  await store.write([[PUT, listed, account, nowWallMs - CLAIM_MS, state, nowWallMs]]);
  return (await store.read([OWN, listed, account, state, nowWallMs])).length === unique.length;
}

export function dropClaims(
  { store }: DataContext,
  account: string,
  causes: readonly string[],
): Promise<void> {
  const sql = 'DELETE FROM task_claims WHERE account = ? AND cause IN (SELECT value FROM json_each(?))';
  return store.write([[sql, account, JSON.stringify(causes)]]);
}
