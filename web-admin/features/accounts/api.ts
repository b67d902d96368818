/** Accounts, approvals by a second person, what was done. */
import Type, { type Static } from 'typebox';
import { ROLES } from '../../../firmware-config/schema/roles.js';
import { APPROVAL_KINDS, APPROVAL_READERS, SECOND_PERSONS } from '../../auth/model/approval-actions.js';
import { Done, frozen, nullable, strict, text, type Endpoint, type Frozen } from '../../http/endpoint.js';
import { accountName, AccountView, newPassword } from '../login/api.js';

const accountFields = {
  displayName: text(64, 'Give the name that others see, at most 64 characters.'),
  roles: Type.Array(Type.Enum([...ROLES], { description: `Use ${ROLES.join(', ')}.` }), {
    minItems: 1,
    maxItems: ROLES.length,
    uniqueItems: true,
    description: 'List at least one role.',
  }),
  departments: Type.Array(text(64, 'Give the id of a department.'), {
    maxItems: 200,
    description: 'List ids of departments.',
  }),
};

const accountParams = Type.Object({ accountId: text(40, 'Give the id of an account.') }, strict);

export const ApprovalView = Type.Object({
  approvalId: Type.String(),
  revision: Type.Integer(),
  /** A node of a later release may know others (auth/model/approval-actions.ts). */
  kind: Type.String(),
  /** What is approved: the id of what it is done to, or in words what shall be done. */
  subject: Type.String(),
  reason: Type.String(),
  requestedBy: Type.String(),
  requestedByName: Type.String(),
  requestedWallMs: Type.Number(),
  expiresWallMs: Type.Number(),
  state: Type.Enum(['pending', 'approved', 'refused', 'withdrawn', 'expired']),
  decidedBy: nullable(Type.String()),
  decidedByName: nullable(Type.String()),
  decidedWallMs: nullable(Type.Number()),
  decisionNote: nullable(Type.String()),
});
export type ApprovalView = Static<typeof ApprovalView>;

export const AuditEntryView = Type.Object({
  entryId: Type.String(),
  node: Type.String(),
  wallMs: Type.Number(),
  actor: Type.String({ description: 'Id of an account, or empty for nobody.' }),
  actorName: Type.String({ description: 'As people know him.' }),
  action: Type.String(),
  subject: Type.String({ description: 'What it was done to.' }),
  outcome: Type.Enum(['done', 'refused', 'failed']),
  detail: Type.Record(Type.String(), Type.String()),
});
export type AuditEntryView = Frozen<Static<typeof AuditEntryView>>;

/** The latest first, page by page. */
const pageQuery = Type.Object(
  {
    before: Type.Optional(Type.Integer({ minimum: 0, description: 'Give ms of the wall clock.' })),
    limit: Type.Integer({ minimum: 1, maximum: 500, default: 100, description: 'Give 1 to 500.' }),
  },
  strict,
);

const auditQuery = Type.Object(
  {
    ...pageQuery.properties,
    /** Another entry may be of the same millisecond. */
    beforeId: Type.Optional(text(40, 'Give the id of the last entry that you have, or leave it out.')),
  },
  strict,
);

export const ACCOUNTS_API = {
  'GET /api/accounts': {
    summary: 'All accounts',
    access: ['securityAdministrator', 'auditAdministrator', 'auditor'],
    response: Type.Array(AccountView),
  },
  'POST /api/accounts': {
    summary: 'A new account; its second factor is enrolled at the first login',
    access: ['securityAdministrator'],
    body: Type.Object(
      {
        name: accountName,
        /** That of a program needs none: it has a key. */
        password: Type.Optional(newPassword),
        ...accountFields,
      },
      strict,
    ),
    response: AccountView,
  },
  'PATCH /api/accounts/:accountId': {
    summary: 'Change an account',
    access: ['securityAdministrator'],
    params: accountParams,
    body: Type.Object(
      {
        revision: Type.Integer({ minimum: 1, description: 'Give the revision that you have seen.' }),
        ...Type.Partial(Type.Object(accountFields)).properties,
        isDisabled: Type.Optional(Type.Boolean({ description: 'Write true or false.' })),
        password: Type.Optional(newPassword),
        /** Enrolled anew at the next login. */
        resetSecondFactor: Type.Optional(Type.Boolean({ description: 'Write true or false.' })),
      },
      strict,
    ),
    response: AccountView,
  },
  'POST /api/accounts/:accountId/revoke': {
    summary: 'End all sessions of an account',
    access: ['securityAdministrator'],
    params: accountParams,
    response: Done,
  },
  'POST /api/accounts/:accountId/key': {
    summary: 'A new key for a program, shown once; the one before ends',
    access: ['securityAdministrator'],
    params: accountParams,
    response: Type.Object({ key: Type.String() }),
  },
  'DELETE /api/accounts/:accountId/key': {
    summary: 'End the key of a program',
    access: ['securityAdministrator'],
    params: accountParams,
    response: Done,
  },
  'GET /api/approvals': {
    summary: 'What waits for a second person, and what was decided, the latest first',
    access: APPROVAL_READERS,
    query: pageQuery,
    response: Type.Array(ApprovalView),
  },
  'POST /api/approvals': {
    summary: 'Ask for the approval of a second person',
    access: SECOND_PERSONS,
    body: Type.Object(
      {
        kind: Type.Enum(APPROVAL_KINDS, { description: `Use ${APPROVAL_KINDS.join(' or ')}.` }),
        /** Of what is carried out by itself: the id of what it is done to. */
        subject: text(200, 'Say what shall be done, at most 200 characters.'),
        reason: text(500, 'Say why, at most 500 characters.'),
        hours: Type.Integer({ minimum: 1, maximum: 168, description: 'Give whole hours from 1 to 168.' }),
      },
      strict,
    ),
    response: ApprovalView,
  },
  'POST /api/approvals/:approvalId/decision': {
    summary: 'Approve or refuse what somebody else asks for, or withdraw what you have asked for',
    access: SECOND_PERSONS,
    params: Type.Object({ approvalId: text(40, 'Give the id of an approval.') }, strict),
    body: Type.Object(
      {
        decision: Type.Enum(['approve', 'refuse', 'withdraw'], {
          description: 'Use "approve", "refuse" or "withdraw".',
        }),
        note: Type.Optional(text(500, 'Give a note of at most 500 characters.', 0)),
      },
      strict,
    ),
    response: ApprovalView,
  },
  'GET /api/audit': {
    summary: 'What people have done at the panel, the latest first',
    access: ['auditAdministrator', 'auditor', 'complianceOfficer'],
    query: auditQuery,
    response: frozen(Type.Array(AuditEntryView)),
    isPassedOn: true,
  },
} as const satisfies Record<string, Endpoint>;
