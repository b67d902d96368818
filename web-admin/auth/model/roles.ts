/** Whose callers an account sees. Which route is for which role says web-admin/http/contract.ts. Pure. */
import type { Role } from '../../../firmware-config/schema/roles.js';

/** They change what the site does: rules, settings, people, prompts; and what a node does. */
export const RUNS_SITE = [
  'operations',
  'dutyManager',
  'systemAdministrator',
] as const satisfies readonly Role[];

/** They take calls, or may. */
export const SITS_AT_SEATS = ['callTaker', 'supervisor', 'dutyManager'] as const satisfies readonly Role[];

/** They see callers and records of their own departments only, unless another role of theirs sees all. */
const BOUND_TO_DEPARTMENTS: readonly Role[] = ['callTaker', 'supervisor', 'integration'];
/** They see who called. */
const SEES_ALL_CALLERS: readonly Role[] = ['operations', 'dutyManager', 'complianceOfficer'];

/** Sees the site as it is, without callers and people, and nothing else: it may stay logged in with nobody there. */
export function isWallBoard(roles: readonly string[]): boolean {
  return roles.length === 1 && roles[0] === 'wallBoard';
}

/** Its account has a key in place of a password. Whoever may do more has a second factor, which no program has. */
export function isProgram(roles: readonly string[]): boolean {
  return roles.length === 1 && roles[0] === 'integration';
}

export type CallerScope =
  { readonly kind: 'all' } | { readonly kind: 'departments'; readonly ids: ReadonlySet<string> };

/** Whose callers and records an account sees; somebody whose work is not with callers sees none. */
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
