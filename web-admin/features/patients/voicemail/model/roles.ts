import type { Role } from '#cluster/schema/roles.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';

/** Roles that see the standing grants. */
export const VOICEMAIL_VIEWERS = [...AGENT_ROLES, 'complianceOfficer'] as const satisfies readonly Role[];

/** Roles that may request and revoke a department's standing grant. */
export const GRANT_SIGNERS = ['dutyManager', 'complianceOfficer'] as const satisfies readonly Role[];
