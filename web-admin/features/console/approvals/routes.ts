/** Routes for two-person approvals. */
import { requestErrors } from '#cluster/base/request-errors.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import {
  nextApprovalState,
  type ApprovalEvent,
  type ApprovalRefusal,
} from '#web-admin/auth/approval-state.js';
import {
  assertSecondPerson,
  auditDetailOf,
  fileRequest,
  refuseRoles,
  saveApproval,
  subjectOf,
} from '#web-admin/auth/approvals.js';
import { mergeApprovals } from '#web-admin/auth/identity-cache.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { mayRequest, mayDecide, combineApprovals } from '#web-admin/auth/model/approval-actions.js';
import { panelErrors } from '#web-admin/errors.js';
import type { ApprovalAction } from '#web-admin/feature.js';
import type { RouteRegistry, RouteParts } from '#web-admin/http/route-registry.js';
import { listInterested } from '../../platform/accounts/console-overrides.js';
import { viewApproval } from '../../platform/accounts/view-approval.js';

const REFUSALS: Readonly<Record<ApprovalRefusal, string>> = {
  notRequester: 'only the requester can withdraw the request',
  decided: 'the request has already been decided',
  expired: 'the request has expired',
};
const AUDITED = {
  approve: 'approvalGiven',
  refuse: 'approvalRefused',
  withdraw: 'approvalWithdrawn',
} as const;

/**
 * Returns the action of a request.
 * @throws PANEL_NOT_FOUND for an action of another release, which could be approved here but never executed.
 */
function getAction({ features }: RouteParts, kind: string): ApprovalAction {
  const action = combineApprovals(features).get(kind);
  if (action === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'action', id: kind });
  return action;
}

function assertMayDecide(
  identity: Identity,
  record: ApprovalRecord,
  by: string,
  decision: 'approve' | 'refuse',
): void {
  const isOverride = record.kind === 'consoleOverride';
  assertSecondPerson(identity, {
    decision: 'approval',
    approverId: by,
    requesterIds: isOverride ? listInterested(identity, record) : [record.requestedBy],
    request: isOverride || decision === 'refuse' ? undefined : record,
    action: AUDITED[decision],
    subject: record.approvalId,
    detail: auditDetailOf(identity, record),
  });
}

export function addApprovalRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addReading(routes, parts);
  const { identity, clock } = parts;
  /** IDs of the requests whose action is being executed. No other decision on them is accepted meanwhile. */
  const executing = new Set<string>();
  const { cache: known } = identity.options;
  const auditDecision = (
    record: ApprovalRecord,
    by: string,
    decision: keyof typeof AUDITED,
    outcome: AuditEntry['outcome'],
    more: Readonly<Record<string, string>> = {},
  ): void => {
    const detail = { ...auditDetailOf(identity, record), ...more };
    identity.audit(by, AUDITED[decision], record.approvalId, outcome, detail);
  };
  /** Executes the action before the approval is recorded, so that a failed action can be approved again. */
  const execute = async (record: ApprovalRecord, by: string): Promise<void> => {
    const { approvalId } = record;
    executing.add(approvalId);
    try {
      await getAction(parts, record.kind).execute?.(
        parts,
        subjectOf(identity, record),
        record.requestedBy,
        by,
      );
    } catch (error) {
      auditDecision(record, by, 'approve', 'failed');
      throw error;
    } finally {
      executing.delete(approvalId);
    }
  };
  routes.add('POST /api/approvals', async ({ body, session: { account } }) => {
    const { kind, subject } = body;
    const action = getAction(parts, kind);
    const { requesters, about, isKnown } = action;
    if (!mayRequest(action, account.roles)) throw refuseRoles(identity, account, kind, requesters);
    if ((await isKnown?.(parts, subject)) === false)
      throw requestErrors.PANEL_NOT_FOUND({ what: about ?? 'subject', id: subject });
    return viewApproval(identity, fileRequest(identity, account.accountId, body), clock.wallMs());
  });
  routes.add('POST /api/approvals/:approvalId/decision', async ({ params, body, session }) => {
    const record = known.approvals.find((one) => one.approvalId === params.approvalId);
    if (record === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'request', id: params.approvalId });
    if (executing.has(record.approvalId))
      throw panelErrors.PANEL_APPROVAL_REFUSED({ problem: REFUSALS.decided });
    const { accountId: by, roles } = session.account;
    const { decision: kind, note = '' } = body;
    const action = getAction(parts, record.kind);
    if (kind !== 'withdraw' && !mayDecide(action, roles))
      throw refuseRoles(identity, session.account, record.approvalId, action.approvers);
    const event: ApprovalEvent =
      kind === 'withdraw' ? { kind, by } : { kind, by, note: note === '' ? null : note };
    const step = nextApprovalState(record, event, clock.wallMs());
    if (step.refusal !== undefined) {
      auditDecision(record, by, kind, 'refused', { why: step.refusal });
      throw panelErrors.PANEL_APPROVAL_REFUSED({ problem: REFUSALS[step.refusal] });
    }
    if (kind !== 'withdraw') assertMayDecide(identity, record, by, kind);
    if (kind === 'approve') await execute(step.record, by);
    saveApproval(identity, step.record);
    auditDecision(record, by, kind, 'done');
    return viewApproval(identity, step.record, clock.wallMs());
  });
}

function addReading(routes: RouteRegistry, { identity, clock }: RouteParts): void {
  const { cache: known, store } = identity.options;
  routes.add('GET /api/approvals', async ({ query: { before, limit } }) => {
    const wallMs = before ?? Number.MAX_SAFE_INTEGER;
    const older = await store.findApprovals(wallMs, limit).catch((error: unknown) => {
      // The cache has the recent requests, so the first page works without the store. For older pages, report the
      // error.
      if (before !== undefined) throw error;
      return [];
    });
    const recent = known.approvals.filter(({ requestedWallMs }) => requestedWallMs < wallMs);
    const found = mergeApprovals(recent, older).slice(0, limit);
    return found.map((record) => viewApproval(identity, record, clock.wallMs()));
  });
}
