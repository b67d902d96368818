/**
 * State machine of a two-person approval. approvals.ts decides who counts as another user. Pure.
 *
 *     request -> pending --approve, by another user----> approved
 *                   |  \--refuse, by another user------> refused
 *                   |--withdraw, by the requester------> withdrawn
 *                   \--deadline passes: reported as expired; nothing is written
 *
 *   | state | meaning |
 *   |---|---|
 *   | pending | waiting for a second user |
 *   | approved, refused, withdrawn | final |
 *   | expired | still `pending` at the deadline; final |
 */
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';

export type ApprovalStateName = ApprovalRecord['state'] | 'expired';

export type ApprovalEvent =
  | { readonly kind: 'approve'; readonly by: string; readonly note: string | null }
  | { readonly kind: 'refuse'; readonly by: string; readonly note: string | null }
  | { readonly kind: 'withdraw'; readonly by: string };

export type ApprovalRefusal = 'notRequester' | 'decided' | 'expired';

export type ApprovalStep =
  | { readonly record: ApprovalRecord; readonly refusal?: undefined }
  | { readonly record?: undefined; readonly refusal: ApprovalRefusal };

export function approvalStateOf(record: ApprovalRecord, nowWallMs: number): ApprovalStateName {
  return record.state === 'pending' && nowWallMs >= record.expiresWallMs ? 'expired' : record.state;
}

const DECISIONS = { approve: 'approved', refuse: 'refused', withdraw: 'withdrawn' } as const;

export function nextApprovalState(
  record: ApprovalRecord,
  event: ApprovalEvent,
  nowWallMs: number,
): ApprovalStep {
  const state = approvalStateOf(record, nowWallMs);
  if (state === 'expired') return { refusal: 'expired' };
  if (state !== 'pending') return { refusal: 'decided' };
  const isRequester = event.by === record.requestedBy;
  if (event.kind === 'withdraw' && !isRequester) return { refusal: 'notRequester' };
  return {
    record: {
      ...record,
      revision: record.revision + 1,
      state: DECISIONS[event.kind],
      decidedBy: event.by,
      decidedWallMs: Math.floor(nowWallMs),
      decisionNote: event.kind === 'withdraw' ? null : event.note,
    },
  };
}
