/** Who may rotate the site's keys. Pure. */
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.js';

export const ROTATION_ROLES = [...OPERATOR_ROLES, 'securityAdministrator'] as const;
