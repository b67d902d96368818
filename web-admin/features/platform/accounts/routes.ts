/** Routes for accounts, roles and API keys. */
import Type from 'typebox';
import { AGENT_ROLES, isApiClient } from '#appliance/business/base/model/roles.js';
import { flag, strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import { findForbiddenCombination, ROLES } from '#cluster/schema/roles.js';
import {
  assignedRolesOf,
  assignRoles,
  endConfirmation,
  isRestricted,
  restrict,
  startUnconfirmed,
} from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { describeChange } from '#web-admin/auth/account-changes.js';
import { hashApiKey, generateApiKey } from '#web-admin/auth/api-keys.js';
import { checkCodeOf } from '#web-admin/auth/confirmations.js';
import { issueCode, planReset } from '#web-admin/auth/enrolment.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { AccountView } from '#web-admin/auth/session-view.js';
import { panelErrors } from '#web-admin/errors.js';
import { routeWith } from '#web-admin/http/route.js';
import { viewAccount } from '../login/routes.js';
import { accountName, newPassword } from '../login/schemas.js';
import { confirmationRoutes } from './confirmation-routes.js';
import type { Parts } from './feature.js';
import { ACCOUNT_READERS } from './model/roles.js';
import { addAccount, getAccount, saveChange } from './save-change.js';
import { accountParams } from './schemas.js';
import { slipRoutes } from './slip-routes.js';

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

const SavedAccount = Type.Object({
  ...AccountView.properties,
  enrolmentCode: Type.Optional(
    Type.String({ description: 'For a new or reset account. It is shown once and valid for 72 hours.' }),
  ),
});

function refuseCombination(roles: readonly string[]): void {
  const separated = findForbiddenCombination(roles);
  if (separated.length > 0) throw panelErrors.PANEL_ROLES_SEPARATED({ roles: separated.join(', ') });
}

function hasSameRoles(before: AccountRecord, after: AccountRecord): boolean {
  return describeChange(before, after)['roles'] === undefined;
}

/**
 * Returns true for an enabled local security administrator. Only local accounts count, because roles must be manageable
 * while the directory is down.
 */
function isLocalSecurityAdministrator({ roles, isDisabled, origin }: AccountRecord): boolean {
  return roles.includes('securityAdministrator') && !isDisabled && origin === undefined;
}

/** Rejects changes to fields that the directory manages, which the next login would overwrite. */
function rejectDirectoryManagedChange(before: AccountRecord, after: AccountRecord): void {
  const { displayName, roles, departments } = describeChange(before, after);
  if (before.origin !== undefined && (displayName ?? roles ?? departments) !== undefined)
    throw panelErrors.PANEL_MANAGED_EXTERNALLY({ name: before.name });
}

/** Rejects a change that would leave the site without a security administrator. */
function refuseLastAdministrator(identity: Identity, before: AccountRecord, after: AccountRecord): void {
  if (!isLocalSecurityAdministrator(before) || isLocalSecurityAdministrator(after)) return;
  const others = identity.options.cache.accounts.filter((one) => one.accountId !== before.accountId);
  if (!others.some(isLocalSecurityAdministrator)) throw panelErrors.PANEL_LAST_ADMINISTRATOR();
}

interface Changes {
  readonly displayName?: string;
  readonly roles?: readonly string[];
  readonly departments?: readonly string[];
  readonly isDisabled?: boolean;
}

function changed(
  account: AccountRecord,
  { displayName, roles, departments, isDisabled }: Changes,
  by: string,
): AccountRecord {
  // The credentials of a person who has left may be in other hands by now.
  const base = account.isDisabled && isDisabled === false ? endConfirmation(account, by) : account;
  return {
    ...assignRoles(base, roles ?? assignedRolesOf(account)),
    displayName: displayName ?? account.displayName,
    departments: departments ?? account.departments,
    isDisabled: isDisabled ?? account.isDisabled,
  };
}

/**
 * Returns true if a change gives patient data to an account that the administrator may hold. That person has seen every
 * API key, so a key's new department counts too.
 */
function gainsPatientData(before: AccountRecord, after: AccountRecord): boolean {
  const has = ({ roles }: AccountRecord, wanted: readonly string[]): boolean =>
    wanted.some((role) => roles.includes(role));
  const gainsDepartment = after.departments.some((id) => !before.departments.includes(id));
  return (
    (before.isDisabled && !after.isDisabled) ||
    (has(after, ['agent']) && !has(before, AGENT_ROLES)) ||
    (has(after, ['integration']) && (gainsDepartment || !has(before, ['integration'])))
  );
}

/** Replaces or removes the API key, and ends the streams opened with the previous one. */
async function setKey(
  { identity }: Parts,
  before: AccountRecord,
  key: string | undefined,
  by: string,
): Promise<AccountRecord> {
  const keyHash = key === undefined ? undefined : hashApiKey(key);
  const account =
    key === undefined ? before : restrict(endConfirmation(before, by), identity.options.cache.accounts);
  const saved = await identity.change(account, { keyHash }, by);
  identity.revokeAll(saved, by);
  identity.audit(by, key === undefined ? 'keyRemoved' : 'keyMade', before.name, 'done', {});
  return saved;
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/accounts': route({
    summary: 'List accounts',
    access: ACCOUNT_READERS,
    response: Type.Array(AccountView),
    handle: ({ identity }) => identity.options.cache.accounts.map(viewAccount),
  }),
  'POST /api/accounts': route({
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
    async handle({ identity, session, body }) {
      const { password, ...fields } = body;
      refuseCombination(fields.roles);
      const by = session.account.accountId;
      const code = password === undefined && !isApiClient(fields.roles) ? issueCode(identity) : undefined;
      const secret =
        password === undefined
          ? {}
          : { passwordHash: await identity.hashNewPassword(password, fields), isPasswordGiven: true };
      const record = identity.newRecord({ ...fields, by, ...secret });
      const account = restrict(
        startUnconfirmed({ ...record, enrolment: code?.stored }, by),
        identity.options.cache.accounts,
      );
      await addAccount(identity, account, by);
      return { ...viewAccount(account), ...(code && { enrolmentCode: code.text }) };
    },
  }),
  'PATCH /api/accounts/:accountId': route({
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
    async handle({ parts, identity, account, params, body }) {
      const before = getAccount(identity, params.accountId);
      const { revision, resetSecondFactor = false, ...changes } = body;
      if (revision !== before.revision) throw requestErrors.PANEL_CONFLICT({ what: before.name });
      const by = account.accountId;
      const wanted = changed(before, changes, by);
      const edited = gainsPatientData(before, wanted)
        ? restrict(wanted, identity.options.cache.accounts)
        : wanted;
      rejectDirectoryManagedChange(before, edited);
      // Check the combination only if the roles change, so that a founder can keep the set-up roles.
      if (!hasSameRoles(before, edited)) refuseCombination(assignedRolesOf(edited));
      const code = resetSecondFactor ? issueCode(identity) : undefined;
      const after = code === undefined ? edited : planReset(identity, edited, by, code);
      refuseLastAdministrator(identity, before, after);
      const saved = await saveChange(parts, before, after, by);
      return { ...viewAccount(saved), ...(code && { enrolmentCode: code.text }) };
    },
  }),
  'POST /api/accounts/:accountId/revoke': route({
    summary: 'End all sessions of an account',
    access: ['securityAdministrator'],
    params: accountParams,
    handle({ identity, account, params }) {
      identity.revokeAll(getAccount(identity, params.accountId), account.accountId);
    },
  }),
  'POST /api/accounts/:accountId/key': route({
    summary: 'Create an API key; it is shown once, replaces the previous key, and needs confirmation',
    access: ['securityAdministrator'],
    params: accountParams,
    response: Type.Object({ key: Type.String(), checkCode: Type.String() }),
    async handle({ parts, identity, session, params }) {
      const account = getAccount(identity, params.accountId);
      if (!isApiClient(assignedRolesOf(account)))
        throw panelErrors.PANEL_NOT_INTEGRATION_ACCOUNT({ name: account.name });
      const key = generateApiKey(identity.options.rng);
      return { key, checkCode: checkCodeOf(await setKey(parts, account, key, session.account.accountId)) };
    },
  }),
  'GET /api/key': route({
    summary: "Tell whether the request's API key still awaits confirmation, and get its check code",
    access: ['integration'],
    response: Type.Object({ isRestricted: Type.Boolean(), checkCode: Type.String() }),
    handle: ({ account }) => ({ isRestricted: isRestricted(account), checkCode: checkCodeOf(account) }),
  }),
  'DELETE /api/accounts/:accountId/key': route({
    summary: 'Revoke an API key',
    access: ['securityAdministrator'],
    params: accountParams,
    async handle({ parts, identity, account, params }) {
      await setKey(parts, getAccount(identity, params.accountId), undefined, account.accountId);
    },
  }),
  ...confirmationRoutes,
  ...slipRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
