/** Queries the CDRs in a lab site's store from a node, because no other host has a certificate. */
import type { Box } from '#ops/tooling/lab/box.js';
import { assert } from '../assert.js';
import { notYet, waitFor } from '../wait.js';
import { requestStore, type SiteNodeId } from './test-box.js';
import { findFileText } from '#cluster/base/durable-file.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LATEST_NUMBERS, withPlainNumbers } from '#ops/cli/plain-numbers.js';

export type Rows = readonly (readonly unknown[])[];

/**
 * Timeout for a CDR to appear. A write sent to a failed store node is retried after 3 s and may then run into an
 * election.
 */
const WRITE_TIMEOUT_MS = 15_000;

/**
 * Runs a query through `node` with strong consistency and returns the rows. The query can read and compare
 * `calls.caller` and `calls.dialled` as if they were not encrypted.
 */
export async function queryStore(box: Box, sql: string, node: SiteNodeId): Promise<Rows> {
  if (!/\b(caller|dialled)\b/.test(sql)) return send(box, [sql], node, 'strong');
  const stored = await send(box, [LATEST_NUMBERS], node, 'strong');
  const rows = stored.map(([call_id, caller, dialled]) => ({
    call_id: String(call_id),
    caller: String(caller),
    dialled: String(dialled),
  }));
  // The key may have been rotated, or a test may have removed the node's copy.
  const ofNode = await findFileText(`${await box.rootOf(node)}/etc/wardline/pki/admin-data-key`);
  return send(box, withPlainNumbers(sql, rows, DataKey.parse(box.dataKey + (ofNode ?? ''))), node, 'weak');
}

async function send(box: Box, statement: Statement, node: SiteNodeId, level: string): Promise<Rows> {
  const response = await requestStore(box, node, { path: `db/query?level=${level}`, body: [statement] });
  const { results, error } = JSON.parse(response) as {
    results: readonly { readonly values?: Rows; readonly error?: string }[];
    error?: string;
  };
  const [result] = results;
  // Without a leader, rqlite returns a top-level error and an empty result list.
  const problem = error ?? result?.error;
  if (problem !== undefined) throw new Error(problem);
  return result?.values ?? [];
}

/**
 * Asserts that the callers whose numbers contain `digits` have `calls` CDRs in total, all of them closed.
 * @returns Rows of caller and end reason, sorted by caller.
 */
export async function findClosedRecords(
  query: (sql: string) => Promise<Rows>,
  digits: string,
  calls: number,
): Promise<Rows> {
  const sql = `SELECT caller, end_reason FROM calls WHERE caller LIKE '%${digits}%' ORDER BY caller`;
  const rows = await waitFor(
    'the CDRs are closed',
    async () => {
      const found = await query(sql);
      return found.length >= calls && found.every(([, reason]) => reason !== null) ? found : notYet(found);
    },
    { deadlineMs: WRITE_TIMEOUT_MS },
  );
  assert.is(rows.length, calls);
  return rows;
}
