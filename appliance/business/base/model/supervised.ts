/** Decides which agents an account supervises and may change. Pure. */
import type { Role } from '#cluster/schema/roles.js';
import { OPERATOR_ROLES } from './roles.js';

export const SUPERVISOR_ROLES = ['supervisor', 'dutyManager'] as const satisfies readonly Role[];

/** Roles that may change agents. `mayManageAgent` decides which ones. */
export const AGENT_MANAGERS = [...OPERATOR_ROLES, 'supervisor'] as const satisfies readonly Role[];

interface Account {
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}

/** A duty manager supervises every department, and a supervisor those of the account. One shared department is enough. */
export function supervises({ roles, departments }: Account, departmentIds: readonly string[]): boolean {
  if (roles.includes('dutyManager')) return true;
  return roles.includes('supervisor') && departmentIds.some((id) => departments.includes(id));
}

export function isOperator({ roles }: Account): boolean {
  return OPERATOR_ROLES.some((role) => roles.includes(role));
}

/** Returns true if the account may see the forecast or roster of an agent or queue with these departments. */
export function maySee(account: Account, departmentIds: readonly string[]): boolean {
  return isOperator(account) || supervises(account, departmentIds);
}

/**
 * A supervisor must have all of the agent's departments, because a new PIN gives access to the calls of each. An agent
 * without departments takes those of any seat, and so is managed by operators only.
 */
export function mayManageAgent(account: Account, departmentIds: readonly string[]): boolean {
  if (isOperator(account)) return true;
  return departmentIds.length > 0 && departmentIds.every((id) => supervises(account, [id]));
}
