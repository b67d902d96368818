/** Reserves tasks in the store, so that two agents never get the same one, whichever nodes they use. */
import { nowOf } from '#cluster/base/clock.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext } from '../../base/context.js';
import { CLAIM_MS, type Claim } from './model/merge-tasks.js';
import type { TaskReader } from './task-source.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'task_claims.state': Claim['state'];
  }
}

/** The parameters are the causes of each task, the account, the time before which a claim has expired, the state and the time. */
const CLAIM_FIRST = `INSERT OR REPLACE INTO task_claims (cause, account, state, wall_ms)
  SELECT value, ?2, ?4, ?5 FROM json_each((SELECT task.value FROM json_each(?1) task WHERE NOT EXISTS (
    SELECT 1 FROM json_each(task.value) part CROSS JOIN task_claims ON cause = part.value
      WHERE account <> ?2 AND state = 'taken' AND wall_ms > ?3) ORDER BY task.key LIMIT 1))`;
const OWN = 'SELECT cause FROM task_claims WHERE account = ? AND state = ? AND wall_ms >= ?';

export function readClaims({ store }: DataContext, causes: readonly string[]): Promise<readonly Claim[]> {
  const sql =
    `SELECT cause, account, state, wall_ms AS wallMs FROM task_claims WHERE cause IN ${LISTED}` as const;
  return store.readLatest([sql, JSON.stringify(causes)]);
}

/**
 * Claims all causes of the first task that no colleague has taken. This is one write, however many agents press Next at once.
 * @param tasks The causes of each task. A task without causes needs no claim.
 * @returns The index of that task, or -1.
 */
export async function claimFirst(
  { context: { store, clock }, account: { accountId } }: TaskReader,
  tasks: readonly (readonly string[])[],
  state: Claim['state'],
): Promise<number> {
  if (tasks[0]?.length === 0) return 0;
  const nowWallMs = nowOf(clock);
  await store.write([
    [CLAIM_FIRST, JSON.stringify(tasks), accountId, nowWallMs - CLAIM_MS, state, nowWallMs],
  ]);
  const own = new Set((await store.read([OWN, accountId, state, nowWallMs])).map(({ cause }) => cause));
  return tasks.findIndex((causes) => causes.every((cause) => own.has(cause)));
}

export async function dropClaims({ context, account }: TaskReader, causes: readonly string[]): Promise<void> {
  const sql = `DELETE FROM task_claims WHERE account = ? AND cause IN ${LISTED}`;
  if (causes.length > 0) await context.store.write([[sql, account.accountId, JSON.stringify(causes)]]);
}
