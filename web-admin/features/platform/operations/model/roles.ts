/** Roles that may see drills and other operations, and download their reports. Pure. */
import { AUDIT_READERS, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

export const OPERATION_READERS = [...OPERATOR_ROLES, ...AUDIT_READERS, 'securityAdministrator'] as const;
