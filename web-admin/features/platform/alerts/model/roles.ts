/** Who may do what with alerts. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

export const ALERT_ACKNOWLEDGERS = [
  ...OPERATOR_ROLES,
  'supervisor',
  'complianceOfficer',
  'securityAdministrator',
  'auditAdministrator',
] as const;

export const CHANNEL_VIEWERS = [...OPERATOR_ROLES, 'securityAdministrator', 'auditor'] as const;
