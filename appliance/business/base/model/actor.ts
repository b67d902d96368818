/** The user for whom a service acts, and what that user may see. Pure. */
import { maskNumber } from '#cluster/base/masks.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Role } from '#cluster/schema/roles.js';
import { callerScopeOf, isInScope, type CallerScope } from './roles.js';

/** The route has authenticated the account and checked its role. The service checks the department. */
export type Actor = Pick<AccountRecord, 'accountId' | 'name' | 'displayName' | 'roles' | 'departments'>;

/** Roles that see full numbers in lists and exports. */
const UNMASKED_ROLES: readonly Role[] = ['dutyManager', 'complianceOfficer'];

export function seesFullNumbers(roles: readonly string[]): boolean {
  return UNMASKED_ROLES.some((role) => roles.includes(role));
}

/** Returns a phone number as the actor sees it in a list. */
export function numberFor({ roles }: Actor, number: string): string {
  return seesFullNumbers(roles) ? number : maskNumber(number);
}

/** Returns the actor's scope as an SQL parameter: a JSON array of department IDs, or null for all departments. */
export function scopeParameterOf(actor: Actor): string | null {
  const scope = callerScopeOf(actor);
  return scope.kind === 'all' ? null : JSON.stringify([...scope.ids]);
}

/** @throws PANEL_BAD_REQUEST if the department is outside the scope. */
export function checkDepartment(
  department: string | undefined,
  scope: CallerScope,
  field = 'department',
): void {
  if (department !== undefined && !isInScope(scope, department))
    throw badField(field, 'is not valid', requestHints.ownDepartment.en);
}
