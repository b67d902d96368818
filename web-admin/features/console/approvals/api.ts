/** API contract for two-person approvals. */
import Type from 'typebox';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import {
  APPROVAL_READERS,
  APPROVAL_ROLES,
  type ApprovalKind,
} from '#web-admin/auth/model/approval-actions.js';
import { ApprovalView } from '../../platform/accounts/api.js';
import { hints } from './messages.js';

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

export function createApprovalsApi(kinds: ApprovalKind[]) {
  return {
    'GET /api/approvals': {
      summary: 'List pending and decided approval requests, newest first',
      access: APPROVAL_READERS,
      priority: 'essential',
      query: pageQuery,
      response: Type.Array(ApprovalView),
    },
    'POST /api/approvals': {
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
    },
    'POST /api/approvals/:approvalId/decision': {
      summary: "Approve or refuse another user's request, or withdraw your own",
      access: APPROVAL_ROLES,
      priority: 'essential',
      params: Type.Object({ approvalId: text(40, requestHints.approvalId.en) }, strict),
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
    },
  } as const satisfies Record<string, Endpoint>;
}

declare module '#web-admin/http/contract.js' {
  interface Contract extends ReturnType<typeof createApprovalsApi> {}
}
