/** The grant by which two people let named members of a department play its voicemail. Pure. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Grant, GrantApproval, VaultStatus } from '#cluster/contracts/key-vault.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { KINDS } from '../../../recording/recordings/model/access-request.js';

const LIFETIME_MS = 365 * DAY_MS;
const REQUEST_LIFETIME_MS = 7 * DAY_MS;
const RENEWAL_MS = 14 * DAY_MS;

export const RENEWAL_REASONS = ['keyRevoked', 'expiring'] as const;

export interface StandingGrant {
  readonly grant: Grant;
  readonly approval: GrantApproval;
  readonly approverId: string;
  readonly listenerIds: readonly string[];
}

interface StandingTerms extends Pick<Grant, 'grantId' | 'siteId' | 'requesterId'> {
  readonly mailbox: string;
  readonly listenerIds: readonly string[];
}

export function planGrantRequest(terms: StandingTerms, nowWallMs: number): ApprovalRecord {
  const grant: Grant = {
    kind: 'voicemail',
    ...terms,
    fromWallMs: 0,
    toWallMs: nowWallMs + LIFETIME_MS,
    actions: ['play'],
    reason: 'standing grant for voicemail',
    caseNumber: '-',
    notBeforeWallMs: nowWallMs,
    expiresWallMs: nowWallMs + LIFETIME_MS,
    usesMax: 1_000_000,
    isBreakGlass: false,
  };
  return {
    approvalId: terms.grantId,
    revision: 1,
    kind: KINDS.voicemail,
    summary: terms.mailbox,
    reason: '',
    details: { grant: JSON.stringify(grant), departments: JSON.stringify([terms.mailbox]) },
    requestedBy: terms.requesterId,
    requestedWallMs: nowWallMs,
    expiresWallMs: nowWallMs + REQUEST_LIFETIME_MS,
    state: 'pending',
    decidedBy: null,
    decidedWallMs: null,
    decisionNote: null,
  };
}

/** A role that sees all departments is not enough. */
export function isMember({ roles, departments, isDisabled }: AccountRecord, department: string): boolean {
  return !isDisabled && departments.includes(department) && AGENT_ROLES.some((role) => roles.includes(role));
}

/** After a reset, the account may be in other hands than those that the signers meant. */
export function mayPlay(account: AccountRecord, { grant, listenerIds }: StandingGrant): boolean {
  return (
    listenerIds.includes(account.accountId) &&
    isMember(account, grant.mailbox ?? '') &&
    (account.reset?.wallMs ?? 0) < grant.notBeforeWallMs
  );
}

export function findRenewalReason(
  { grant, approval }: StandingGrant,
  vaults: readonly VaultStatus[],
  nowWallMs: number,
): (typeof RENEWAL_REASONS)[number] | undefined {
  const keyIds = [approval.credentialId, approval.cosignature?.credentialId];
  const keys = vaults.flatMap(({ approvers }) => approvers);
  if (keys.some(({ credential, state }) => state === 'revoked' && keyIds.includes(credential.credentialId)))
    return 'keyRevoked';
  return grant.expiresWallMs - nowWallMs < RENEWAL_MS ? 'expiring' : undefined;
}
