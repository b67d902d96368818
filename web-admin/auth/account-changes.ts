/** Describes an account change for the audit log: the changed fields only, with their previous values. Pure. */
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { assignedRolesOf } from '#cluster/store/identity/account-trust.js';

type Detail = Readonly<Record<string, string>>;

const listOf = (words: readonly string[]): string => words.toSorted().join(' ');

function fieldsOf(account: AccountRecord): Detail {
  const { displayName, departments, isDisabled } = account;
  const state = isDisabled ? 'disabled' : 'enabled';
  return { displayName, roles: listOf(assignedRolesOf(account)), departments: listOf(departments), state };
}

export function hasSecondFactor({ totpKey, passkeys }: AccountRecord): boolean {
  return totpKey !== undefined || passkeys.length > 0;
}

/**
 * Changes at each reset and when an authenticator is enrolled, which ends all earlier logins. A revocation by time is not
 * enough: a request in progress, or a node that has not heard of the reset, can still issue a later token.
 */
export function enrolmentIdOf({ reset, totpKey }: AccountRecord): string {
  return `${String(reset?.wallMs ?? 0)} ${String(totpKey !== undefined)}`;
}

/**
 * Returns the changed fields. The previous value of `roles` is under `rolesBefore`, and so on. Secrets are never
 * included.
 */
export function describeChange(before: AccountRecord, after: AccountRecord): Detail {
  const [was, is] = [fieldsOf(before), fieldsOf(after)];
  const changed = Object.keys(is).filter((field) => was[field] !== is[field]);
  return {
    ...Object.fromEntries(
      changed.flatMap((field) => [
        [field, is[field] ?? ''],
        [`${field}Before`, was[field] ?? ''],
      ]),
    ),
    ...(before.reset === after.reset ? {} : { secondFactor: 'reset' }),
  };
}
