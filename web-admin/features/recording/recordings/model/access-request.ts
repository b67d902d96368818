/**
 * Requests for access to recordings. They are stored as two-person approvals, so they replicate between the panels and
 * work without a quorum. Pure.
 */
import type { Approval, Grant, GrantApproval } from '#cluster/contracts/key-vault.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import type { Role } from '#cluster/schema/roles.js';

export const APPROVER_ROLES = [
  'complianceOfficer',
  'dutyManager',
  'securityAdministrator',
] as const satisfies readonly Role[];
/** Roles that see the requests of all users. */
export const REQUEST_READER_ROLES = [
  ...APPROVER_ROLES,
  'auditor',
  'auditAdministrator',
] as const satisfies readonly Role[];

/** The approval kinds of this feature. */
export const KINDS = {
  request: 'recordingAccess',
  breakGlass: 'breakGlass',
  /** The request for a department's standing grant. Once approved, the grant is kept by the voicemail feature. */
  voicemail: 'voicemailGrant',
  /** Break-glass access to a patient's reports and medical record, which is reviewed in the same way. */
  recordBreakGlass: 'patientRecordBreakGlass',
  review: 'breakGlassReview',
} as const;

export function isRecordingKind(kind: string): boolean {
  return Object.values<string>(KINDS).includes(kind);
}

/** `unsigned`: the requester has yet to sign. `pending`: an approver has. */
export const REQUEST_STATES = [
  'unsigned',
  'pending',
  'approved',
  'refused',
  'withdrawn',
  'revoked',
  'expired',
] as const;
export type RequestState = (typeof REQUEST_STATES)[number];

export interface AccessRequest {
  readonly record: ApprovalRecord;
  readonly grant: Grant;
  readonly requesterSignature: Approval | undefined;
  /** What a vault is sent. Present once the request has been approved. */
  readonly approval: GrantApproval | undefined;
  /** The departments that have or had the calls. Empty for a time range across all departments. */
  readonly departments: readonly string[];
  /** When the recording started. Undefined for a time range. */
  readonly recordedWallMs: number | undefined;
  readonly revokedBy: string | undefined;
}

/** Returns the requests among approval records of any kind. */
export function requestsIn(records: readonly ApprovalRecord[]): readonly AccessRequest[] {
  return records.flatMap((record) => {
    const {
      grant: statement,
      signature,
      approval,
      departments = '[]',
      recordedWallMs,
      revokedBy,
    } = record.details;
    if (!isRecordingKind(record.kind) || statement === undefined) return [];
    const grant = JSON.parse(statement) as Grant;
    const requesterSignature = signature === undefined ? undefined : (JSON.parse(signature) as Approval);
    return {
      record,
      grant,
      requesterSignature,
      approval: approval === undefined ? undefined : (JSON.parse(approval) as GrantApproval),
      departments: JSON.parse(departments) as string[],
      recordedWallMs: recordedWallMs === undefined ? undefined : Number(recordedWallMs),
      revokedBy,
    };
  });
}

export function stateOf(
  { record, grant, requesterSignature, revokedBy }: AccessRequest,
  nowWallMs: number,
): RequestState {
  if (revokedBy !== undefined) return 'revoked';
  if (record.state !== 'pending' && record.state !== 'approved') return record.state;
  if (nowWallMs >= record.expiresWallMs) return 'expired';
  return requesterSignature === undefined && !grant.isBreakGlass ? 'unsigned' : record.state;
}

export interface RecordingSpan {
  readonly callId: string;
  readonly startedWallMs: number;
  readonly endedWallMs: number;
}

/** Returns true if the grant includes some of the recording. */
export function covers(
  grant: Pick<Grant, 'callIds' | 'fromWallMs' | 'toWallMs'>,
  { callId, startedWallMs, endedWallMs }: RecordingSpan,
): boolean {
  const isListed = grant.callIds?.includes(callId) ?? true;
  return isListed && startedWallMs < grant.toWallMs && endedWallMs > grant.fromWallMs;
}

/** Returns a user's requests for a recording: approved ones, pending ones, unsigned ones, then the rest, each newest first. */
export function requestsFor(
  requests: readonly AccessRequest[],
  accountId: string,
  recording: RecordingSpan,
  nowWallMs: number,
): readonly AccessRequest[] {
  const rank = (request: AccessRequest): number =>
    ['unsigned', 'pending', 'approved'].indexOf(stateOf(request, nowWallMs));
  return requests
    .filter(
      ({ grant }) => grant.kind === 'grant' && grant.requesterId === accountId && covers(grant, recording),
    )
    .sort((a, b) => rank(b) - rank(a) || b.record.requestedWallMs - a.record.requestedWallMs);
}

/** The review of a break-glass access is a record of its own, so that it can exist without the request. */
export function reviewIdOf(grantId: string): string {
  return `review-${grantId}`;
}
