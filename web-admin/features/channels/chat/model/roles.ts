/** Who may do what with the web chat's settings. Operators change them. */
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.js';

export const CHAT_VIEWERS = [...OPERATOR_ROLES, 'supervisor', 'complianceOfficer', 'auditor'] as const;
