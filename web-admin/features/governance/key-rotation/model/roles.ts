/** Who may rotate the site's keys. Pure. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

export const ROTATION_ROLES = [...OPERATOR_ROLES, 'securityAdministrator'] as const;
