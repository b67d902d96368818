/**
 * One-time codes with which a person takes possession of an account: a founder's code creates one, and an enrolment code
 * opens a new or reset one. A code has 100 random bits, so a fast hash is enough.
 */
import { formatCode, normaliseCode } from '#cluster/base/base32.js';
import { sha256Of } from '#cluster/base/sha256.js';
import {
  CONFIRMED,
  endConfirmation,
  mayBeHeldBySponsor,
  restrict,
  trustOf,
} from '#cluster/store/identity/account-trust.js';
import type { AccountRecord, OneTimeCode } from '#cluster/store/identity/identity-port.js';
import { panelErrors } from '../errors.js';
import type { Identity } from './identity.js';

/** Long enough for a weekend. */
const CODE_VALID_MS = 72 * 3_600_000;
const CODE_BYTES = 16;

/**
 * No other account may combine these roles (schema/roles.ts), but two founders must be able to approve each other's
 * requests and to reset each other's accounts. The accounts page shows a warning until the roles are separated.
 */
const FOUNDER_ROLES = ['securityAdministrator', 'operations', 'dutyManager'] as const;

export interface IssuedCode {
  /** Shown once. */
  readonly text: string;
  readonly stored: OneTimeCode;
}

function hashCode(text: string): string {
  return sha256Of(normaliseCode(text));
}

export function issueCode({ options: { rng, clock } }: Identity): IssuedCode {
  const text = formatCode(rng.bytes(CODE_BYTES));
  return {
    text,
    stored: { hash: hashCode(text), expiresWallMs: Math.floor(clock.wallMs()) + CODE_VALID_MS },
  };
}

function matches({ options }: Identity, code: OneTimeCode | undefined, text: string): boolean {
  return code?.hash === hashCode(text) && options.clock.wallMs() < code.expiresWallMs;
}

/** Returns the account without its password, factors and confirmation. Only the code opens it. */
export function planReset(
  { options }: Identity,
  account: AccountRecord,
  by: string,
  code: IssuedCode,
): AccountRecord {
  // After a reset that was never confirmed, the current password may be an impostor's.
  const earlier = trustOf(account).state === 'unconfirmed' ? (account.reset?.passwordHashes ?? []) : [];
  const passwordHashes = [earlier[0], account.passwordHash ?? earlier[1]].filter(
    (hash) => hash !== undefined,
  );
  return {
    ...restrict(endConfirmation(account, by), options.cache.accounts),
    passwordHash: undefined,
    isPasswordGiven: false,
    totpKey: undefined,
    passkeys: [],
    enrolment: code.stored,
    reset: { by, wallMs: Math.floor(options.clock.wallMs()), passwordHashes },
  };
}

/**
 * Creates a founder's account: the first with the site's set-up code, and others with a code from the console.
 * @returns The token for the 2FA step.
 * @throws PANEL_LOCKED, PANEL_WRONG_SETUP_CODE, PANEL_ALREADY_SET_UP, PANEL_NAME_TAKEN, PANEL_WEAK_PASSWORD, STORE_...
 */
export async function createFounder(
  identity: Identity,
  input: Readonly<Record<'code' | 'name' | 'displayName' | 'password', string>>,
  address: string,
): Promise<string> {
  const { cache, store, firstCode } = identity.options;
  const { code, name, displayName, password } = input;
  const { isFirst } = identity;
  // The code determines the ID, so the store accepts each code only once.
  const accountId = `founder-${hashCode(code).slice(0, 16)}`;
  const issued = cache.accounts.flatMap(({ founderCodes = [] }) => founderCodes);
  const isRight = isFirst
    ? firstCode.matches(code)
    : issued.some((one) => matches(identity, one, code)) && cache.findAccount(accountId) === undefined;
  identity.countCodeAttempt(address, isRight);
  if (!isRight) throw isFirst ? panelErrors.PANEL_WRONG_SETUP_CODE() : panelErrors.PANEL_ALREADY_SET_UP();
  const account: AccountRecord = {
    ...identity.newRecord({
      name,
      displayName,
      roles: FOUNDER_ROLES,
      departments: [],
      passwordHash: await identity.hashNewPassword(password, input),
      by: 'first code',
    }),
    ...(isFirst ? { founderCodes: [] } : { accountId }),
    trust: CONFIRMED,
  };
  if (!(await (isFirst ? store.addFirst(account) : store.add(account))))
    throw isFirst ? panelErrors.PANEL_ALREADY_SET_UP() : panelErrors.PANEL_NAME_TAKEN({ name });
  cache.merge({ accounts: [account] });
  identity.audit(account.accountId, isFirst ? 'firstAccount' : 'founderAdded', account.name, 'done', {});
  return identity.issuePendingToken(account);
}

/**
 * Uses up an enrolment code and sets the password of a local account.
 * @returns The token for the 2FA step. Undefined for a directory account, whose owner must still log in there.
 * @throws PANEL_LOCKED, PANEL_WRONG_ENROLMENT_CODE, PANEL_WEAK_PASSWORD, PANEL_MANAGED_EXTERNALLY, PANEL_CONFLICT, STORE_...
 */
export async function redeemCode(
  identity: Identity,
  { name, code, password }: { readonly name: string; readonly code: string; readonly password?: string },
  address: string,
): Promise<string | undefined> {
  const account = identity.options.cache.findByName(name);
  const isRight =
    account?.isDisabled === false &&
    account.passwordHash === undefined &&
    matches(identity, account.enrolment, code);
  identity.countCodeAttempt(address, isRight);
  if (!isRight) throw panelErrors.PANEL_WRONG_ENROLMENT_CODE();
  const isLocal = account.origin === undefined;
  if (isLocal && password === undefined)
    throw panelErrors.PANEL_WEAK_PASSWORD({ problem: 'no password was provided' });
  if (!isLocal && password !== undefined) throw panelErrors.PANEL_MANAGED_EXTERNALLY({ name: account.name });
  const passwordHash = password && (await identity.hashNewPassword(password, account));
  // The code may date from set-up mode, which has not restricted the account.
  const opened = mayBeHeldBySponsor(account) ? restrict(account, identity.options.cache.accounts) : account;
  const changed = await identity.change(opened, { passwordHash, enrolment: undefined }, account.accountId);
  identity.audit(account.accountId, 'enrolmentCodeUsed', account.name, 'done', {});
  return isLocal ? identity.issuePendingToken(changed) : undefined;
}
