/**
 * Grants for a patient's reports and medical record. Like those for recordings, they are stored as two-person
 * approvals, so they replicate between the panels and work without a quorum. Pure.
 */
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { KINDS } from '../../../recording/recordings/model/access-request.js';

export const RECORD_REQUEST_KIND = 'patientRecord';

/** The reason is chosen from a list, because approvals and the audit log are not encrypted. */
export const PURPOSES = ['resultQuery', 'medicationQuery', 'complaint', 'urgentCare'] as const;

/** How long a request waits for a decision, and how long a grant then lasts. */
export const GRANT_MINUTES = 15;
export const GRANT_MS = GRANT_MINUTES * 60_000;

export const ACCESS_STATES = ['none', 'pending', 'refused', 'granted'] as const;

export interface RecordAccess {
  readonly state: (typeof ACCESS_STATES)[number];
  /** When the state reverts to `none`. */
  readonly untilWallMs: number;
  readonly grantId: string;
}

const NO_ACCESS: RecordAccess = { state: 'none', untilWallMs: 0, grantId: '' };

function accessOf({ approvalId, state, decidedWallMs, expiresWallMs }: ApprovalRecord): RecordAccess {
  if (state === 'withdrawn') return NO_ACCESS;
  return {
    state: state === 'approved' ? 'granted' : state,
    untilWallMs: decidedWallMs === null ? expiresWallMs : decidedWallMs + GRANT_MS,
    grantId: approvalId,
  };
}

/**
 * Returns a user's access to one patient: a valid grant if there is one, otherwise the state of the latest request.
 * @param approvals Newest first.
 */
export function decideAccess(
  approvals: readonly ApprovalRecord[],
  accountId: string,
  patientRef: string,
  nowWallMs: number,
): RecordAccess {
  const current = approvals
    .filter(({ kind }) => kind === RECORD_REQUEST_KIND || kind === KINDS.recordBreakGlass)
    .filter(({ requestedBy, details }) => requestedBy === accountId && details['patient'] === patientRef)
    .map(accessOf)
    .filter(({ untilWallMs }) => nowWallMs < untilWallMs);
  return current.find(({ state }) => state === 'granted') ?? current[0] ?? NO_ACCESS;
}
