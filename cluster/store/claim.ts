/**
 * Leases rows of work to one process. A process may act on a row only after it has read its own claim back from the
 * leader, and must record the outcome with `WHERE claim = ?`.
 */
import { randomUUID } from 'node:crypto';
import type { ResultRows } from './result-rows.js';
import type { Row, Statement } from './store-port.js';

/** Work that must never happen twice, such as an SMS. The table has the columns `claim`, `state` and `problem`. */
export interface AtMostOnce<Table extends string = string> {
  readonly onExpiry: 'markUnknown';
  readonly table: Table;
  /** A claim moves a row from `waiting` to this state, and its expiry moves it on to `unknown`. */
  readonly claimedState: string;
  /** SQL for the wall time at which a row's claim expires. */
  readonly expiry: string;
  /** Further assignments for a row whose claim has expired. */
  readonly setOnExpiry?: string;
}

/** Work that is safe to repeat. The table has the columns `claim` and `due_wall_ms`. */
interface AtLeastOnce<Table extends string> {
  readonly onExpiry: 'retry';
  readonly table: Table;
  /** A claim postpones the row's due time to this one. */
  readonly untilWallMs: number;
  /** SQL that excludes the finished rows, if the table keeps them. It should match an index. */
  readonly isPending?: string;
}

interface ClaimRequest {
  /** Each selection adds rows until the claim has `limit` rows in all. The default is one row. */
  readonly selections: readonly { readonly where: Statement; readonly limit?: Statement }[];
  readonly orderBy?: string;
  /** Further assignments for a claimed row. */
  readonly set?: Statement;
}

interface ClaimStore {
  write(statements: readonly Statement[]): Promise<void>;
  /** Reads from the leader. */
  read(statement: Statement): Promise<readonly Row[]>;
}

/**
 * Claims the selected rows that are free.
 * @throws The errors of the store. Rows may then have been claimed, and their claim expires.
 */
export async function claimDue<Table extends string>(
  store: ClaimStore,
  work: AtMostOnce<Table> | AtLeastOnce<Table>,
  nowWallMs: number,
  { selections, orderBy = 'rowid', set }: ClaimRequest,
): Promise<{ readonly claim: string; readonly rows: ResultRows<`SELECT * FROM ${Table}`> }> {
  const { table } = work;
  const claim = randomUUID();
  const [isFree, taken] =
    work.onExpiry === 'retry'
      ? [`due_wall_ms <= ${String(nowWallMs)}`, `due_wall_ms = ${String(work.untilWallMs)}`]
      : ["state = 'waiting'", `state = '${work.claimedState}'`];
  const pending = `FROM ${table} WHERE ${work.onExpiry === 'retry' ? (work.isPending ?? 'true') : 'true'}`;
  const held = `${pending} AND ${taken} AND claim = ?`;
  const [assignments, ...assigned] = set ?? [];
  await store.write(
    selections.map(({ where: [condition, ...values], limit: [count, ...counted] = ['1'] }): Statement => [
      // The limit counts what this claim already has, so the statement is safe to repeat after a lost response.
      `UPDATE ${table} SET claim = ?, ${[taken, assignments ?? []].flat().join(', ')}
        WHERE rowid IN (SELECT rowid ${pending} AND ${isFree} AND (${condition}) ORDER BY ${orderBy}
          LIMIT MAX(0, (${count}) - (SELECT COUNT(*) ${held})))`,
      claim,
      ...assigned,
      ...values,
      ...counted,
      claim,
    ]),
  );
  const rows = await store.read([`SELECT * ${held} ORDER BY ${orderBy}`, claim]);
  return { claim, rows: rows as ResultRows<`SELECT * FROM ${Table}`> };
}

/** Gives up the claims that have expired. The work may have been done, so it never waits again. */
export function planExpiry(
  { table, claimedState, expiry, setOnExpiry }: AtMostOnce,
  nowWallMs: number,
): Statement {
  const problem = `problem = 'the ${claimedState} node stopped before it recorded the outcome'`;
  return [
    `UPDATE ${table} SET state = 'unknown', ${[problem, setOnExpiry ?? []].flat().join(', ')}
      WHERE state = '${claimedState}' AND ${expiry} <= ?`,
    nowWallMs,
  ];
}
