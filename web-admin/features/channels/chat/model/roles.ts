/** Who may do what with the web chat's settings. Operators change them. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

export const CHAT_VIEWERS = [...OPERATOR_ROLES, 'supervisor', 'complianceOfficer', 'auditor'] as const;
