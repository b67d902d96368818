/** Shared schemas for accounts and their confirmation. */
import { CHANGE_OUTCOMES } from '#web-admin/auth/model/change-outcome.js';
import Type, { type Static } from 'typebox';
import { nullable, strict, text } from '#appliance/business/base/schemas.js';
import { AccountView } from '#web-admin/auth/session-view.js';
import { requestHints } from '#cluster/base/request-hints.js';

export const accountParams = Type.Object({ accountId: text(40, requestHints.accountId.en) }, strict);

export const ApprovalView = Type.Object({
  approvalId: Type.String(),
  revision: Type.Integer(),
  /** A node of a later release may report other kinds. */
  kind: Type.String(),
  /** The ID of the action's target, or a free-text description of the action. */
  subject: Type.String(),
  subjectName: Type.Optional(Type.String({ description: 'The name of a subject that is an ID.' })),
  reason: Type.String(),
  requestedBy: Type.String(),
  requestedByName: Type.String(),
  authorIds: Type.Optional(
    Type.Array(Type.String(), {
      description: 'The other accounts that have prepared the subject, and cannot decide.',
    }),
  ),
  requestedWallMs: Type.Number(),
  expiresWallMs: Type.Number(),
  state: Type.Enum(['pending', 'approved', 'refused', 'withdrawn', 'expired']),
  decidedBy: nullable(Type.String()),
  decidedByName: nullable(Type.String()),
  decidedWallMs: nullable(Type.Number()),
  decisionNote: nullable(Type.String()),
  isUsable: Type.Boolean({ description: 'The requester can now repeat the approved request, once.' }),
  outcome: Type.Optional(
    Type.Enum([...CHANGE_OUTCOMES, 'applying'], {
      description: 'Of an approved change. lapsed: the settings had changed since the request.',
    }),
  ),
  problem: Type.Optional(
    Type.String({ description: 'The code of the error with which the change has failed.' }),
  ),
});
export type ApprovalView = Static<typeof ApprovalView>;

export const Person = Type.Object({ accountId: Type.String(), displayName: Type.String() });

/** What is printed for one person. Its secrets are shown once. */
export const Slip = Type.Object({
  displayName: Type.String(),
  departments: Type.Array(Type.String()),
  name: Type.Optional(Type.String()),
  code: Type.Optional(Type.String()),
  agentId: Type.Optional(Type.String()),
  pin: Type.Optional(Type.String()),
  extension: Type.Optional(Type.String()),
});
export type Slip = Static<typeof Slip>;

export const WaitingAccount = Type.Object({
  account: AccountView,
  isEnrolled: Type.Boolean({
    description: 'The owner has chosen a password and enrolled a second factor, or has an API key.',
  }),
  sponsors: Type.Array(Type.String(), { description: 'Who created, reset or re-enabled the account.' }),
  voters: Type.Array(Person),
  slipIssuers: Type.Array(Person, { description: 'Confirmers whose slip the owner has yet to enter.' }),
  votesNeeded: Type.Integer(),
});
export type WaitingAccount = Static<typeof WaitingAccount>;
