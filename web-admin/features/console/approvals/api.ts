/** API contract for two-person approvals. */
import Type from 'typebox';
import { strict, text } from '#appliance/business/base/schemas.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import {
  APPROVAL_READERS,
  APPROVAL_ROLES,
  type ApprovalKind,
} from '#web-admin/auth/model/approval-actions.js';
import { ApprovalView } from '../../platform/accounts/api.js';

/** Pagination parameters; results are newest first. */
const pageQuery = Type.Object(
  {
    before: Type.Optional(Type.Integer({ minimum: 0, description: 'Enter a Unix time in milliseconds.' })),
    limit: Type.Integer({
      minimum: 1,
      maximum: 500,
      default: 100,
      description: 'Enter a number from 1 to 500.',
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
          kind: Type.Enum(kinds, { description: `Use ${kinds.join(' or ')}.` }),
          /** For an action that is executed automatically, the ID of its target. */
          subject: text(200, 'Describe the requested action in at most 200 characters.'),
          reason: text(500, 'Enter a reason of at most 500 characters.'),
          hours: Type.Integer({
            minimum: 1,
            maximum: 168,
            description: 'Enter a whole number of hours from 1 to 168.',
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
      params: Type.Object({ approvalId: text(40, 'Enter an approval ID.') }, strict),
      body: Type.Object(
        {
          decision: Type.Enum(['approve', 'refuse', 'withdraw'], {
            description: 'Use "approve", "refuse" or "withdraw".',
          }),
          note: Type.Optional(text(500, 'Enter a note of at most 500 characters.', 0)),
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
