/**
 * Confirms a group of agents without check codes (ADR 71). A check code travels from the owner to the confirmer, and a slip
 * the other way: the confirmer hands each owner a secret, which counts as a vote when it arrives in that owner's account.
 */
import { formatCode, normaliseCode } from '#cluster/base/base32.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { assignedRolesOf, endConfirmation, trustOf } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { panelErrors } from '../errors.js';
import {
  checkCodeOf,
  findAwaited,
  listAuthors,
  listVoters,
  rightsDigestOf,
  SLIP_PREFIX,
  vouchFor,
} from './confirmations.js';
import type { IssuedCode } from './enrolment.js';
import type { Identity } from './identity.js';
import { isPlainAgent } from './model/plain-agent.js';

/** Long enough to meet every shift. */
const VALID_MS = 7 * DAY_MS;
/** 60 bits, which cannot be guessed through the API. */
const CODE_LENGTH = 'XXXX-XXXX-XXXX'.length;
const CODE_BYTES = 8;

const prefixOf = (account: AccountRecord): string => `${SLIP_PREFIX}${rightsDigestOf(account)} `;

function slipDigestOf(account: AccountRecord, code: string): string {
  return prefixOf(account) + sha256Of(account.accountId + normaliseCode(code));
}

/** A directory account is left out, because its enrolment code is not the only way to log in to it. */
export function takesEnrolmentSlip(account: AccountRecord): boolean {
  const { enrolment, passwordHash, origin, isDisabled } = account;
  const isUnused = enrolment !== undefined && passwordHash === undefined && origin === undefined;
  return isUnused && !isDisabled && isPlainAgent(assignedRolesOf(account));
}

/**
 * Gives an account that has no credentials an enrolment code, and the vote of the person who will hand it over. All earlier
 * votes end, because they were for the holder of another code. The account is restricted even in set-up mode.
 */
export function withEnrolmentSlip(
  { options }: Identity,
  account: AccountRecord,
  by: string,
  code: IssuedCode,
): AccountRecord {
  const ended = endConfirmation(account, by);
  const vote = { by, digest: rightsDigestOf(ended), wallMs: Math.floor(options.clock.wallMs()) };
  return {
    ...ended,
    enrolment: code.stored,
    trust: { ...trustOf(ended), isRestricted: true, votes: [vote] },
  };
}

export function takesConfirmationSlip(identity: Identity, account: AccountRecord, by: string): boolean {
  const hasVoted = listVoters(identity, account).some(({ accountId }) => accountId === by);
  return !hasVoted && findAwaited(account) !== undefined && isPlainAgent(assignedRolesOf(account));
}

/**
 * Returns the confirmers whose slip for the account can still be entered.
 * @param code Selects the slip with this code.
 */
export function listSlipIssuers(
  identity: Identity,
  account: AccountRecord,
  code?: string,
): readonly AccountRecord[] {
  const start = code === undefined ? prefixOf(account) : slipDigestOf(account, code);
  const sinceWallMs = identity.options.clock.wallMs() - VALID_MS;
  return listAuthors(
    identity,
    trustOf(account).votes.filter(({ digest, wallMs }) => digest.startsWith(start) && wallMs > sinceWallMs),
  );
}

/**
 * Returns the code of a new slip, which replaces this confirmer's earlier one.
 * @throws PANEL_CONFLICT, STORE_...
 */
export async function issueConfirmationSlip(
  identity: Identity,
  account: AccountRecord,
  by: string,
): Promise<string> {
  const { rng, clock } = identity.options;
  const code = formatCode(rng.bytes(CODE_BYTES)).slice(0, CODE_LENGTH);
  const trust = trustOf(account);
  const slip = { by, digest: slipDigestOf(account, code), wallMs: Math.floor(clock.wallMs()) };
  const votes = [...trust.votes.filter((one) => one.by !== by), slip];
  await identity.change(account, { trust: { ...trust, votes } }, by);
  identity.audit(by, 'confirmationSlipIssued', account.name, 'done', {});
  return code;
}

/**
 * Turns a slip into its issuer's vote.
 * @param account The account of the session in which the code was entered.
 * @throws PANEL_WRONG_CONFIRMATION_CODE, PANEL_NOT_ENROLLED, PANEL_CONFLICT, STORE_...
 */
export async function redeemSlip(
  identity: Identity,
  account: AccountRecord,
  code: string,
): Promise<AccountRecord> {
  const [issuer] = listSlipIssuers(identity, account, code);
  identity.audit(
    account.accountId,
    'confirmationSlipUsed',
    account.name,
    issuer === undefined ? 'refused' : 'done',
    {},
  );
  if (issuer === undefined) throw panelErrors.PANEL_WRONG_CONFIRMATION_CODE();
  return vouchFor(identity, account, issuer, checkCodeOf(account));
}
