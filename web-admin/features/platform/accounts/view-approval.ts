/** Presents a request for two-person approval. */
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { approvalStateOf } from '#web-admin/auth/approval-state.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { isUsable, partiesOf, subjectOf } from '#web-admin/auth/approvals.js';
import type { ApprovalView } from './schemas.js';

function viewOutcome(identity: Identity, record: ApprovalRecord): Pick<ApprovalView, 'outcome' | 'problem'> {
  const { digest = '', outcome, usedOn, problem = '' } = record.details;
  if (outcome === 'failed') return usedOn === undefined ? { outcome, problem } : { outcome: 'applied' };
  if (outcome === 'applied' || outcome === 'lapsed') return { outcome };
  return digest !== '' && (usedOn !== undefined || isUsable(identity, record)) ? { outcome: 'applying' } : {};
}

export function viewApproval(identity: Identity, record: ApprovalRecord, nowWallMs: number): ApprovalView {
  const { approvalId, revision, kind, reason, requestedBy, requestedWallMs, expiresWallMs } = record;
  const { decidedBy, decidedWallMs, decisionNote } = record;
  const { name: subjectName } = record.details;
  const [, ...authorIds] = partiesOf(record);
  const { cache } = identity.options;
  return {
    approvalId,
    revision,
    kind,
    reason,
    requestedBy,
    requestedWallMs,
    expiresWallMs,
    decidedBy,
    decidedWallMs,
    decisionNote,
    state: approvalStateOf(record, nowWallMs),
    isUsable: isUsable(identity, record),
    ...viewOutcome(identity, record),
    subject: subjectOf(identity, record),
    ...(subjectName !== undefined && { subjectName }),
    ...(authorIds.length > 0 && { authorIds }),
    requestedByName: cache.nameOf(requestedBy),
    decidedByName: decidedBy === null ? null : cache.nameOf(decidedBy),
  };
}
