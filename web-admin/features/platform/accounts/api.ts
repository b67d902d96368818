/** API contract for accounts and their confirmation. */
import Type, { type Static } from 'typebox';
import { flag, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { ROLES } from '#cluster/schema/roles.js';
import { APPROVAL_READERS } from '#web-admin/auth/model/approval-actions.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { accountName, newPassword } from '../login/api.js';
import { AccountView } from '#web-admin/auth/session-view.js';
import { CONFIRMER_ROLES } from '#appliance/business/base/model/roles.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import { hints } from './messages.js';

const accountFields = {
  displayName: text(64, requestHints.displayName.en),
  roles: Type.Array(
    Type.Enum([...ROLES], { description: fillHint(requestHints.use, { choices: ROLES.join(', ') }) }),
    {
      minItems: 1,
      maxItems: ROLES.length,
      uniqueItems: true,
      description: configHints.roles.en,
    },
  ),
  departments: Type.Array(text(64, requestHints.department.en), {
    maxItems: 200,
    description: configHints.departmentIdList.en,
  }),
};

const accountParams = Type.Object({ accountId: text(40, requestHints.accountId.en) }, strict);

export const ApprovalView = Type.Object({
  approvalId: Type.String(),
  revision: Type.Integer(),
  /** A node of a later release may report other kinds. */
  kind: Type.String(),
  /** The ID of the action's target, or a free-text description of the action. */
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
  isUsable: Type.Boolean({ description: 'The requester can now repeat the approved request, once.' }),
});
export type ApprovalView = Static<typeof ApprovalView>;

const Person = Type.Object({ accountId: Type.String(), displayName: Type.String() });

const WaitingAccount = Type.Object({
  account: AccountView,
  isEnrolled: Type.Boolean({
    description: 'The owner has chosen a password and enrolled a second factor, or has an API key.',
  }),
  sponsors: Type.Array(Type.String(), { description: 'Who created, reset or re-enabled the account.' }),
  voters: Type.Array(Person),
  votesNeeded: Type.Integer(),
});
export type WaitingAccount = Static<typeof WaitingAccount>;

const SavedAccount = Type.Object({
  ...AccountView.properties,
  enrolmentCode: Type.Optional(
    Type.String({ description: 'For a new or reset account. It is shown once and valid for 72 hours.' }),
  ),
});

export const ACCOUNTS_API = {
  'GET /api/accounts': {
    summary: 'List accounts',
    access: ['securityAdministrator', 'auditAdministrator', 'auditor'],
    response: Type.Array(AccountView),
  },
  'POST /api/accounts': {
    summary: 'Create an account; most roles take effect only once two people have confirmed it',
    access: ['securityAdministrator'],
    body: Type.Object(
      {
        name: accountName,
        /** Without it, the account gets an enrolment code, unless it is an API client's. */
        password: Type.Optional(newPassword),
        ...accountFields,
      },
      strict,
    ),
    response: SavedAccount,
  },
  'PATCH /api/accounts/:accountId': {
    summary: 'Update an account',
    access: ['securityAdministrator'],
    params: accountParams,
    body: Type.Object(
      {
        revision: Type.Integer({ minimum: 1, description: requestHints.revision.en }),
        ...Type.Partial(Type.Object(accountFields)).properties,
        isDisabled: Type.Optional(flag),
        /** Replaces the password and 2FA with an enrolment code, and ends the account's confirmation. */
        resetSecondFactor: Type.Optional(flag),
      },
      strict,
    ),
    response: SavedAccount,
  },
  'POST /api/accounts/:accountId/revoke': {
    summary: 'End all sessions of an account',
    access: ['securityAdministrator'],
    params: accountParams,
    response: Done,
  },
  'POST /api/accounts/:accountId/key': {
    summary: 'Create an API key; it is shown once, replaces the previous key, and needs confirmation',
    access: ['securityAdministrator'],
    params: accountParams,
    response: Type.Object({ key: Type.String(), checkCode: Type.String() }),
  },
  'GET /api/key': {
    summary: "Tell whether the request's API key still awaits confirmation, and get its check code",
    access: ['integration'],
    response: Type.Object({ isRestricted: Type.Boolean(), checkCode: Type.String() }),
  },
  'DELETE /api/accounts/:accountId/key': {
    summary: 'Revoke an API key',
    access: ['securityAdministrator'],
    params: accountParams,
    response: Done,
  },
  'GET /api/confirmations': {
    summary: 'List the accounts that await confirmation or review, and the unreviewed console overrides',
    access: APPROVAL_READERS,
    response: Type.Object({
      waiting: Type.Array(WaitingAccount),
      confirmers: Type.Array(Person),
      overrides: Type.Array(ApprovalView),
    }),
  },
  'POST /api/accounts/:accountId/confirmation': {
    summary: "Vouch for another person's account; its roles take effect when a second person has done so",
    access: CONFIRMER_ROLES,
    params: accountParams,
    body: Type.Object({ checkCode: text(20, hints.checkCode.en) }, strict),
    response: AccountView,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof ACCOUNTS_API> {}
}
