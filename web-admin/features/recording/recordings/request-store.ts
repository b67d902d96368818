/** Reads the requests and reviews that are too old for the identity cache. */
import {
  APPROVAL_KIND,
  type AccountRecord,
  type ApprovalRecord,
} from '#cluster/store/identity/identity-port.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { Statement } from '#cluster/store/store-port.js';
import { mergeApprovals } from '#web-admin/auth/identity-cache.js';
import type { Parts } from './feature.js';
import type { RequestQuery } from './schemas.js';
import { KINDS, REQUEST_READER_ROLES, requestsIn, type AccessRequest } from './model/access-request.js';

const QUERY_TIMEOUT_MS = 5000;

async function readRecords(seals: Seals, statement: Statement): Promise<readonly ApprovalRecord[]> {
  const rows = await seals.readWithHistory('approvals', statement, QUERY_TIMEOUT_MS);
  return rows.map((row) => JSON.parse(row.json) as ApprovalRecord);
}

export function readBreakGlassRecords(seals: Seals): Promise<readonly ApprovalRecord[]> {
  const sql = `SELECT * FROM approvals WHERE ${APPROVAL_KIND} IN (?, ?, ?)`;
  return readRecords(seals, [sql, KINDS.breakGlass, KINDS.recordBreakGlass, KINDS.review]);
}

/** An approved voicemail request is left out, because the Voicemail page lists it as a standing grant. */
export async function listRequests(
  { seals, identity }: Parts,
  account: AccountRecord,
  { whose, before, limit }: RequestQuery,
): Promise<readonly AccessRequest[]> {
  const isAll = whose !== 'own' && REQUEST_READER_ROLES.some((role) => account.roles.includes(role));
  const beforeWallMs = before ?? Number.MAX_SAFE_INTEGER;
  const sql = `SELECT * FROM approvals WHERE requested_wall_ms < ?
    AND (json_extract(json, '$.kind') IN (?, ?)
      OR (json_extract(json, '$.kind') = ? AND json_extract(json, '$.state') <> 'approved'))
    AND (? OR json_extract(json, '$.requestedBy') = ?) ORDER BY requested_wall_ms DESC LIMIT ?`;
  const values = [
    beforeWallMs,
    KINDS.request,
    KINDS.breakGlass,
    KINDS.voicemail,
    Number(isAll),
    account.accountId,
    limit,
  ];
  const stored = await readRecords(seals, [sql, ...values]).catch((error: unknown) => {
    // The cache has the recent requests, so the first page works without the store.
    if (before !== undefined) throw error;
    return [];
  });
  return requestsIn(mergeApprovals(identity.options.cache.approvals, stored))
    .filter(({ record }) => record.requestedWallMs < beforeWallMs)
    .filter(({ record }) => isAll || record.requestedBy === account.accountId)
    .filter(({ record }) => record.kind !== KINDS.voicemail || record.state !== 'approved')
    .slice(0, limit);
}
