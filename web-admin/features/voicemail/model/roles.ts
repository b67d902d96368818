import type { Role } from '../../../../firmware-config/schema/roles.js';
import { AGENT_ROLES } from '../../../auth/model/roles.js';

/** Roles that see the list of messages. Playing one needs a grant, like any other recording. */
export const VOICEMAIL_VIEWERS = [...AGENT_ROLES, 'complianceOfficer'] as const satisfies readonly Role[];
