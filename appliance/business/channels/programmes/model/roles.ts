/** Who manages programmes. Nurses have the role `agent`, and look after the enrolments of their departments. Pure. */
import type { Actor } from '../../../base/model/actor.js';
import { OPERATOR_ROLES } from '../../../base/model/roles.js';

export const PLAN_MANAGERS = ['supervisor', 'dutyManager', 'clinician'] as const;
export const ENROLLERS = [...PLAN_MANAGERS, 'agent'] as const;
export const PLAN_APPROVERS = ['clinician'] as const;
export const PROGRAMME_SETTERS = ['dutyManager'] as const;

/** These see the settings for the links of surveys, and the list of the data that leaves the hospital. */
export const SURVEY_VIEWERS = [...OPERATOR_ROLES, 'supervisor', 'complianceOfficer', 'auditor'] as const;

/** These see the response to one call or chat, unless it rates a department of theirs. */
export const RESPONSE_READERS = ['dutyManager', 'complianceOfficer'] as const;

/** These see the surveys after a call or chat, and their results. A supervisor sees only those of their departments. */
export const RESULT_READERS = ['supervisor', ...RESPONSE_READERS] as const;

/** Returns the departments whose plans and patients a manager sees, or null for all of them. */
export function findManaged({ roles, departments }: Actor): readonly string[] | null {
  return roles.includes('dutyManager') ? null : departments;
}

export function manages(actor: Actor, department: string): boolean {
  return findManaged(actor)?.includes(department) ?? true;
}
