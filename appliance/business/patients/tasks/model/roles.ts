import type { Role } from '#cluster/schema/roles.js';
import { AGENT_ROLES } from '../../../base/model/roles.js';

/** Roles that see the task list. Only `AGENT_ROLES` work on it, and see the call lists. */
export const TASK_VIEWERS = [...AGENT_ROLES, 'complianceOfficer'] as const satisfies readonly Role[];
