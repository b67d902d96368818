/** The standing grants that two people have signed. Every function may throw STORE_... */
import type { Grant, GrantApproval } from '#cluster/contracts/key-vault.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import type { Parts } from './feature.js';
import type { StandingGrant } from './model/standing-grant.js';

/** Returns the grants that have neither expired nor been revoked. */
export async function readStandingGrants(parts: Parts): Promise<readonly StandingGrant[]> {
  return (await parts.seals.read('voicemail_grants', 'latest'))
    .filter((row) => row.revoked_wall_ms === null && row.expires_wall_ms > parts.clock.wallMs())
    .toSorted((a, b) => b.expires_wall_ms - a.expires_wall_ms)
    .flatMap((row) => {
      const grant = JSON.parse(row.statement) as Grant;
      const { listenerIds } = grant;
      // No vault honours a grant without listeners, which a restore of old rows can bring back.
      if (listenerIds === undefined) return [];
      const approval = JSON.parse(row.approval) as GrantApproval;
      return [{ grant, approval, approverId: String(row.approved_by), listenerIds }];
    });
}

/** Puts the grant of an approved request in the place of its department's earlier one. Idempotent. */
export async function addStandingGrant(
  parts: Parts,
  grant: Grant,
  { details, decidedBy }: ApprovalRecord,
): Promise<void> {
  const { grantId, mailbox = '', expiresWallMs } = grant;
  await parts.seals.add('voicemail_grants', {
    grant_id: grantId,
    department: mailbox,
    statement: JSON.stringify(grant),
    approval: details['approval'] as string,
    expires_wall_ms: expiresWallMs,
    revoked_wall_ms: null,
    approved_by: decidedBy,
    legacy_listeners: null,
  });
  await revokeStandingGrant(parts, mailbox, grantId);
  parts.identity.audit(decidedBy ?? '', 'voicemailGranted', mailbox, 'done', { grantId });
}

export async function revokeStandingGrant(
  { seals, clock }: Parts,
  department: string,
  exceptGrantId = '',
): Promise<void> {
  for (const row of await retryDuringElection(clock, () => seals.read('voicemail_grants', 'weak')))
    if (row.department === department && row.grant_id !== exceptGrantId && row.revoked_wall_ms === null)
      await seals.setOnce('voicemail_grants', row, { revoked_wall_ms: Math.floor(clock.wallMs()) });
}
