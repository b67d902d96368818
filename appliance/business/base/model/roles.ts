/** Role groups, and which callers an account may see. Route permissions are in each feature's routes.ts. Pure. */
import type { Role } from '#cluster/schema/roles.js';

/** Roles that may change routing, settings, agents and prompts, and run drills, restores and upgrades. */
export const OPERATOR_ROLES = [
  'operations',
  'dutyManager',
  'systemAdministrator',
] as const satisfies readonly Role[];

/** Roles that may inspect, drain, restart and reboot a node, and move its service address. */
export const NODE_OPERATOR_ROLES = ['operations', 'systemAdministrator'] as const satisfies readonly Role[];

/** Roles that may confirm an account, and review what root did alone at the console. */
export const CONFIRMER_ROLES = [
  ...OPERATOR_ROLES,
  'complianceOfficer',
  'securityAdministrator',
  'auditAdministrator',
] as const satisfies readonly Role[];

/** Roles that may take calls. */
export const AGENT_ROLES = ['agent', 'supervisor', 'dutyManager'] as const satisfies readonly Role[];

/** Roles that may read the Outcomes page, whose figures cover the whole hospital and name no patient. */
export const OUTCOME_READERS = [
  'supervisor',
  'dutyManager',
  'operations',
  'complianceOfficer',
] as const satisfies readonly Role[];

/** Roles that may search, verify and export the audit log. */
export const AUDIT_READERS = [
  'auditAdministrator',
  'auditor',
  'complianceOfficer',
] as const satisfies readonly Role[];

/** Roles whose pages show who changed something, and which may therefore list the names of all accounts. */
export const NAME_READERS = [...CONFIRMER_ROLES, 'supervisor', 'auditor'] as const satisfies readonly Role[];

/** Roles that have a demo account in the lab, in display order. API clients have none, because they use a key. */
export const DEMO_ROLES = [
  'dutyManager',
  'operations',
  'supervisor',
  'agent',
  'pharmacist',
  'clinician',
  'handler',
  'wallBoard',
  'complianceOfficer',
  'auditor',
  'systemAdministrator',
  'securityAdministrator',
  'auditAdministrator',
] as const satisfies readonly Role[];

export type DemoRole = (typeof DEMO_ROLES)[number];

/**
 * Roles that see only the callers and CDRs of their own departments, unless the account also has a role that sees all.
 */
const BOUND_TO_DEPARTMENTS: readonly Role[] = ['agent', 'supervisor', 'integration'];
/** Roles that see all callers. */
const SEES_ALL_CALLERS: readonly Role[] = ['operations', 'dutyManager', 'complianceOfficer'];

/**
 * Returns true for a wall board account. It sees only the site state, without callers or staff, and so may stay logged
 * in unattended.
 */
export function isWallBoard(roles: readonly string[]): boolean {
  return roles.length === 1 && roles[0] === 'wallBoard';
}

/** Returns true for an account that only works on its departments' tickets. It has one page, and no live state. */
export function isPlainHandler(roles: readonly string[]): boolean {
  return roles.length === 1 && roles[0] === 'handler';
}

/**
 * Returns true for an API client account, which uses an API key instead of a password. Any other role would require
 * 2FA, which an API client cannot perform.
 */
export function isApiClient(roles: readonly string[]): boolean {
  return roles.length === 1 && roles[0] === 'integration';
}

/** Returns the departments whose work is the account's own. Those of an API client only limit what it reads. */
export function membershipsOf(account: {
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}): readonly string[] {
  return isApiClient(account.roles) ? [] : account.departments;
}

export type CallerScope =
  | { readonly kind: 'all' }
  | { readonly kind: 'departments'; readonly ids: ReadonlySet<string> };

/** Returns the departments whose callers and CDRs the account may see. Roles that do not work with callers see none. */
export function callerScopeOf(account: {
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}): CallerScope {
  if (SEES_ALL_CALLERS.some((role) => account.roles.includes(role))) return { kind: 'all' };
  const isBound = BOUND_TO_DEPARTMENTS.some((role) => account.roles.includes(role));
  return { kind: 'departments', ids: new Set(isBound ? account.departments : []) };
}

export function isInScope(scope: CallerScope, departmentId: string | null | undefined): boolean {
  return scope.kind === 'all' || (typeof departmentId === 'string' && scope.ids.has(departmentId));
}

/** The audit log's actor for the `wardline` command. */
export const CONSOLE_ACTOR = 'root';
