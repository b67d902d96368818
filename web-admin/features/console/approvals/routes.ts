/** Routes for two-person approvals. */
import Type from 'typebox';
import { filled, strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import {
  approvalStateOf,
  nextApprovalState,
  type ApprovalEvent,
  type ApprovalRefusal,
} from '#web-admin/auth/approval-state.js';
import {
  assertSecondPerson,
  auditDetailOf,
  fileRequest,
  partiesOf,
  refuseRoles,
  saveApproval,
  subjectOf,
} from '#web-admin/auth/approvals.js';
import { mergeApprovals } from '#web-admin/auth/identity-cache.js';
import type { Identity } from '#web-admin/auth/identity.js';
import {
  APPROVAL_READERS,
  APPROVAL_ROLES,
  DECIDERS,
  mayDecide,
  mayRequest,
  type ApprovalKind,
} from '#web-admin/auth/model/approval-actions.js';
import { panelErrors } from '#web-admin/errors.js';
import type { BoundAction } from '#web-admin/feature.js';
import { routeWith } from '#web-admin/http/route.js';
import { listInterested } from '../../platform/accounts/console-overrides.js';
import { ApprovalView } from '../../platform/accounts/schemas.js';
import { viewApproval } from '../../platform/accounts/view-approval.js';
import { APPROVAL_NOTICE } from '../../platform/alerts/model/alerts.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { listWaiting } from './waiting.js';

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

const approvalParams = Type.Object({ approvalId: text(40, requestHints.approvalId.en) }, strict);

/** Pagination parameters; results are newest first. */
const pageQuery = Type.Object(
  {
    before: Type.Optional(Type.Integer({ minimum: 0, description: requestHints.unixTime.en })),
    limit: Type.Integer({
      minimum: 1,
      maximum: 500,
      default: 100,
      description: requestHints.upTo500.en,
    }),
  },
  strict,
);

/**
 * Returns the action of a request.
 * @throws PANEL_NOT_FOUND for an action of another release, which could be approved here but never executed.
 */
function getAction({ approvalActions }: Parts, kind: string): BoundAction {
  const action = approvalActions.get(kind);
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
    requesterIds: isOverride ? listInterested(identity, record) : partiesOf(record),
    request: isOverride || decision === 'refuse' ? undefined : record,
    action: AUDITED[decision],
    subject: record.approvalId,
    detail: auditDetailOf(identity, record),
  });
}

function auditDecision(
  { identity }: Parts,
  record: ApprovalRecord,
  by: string,
  decision: keyof typeof AUDITED,
  outcome: AuditEntry['outcome'],
  more: Readonly<Record<string, string>> = {},
): void {
  const detail = { ...auditDetailOf(identity, record), ...more };
  identity.audit(by, AUDITED[decision], record.approvalId, outcome, detail);
}

/** Executes the action before the approval is recorded, so that a failed action can be approved again. */
async function execute(
  parts: Parts,
  executing: Set<string>,
  record: ApprovalRecord,
  by: string,
): Promise<void> {
  const { identity } = parts;
  const { approvalId } = record;
  executing.add(approvalId);
  try {
    await getAction(parts, record.kind).execute?.(subjectOf(identity, record), record.requestedBy, by);
  } catch (error) {
    auditDecision(parts, record, by, 'approve', 'failed');
    throw error;
  } finally {
    executing.delete(approvalId);
  }
}

/** A reason that the approver may have read is never replaced. */
function lacksReason({ options }: Identity, { kind, reason }: ApprovalRecord): boolean {
  return reason === '' && options.approvalRules.get(kind)?.isRepeated === true;
}

export function setUp(parts: Parts) {
  parts.alerts.addNotices(APPROVAL_NOTICE, () => listWaiting(parts.identity));
  parts.schedule({
    name: 'approved-changes',
    scope: 'site',
    cron: '*/30 * * * * *',
    run: () => parts.pendingChanges.applyDue(),
  });
  /** IDs of the requests whose action is being executed. No other decision on them is accepted meanwhile. */
  const executing = new Set<string>();
  return { executing };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export function routes(kinds: ApprovalKind[]) {
  return {
    'GET /api/approvals': route({
      summary: 'List pending and decided approval requests, newest first',
      access: APPROVAL_READERS,
      priority: 'essential',
      query: pageQuery,
      response: Type.Array(ApprovalView),
      async handle({ identity, clock, query: { before, limit } }) {
        const wallMs = before ?? Number.MAX_SAFE_INTEGER;
        const older = await identity.options.store.findApprovals(wallMs, limit).catch((error: unknown) => {
          // The cache has the recent requests, so the first page works without the store. For older pages, report the
          // error.
          if (before !== undefined) throw error;
          return [];
        });
        const recent = identity.options.cache.approvals.filter(
          ({ requestedWallMs }) => requestedWallMs < wallMs,
        );
        const found = mergeApprovals(recent, older).slice(0, limit);
        return found.map((record) => viewApproval(identity, record, clock.wallMs()));
      },
    }),
    'POST /api/approvals': route({
      summary: 'Request approval from a second person',
      access: APPROVAL_ROLES,
      priority: 'essential',
      body: Type.Object(
        {
          kind: Type.Enum(kinds, {
            description: fillHint(requestHints.use, { choices: kinds.join(' or ') }),
          }),
          /** For an action that is executed automatically, the ID of its target. */
          subject: text(200, hints.requestedAction.en),
          reason: text(500, requestHints.reason500.en),
          hours: Type.Integer({
            minimum: 1,
            maximum: 168,
            description: requestHints.approvalHours.en,
          }),
        },
        strict,
      ),
      response: ApprovalView,
      async handle({ parts, identity, clock, account, body }) {
        const { kind, subject } = body;
        const action = getAction(parts, kind);
        const { requesters, about, isKnown, nameOf, listAuthors } = action;
        if (!mayRequest(action, account.roles)) throw refuseRoles(identity, account, kind, requesters);
        if ((await isKnown?.(subject)) === false)
          throw requestErrors.PANEL_NOT_FOUND({ what: about ?? 'subject', id: subject });
        const record = fileRequest(identity, account.accountId, {
          ...body,
          name: await nameOf?.(subject),
          authorIds: await listAuthors?.(subject),
        });
        return viewApproval(identity, record, clock.wallMs());
      },
    }),
    'POST /api/approvals/:approvalId/reason': route({
      summary: 'Give the reason for your own request that PANEL_APPROVAL_REQUIRED has named, once',
      access: [...DECIDERS, 'supervisor'],
      priority: 'essential',
      params: approvalParams,
      body: Type.Object({ reason: filled(500, requestHints.reason500.en) }, strict),
      handle({ identity, clock, account, params: { approvalId }, body: { reason }, audit }) {
        const record = identity.options.cache.approvals.find((one) => one.approvalId === approvalId);
        if (record?.requestedBy !== account.accountId)
          throw requestErrors.PANEL_NOT_FOUND({ what: 'request', id: approvalId });
        if (record.reason === reason) return;
        if (!lacksReason(identity, record) || approvalStateOf(record, clock.wallMs()) !== 'pending')
          throw panelErrors.PANEL_APPROVAL_REFUSED({ problem: 'the request can no longer be changed' });
        const explained = { ...record, revision: record.revision + 1, reason };
        saveApproval(identity, explained);
        audit('approvalExplained', approvalId, auditDetailOf(identity, explained));
      },
    }),
    'POST /api/approvals/:approvalId/decision': route({
      summary: "Approve or refuse another user's request, or withdraw your own",
      access: APPROVAL_ROLES,
      priority: 'essential',
      params: approvalParams,
      body: Type.Object(
        {
          decision: Type.Enum(['approve', 'refuse', 'withdraw'], {
            description: hints.approvalDecision.en,
          }),
          note: Type.Optional(text(500, requestHints.note500.en, 0)),
        },
        strict,
      ),
      response: ApprovalView,
      async handle({ parts, identity, clock, executing, account, params, body }) {
        const record = identity.options.cache.approvals.find((one) => one.approvalId === params.approvalId);
        if (record === undefined)
          throw requestErrors.PANEL_NOT_FOUND({ what: 'request', id: params.approvalId });
        if (executing.has(record.approvalId))
          throw panelErrors.PANEL_APPROVAL_REFUSED({ problem: REFUSALS.decided });
        const { accountId: by, roles } = account;
        const { decision: kind, note = '' } = body;
        const action = getAction(parts, record.kind);
        if (kind !== 'withdraw' && !mayDecide(action, roles))
          throw refuseRoles(identity, account, record.approvalId, action.approvers);
        const event: ApprovalEvent =
          kind === 'withdraw' ? { kind, by } : { kind, by, note: note === '' ? null : note };
        const step = nextApprovalState(record, event, clock.wallMs());
        if (step.refusal !== undefined) {
          auditDecision(parts, record, by, kind, 'refused', { why: step.refusal });
          throw panelErrors.PANEL_APPROVAL_REFUSED({ problem: REFUSALS[step.refusal] });
        }
        if (kind !== 'withdraw') assertMayDecide(identity, record, by, kind);
        if (kind === 'approve') await execute(parts, executing, step.record, by);
        saveApproval(identity, step.record);
        auditDecision(parts, record, by, kind, 'done');
        await parts.pendingChanges.apply(record.approvalId).catch((error: unknown) => {
          parts.log.warn({ err: error }, 'cannot apply an approved change yet');
        });
        const decided = identity.options.cache.approvals.find((one) => one.approvalId === record.approvalId);
        return viewApproval(identity, decided ?? step.record, clock.wallMs());
      },
    }),
  };
}

declare module '#web-admin/http/contract.js' {
  interface Contract extends ReturnType<typeof routes> {}
}
