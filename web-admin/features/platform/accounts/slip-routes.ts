/** Routes for the slips with which a group of agents enrols and is confirmed. */
import Type from 'typebox';
import { CONFIRMER_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { badField } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { issueCode } from '#web-admin/auth/enrolment.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { AccountView } from '#web-admin/auth/session-view.js';
import {
  issueConfirmationSlip,
  redeemSlip,
  takesConfirmationSlip,
  takesEnrolmentSlip,
  withEnrolmentSlip,
} from '#web-admin/auth/slips.js';
import { routeWith } from '#web-admin/http/route.js';
import { viewAccount } from '../login/routes.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { getAccount } from './save-change.js';
import { accountParams, Slip } from './schemas.js';

const Group = Type.Object(
  {
    accountIds: Type.Array(accountParams.properties.accountId, {
      minItems: 1,
      maxItems: 200,
      uniqueItems: true,
      description: hints.slipGroup.en,
    }),
  },
  strict,
);

/** Owners may be enrolling meanwhile, so an account that no longer takes a slip is skipped. */
async function issueSlips(
  identity: Identity,
  accountIds: readonly string[],
  takesSlip: (account: AccountRecord) => boolean,
  issue: (account: AccountRecord) => Promise<string>,
): Promise<Slip[]> {
  if (!accountIds.map((id) => getAccount(identity, id)).some(takesSlip))
    throw badField('accountIds', 'none of these accounts takes such a slip', hints.slipGroup.en);
  const slips: Slip[] = [];
  for (const id of accountIds) {
    const account = getAccount(identity, id);
    const { name, displayName, departments } = account;
    if (takesSlip(account))
      slips.push({ name, displayName, departments: [...departments], code: await issue(account) });
  }
  return slips;
}

const route = routeWith<Parts>();

export const slipRoutes = {
  'POST /api/accounts/enrolment-slips': route({
    summary:
      "Replace the unused enrolment codes of agents; handing one over is the issuer's vote for its account",
    access: ['securityAdministrator'],
    body: Group,
    response: Type.Array(Slip),
    handle: ({ identity, account: { accountId: by }, body, audit }) =>
      issueSlips(identity, body.accountIds, takesEnrolmentSlip, async (account) => {
        const code = issueCode(identity);
        await identity.replace(withEnrolmentSlip(identity, account, by, code), by);
        audit('enrolmentSlipIssued', account.name);
        return code.text;
      }),
  }),
  'POST /api/confirmations/slips': route({
    summary: 'Vouch for a group of agents; each vote counts once the owner has entered the code of its slip',
    access: CONFIRMER_ROLES,
    body: Group,
    response: Type.Array(Slip),
    handle: ({ identity, account: { accountId: by }, body }) =>
      issueSlips(
        identity,
        body.accountIds,
        (account) => takesConfirmationSlip(identity, account, by),
        (account) => issueConfirmationSlip(identity, account, by),
      ),
  }),
  'POST /api/confirmations/own': route({
    summary: "Enter the code of a confirmation slip for the session's account",
    access: 'owner',
    body: Type.Object({ code: text(40, hints.confirmationCode.en) }, strict),
    response: AccountView,
    handle: async ({ identity, account, body }) =>
      viewAccount(await redeemSlip(identity, account, body.code)),
  }),
};
