/** Who may do what with keys and the recordings that they protect. Pure. */
import type { Role } from '#cluster/schema/roles.js';

export const ENDORSER_ROLES = [
  'securityAdministrator',
  'complianceOfficer',
  'dutyManager',
] as const satisfies readonly Role[];

/** Roles that sign approvals or break-glass access, and so need an approval key. */
export const KEY_HOLDER_ROLES = [...ENDORSER_ROLES, 'supervisor'] as const satisfies readonly Role[];

/** Roles that may see the state of the vaults and all approval keys. */
export const KEY_READER_ROLES = [
  ...ENDORSER_ROLES,
  'operations',
  'systemAdministrator',
  'auditor',
  'auditAdministrator',
] as const satisfies readonly Role[];

/** Roles that may sign a shorter period and approve the release of a hold. Only compliance officers propose either. */
export const RETENTION_APPROVER_ROLES = [
  'complianceOfficer',
  'securityAdministrator',
] as const satisfies readonly Role[];

/** Roles that may request a recording. This guards the routes and the menu; the Cedar policies make the decisions. */
export const REQUESTER_ROLES = [
  'complianceOfficer',
  'dutyManager',
  'supervisor',
] as const satisfies readonly Role[];
