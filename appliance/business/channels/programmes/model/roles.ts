/** Who manages follow-up plans. Nurses have the role `agent`, and see only their tickets and the patients to call. Pure. */
import type { Actor } from '../../../base/model/actor.js';

export const PLAN_MANAGERS = ['supervisor', 'dutyManager', 'clinician'] as const;
export const ENROLLERS = [...PLAN_MANAGERS, 'agent'] as const;
export const PLAN_APPROVERS = ['clinician'] as const;
export const FOLLOW_UP_SETTERS = ['dutyManager'] as const;

/** Returns the departments whose plans and patients a manager sees, or null for all of them. */
export function findManaged({ roles, departments }: Actor): readonly string[] | null {
  return roles.includes('dutyManager') ? null : departments;
}

export function manages(actor: Actor, department: string): boolean {
  return findManaged(actor)?.includes(department) ?? true;
}
