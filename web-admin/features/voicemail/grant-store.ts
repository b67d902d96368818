/** The standing grants that two people have signed. Every function may throw STORE_... */
import type { Grant, GrantApproval } from '../../../cluster/contracts/key-vault.js';
import type { ApprovalRecord } from '../../../cluster/store/identity/identity-port.js';
import type { Statement } from '../../../cluster/store/store-port.js';
import type { RouteParts } from '../../http/route-registry.js';
import { read, write } from '../tickets/ticket-store.js';
import type { StandingGrant } from './model/standing-grant.js';

function planRevocation({ clock }: RouteParts, department: string, exceptGrantId: string): Statement {
  const sql = `UPDATE voicemail_grants SET revoked_wall_ms = ?
    WHERE department = ? AND grant_id <> ? AND revoked_wall_ms IS NULL`;
  return [sql, Math.floor(clock.wallMs()), department, exceptGrantId];
}

/** Returns the grants that have neither expired nor been revoked. */
export async function readStandingGrants(parts: RouteParts): Promise<readonly StandingGrant[]> {
  const sql = `SELECT * FROM voicemail_grants WHERE revoked_wall_ms IS NULL AND expires_wall_ms > ?
    ORDER BY expires_wall_ms DESC`;
  return (await read(parts, [sql, Math.floor(parts.clock.wallMs())])).map((row) => {
    const grant = JSON.parse(String(row['statement'])) as Grant;
    const approverId = row['approved_by'];
    return {
      grant,
      approval: JSON.parse(String(row['approval'])) as GrantApproval,
      approverId: typeof approverId === 'string' ? approverId : undefined,
      listenerIds: grant.listenerIds ?? (JSON.parse(String(row['legacy_listeners'] ?? '[]')) as string[]),
    };
  });
}

/** Puts the grant of an approved request in the place of its department's earlier one. Idempotent. */
export async function addStandingGrant(
  parts: RouteParts,
  grant: Grant,
  { details, decidedBy }: ApprovalRecord,
): Promise<void> {
  const { grantId, mailbox = '', expiresWallMs } = grant;
  const sql = `INSERT INTO voicemail_grants (grant_id, department, statement, approval, expires_wall_ms, approved_by)
    VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;
  await write(parts, [
    [sql, grantId, mailbox, JSON.stringify(grant), details['approval'] ?? null, expiresWallMs, decidedBy],
    planRevocation(parts, mailbox, grantId),
  ]);
  parts.identity.audit(decidedBy ?? '', 'voicemailGranted', mailbox, 'done', { grantId });
}

export async function revokeStandingGrant(parts: RouteParts, department: string): Promise<void> {
  await write(parts, [planRevocation(parts, department, '')]);
}
