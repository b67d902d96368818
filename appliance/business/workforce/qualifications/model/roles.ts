/** Who may see and change licences and training. Pure. */
import type { Role } from '#cluster/schema/roles.js';

/** Roles that verify licences and maintain courses. A supervisor does so only for the agents of own departments. */
export const VERIFIERS = [
  'supervisor',
  'dutyManager',
  'complianceOfficer',
] as const satisfies readonly Role[];

/** Roles that set the requirements. A supervisor may not, because that would be an override without a time limit. */
export const POLICY_EDITORS = ['dutyManager', 'complianceOfficer'] as const satisfies readonly Role[];

/** An agent sees only the own records. */
export const QUALIFICATION_READERS = [...VERIFIERS, 'agent'] as const satisfies readonly Role[];
