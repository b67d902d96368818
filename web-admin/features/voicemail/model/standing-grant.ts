/** The statement by which an approver lets a department play its own voicemail. Pure. */
import type { Grant } from '../../../../cluster/contracts/key-vault.js';

const LIFETIME_MS = 365 * 24 * 3_600_000;

export interface StandingTerms {
  readonly grantId: string;
  readonly siteId: string;
  readonly signerId: string;
  readonly department: string;
  readonly notBeforeWallMs: number;
}

/** The browser signs the result, and the server derives the same statement from the terms. */
export function standingGrantOf({
  grantId,
  siteId,
  signerId,
  department,
  notBeforeWallMs,
}: StandingTerms): Grant {
  const expiresWallMs = notBeforeWallMs + LIFETIME_MS;
  return {
    kind: 'voicemail',
    mailbox: department,
    grantId,
    siteId,
    requesterId: signerId,
    fromWallMs: 0,
    toWallMs: expiresWallMs,
    actions: ['play'],
    reason: 'standing grant for voicemail',
    caseNumber: '-',
    notBeforeWallMs,
    expiresWallMs,
    usesMax: 1_000_000,
    isBreakGlass: false,
  };
}
