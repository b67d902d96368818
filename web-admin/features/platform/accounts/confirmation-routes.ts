/** Routes, console commands and alarms for the confirmation of accounts. */
import Type from 'typebox';
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { CONFIRMER_ROLES, CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { ACCOUNTS_CONTRACT } from '#cluster/contracts/accounts.js';
import { findSoleFounder, trustOf } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import {
  assertCheckCode,
  completeConfirmation,
  countVotesNeeded,
  findAwaited,
  isEnrolled,
  listConfirmers,
  listVoters,
  vouchFor,
} from '#web-admin/auth/confirmations.js';
import { issueCode, planReset } from '#web-admin/auth/enrolment.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { APPROVAL_READERS } from '#web-admin/auth/model/approval-actions.js';
import { AccountView } from '#web-admin/auth/session-view.js';
import { listSlipIssuers } from '#web-admin/auth/slips.js';
import { panelErrors } from '#web-admin/errors.js';
import { routeWith } from '#web-admin/http/route.js';
import { viewAccount } from '../login/routes.js';
import { listOpenOverrides, overrideAtConsole } from './console-overrides.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { getAccount, saveChange } from './save-change.js';
import { accountParams, ApprovalView, Person, WaitingAccount } from './schemas.js';
import { viewApproval } from './view-approval.js';

const personOf = ({ accountId, displayName }: AccountRecord) => ({ accountId, displayName });

function viewWaiting(identity: Identity, account: AccountRecord): WaitingAccount {
  return {
    account: viewAccount(account),
    isEnrolled: isEnrolled(account),
    sponsors: trustOf(account).sponsorIds.map((id) => identity.options.cache.nameOf(id)),
    voters: listVoters(identity, account).map(personOf),
    slipIssuers: listSlipIssuers(identity, account).map(personOf),
    votesNeeded: countVotesNeeded(identity, account),
  };
}

/** Wallboards show alarms, so these name no person. */
function listAlarms(identity: Identity): readonly FeatureAlarm[] {
  const { accounts } = identity.options.cache;
  const awaited = accounts.map(findAwaited);
  const counts = {
    setUpUnfinished: findSoleFounder(accounts) === undefined ? 0 : 1,
    accountsUnconfirmed: awaited.filter((one) => one === 'confirmation').length,
    accountsUnreviewed: awaited.filter((one) => one === 'review').length,
    consoleOverride: listOpenOverrides(identity).length,
  };
  return Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([code, count]) => ({
      code,
      severity: 'warning',
      // A change of `count` is a new alarm and so sends an alert, but a change of `detail` is not.
      params: { [code === 'consoleOverride' ? 'count' : 'detail']: String(count) },
    }));
}

function addCommands(parts: Parts): void {
  const { identity, operations } = parts;
  const { cache } = identity.options;
  const getByName = (name: string): AccountRecord => {
    const account = cache.findByName(name);
    if (account === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'account', id: name });
    return account;
  };
  operations.addCommands(ACCOUNTS_CONTRACT, {
    issueFounderCodes: async () => {
      await cache.refresh();
      const founder = findSoleFounder(cache.accounts);
      if (founder === undefined) {
        identity.audit(CONSOLE_ACTOR, 'founderCodesIssued', '', 'refused', {});
        throw panelErrors.PANEL_NOT_IN_SET_UP();
      }
      const codes = [issueCode(identity), issueCode(identity)];
      await identity.change(founder, { founderCodes: codes.map(({ stored }) => stored) }, CONSOLE_ACTOR);
      identity.audit(CONSOLE_ACTOR, 'founderCodesIssued', '', 'done', {});
      return { codes: codes.map(({ text }) => text) };
    },
    resetAccount: async ({ name }) => {
      const [account, code] = [getByName(name), issueCode(identity)];
      // An administrator may have disabled all the others, so the console also enables the account.
      const reset = { ...planReset(identity, account, CONSOLE_ACTOR, code), isDisabled: false };
      await saveChange(parts, account, reset, CONSOLE_ACTOR);
      return { code: code.text };
    },
    confirmAccount: async ({ name, checkCode, by }) => {
      const account = getByName(name);
      assertCheckCode(identity, account, CONSOLE_ACTOR, checkCode);
      const act = { command: `account confirm ${account.name}`, names: [by], accountId: account.accountId };
      const { roles } = await overrideAtConsole(identity, act, () =>
        completeConfirmation(identity, account, CONSOLE_ACTOR, [by]),
      );
      return { roles };
    },
  });
}

export function setUpConfirmations(parts: Parts): void {
  const { live, identity } = parts;
  addCommands(parts);
  live.addAlarms(() => listAlarms(identity));
}

const route = routeWith<Parts>();

export const confirmationRoutes = {
  'GET /api/confirmations': route({
    summary: 'List the accounts that await confirmation or review, and the unreviewed console overrides',
    access: APPROVAL_READERS,
    response: Type.Object({
      waiting: Type.Array(WaitingAccount),
      confirmers: Type.Array(Person),
      overrides: Type.Array(ApprovalView),
    }),
    handle: ({ identity, clock }) => ({
      waiting: identity.options.cache.accounts
        .filter((account) => findAwaited(account) !== undefined)
        .map((account) => viewWaiting(identity, account)),
      confirmers: listConfirmers(identity).map(personOf),
      overrides: listOpenOverrides(identity).map((record) => viewApproval(identity, record, clock.wallMs())),
    }),
  }),
  'POST /api/accounts/:accountId/confirmation': route({
    summary: "Vouch for another person's account; its roles take effect when a second person has done so",
    access: CONFIRMER_ROLES,
    params: accountParams,
    body: Type.Object({ checkCode: text(20, hints.checkCode.en) }, strict),
    response: AccountView,
    handle: async ({ identity, account, params, body }) =>
      viewAccount(await vouchFor(identity, getAccount(identity, params.accountId), account, body.checkCode)),
  }),
};
