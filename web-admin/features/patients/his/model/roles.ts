/** Who may do what with HIS interfaces. Operators configure them and decide about dead letters. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

export const INTERFACE_VIEWERS = [
  ...OPERATOR_ROLES,
  'complianceOfficer',
  'securityAdministrator',
  'auditor',
] as const;

/** May open a message with its values masked, and replay or discard one in the review list. */
export const MASKED_MESSAGE_READERS = [...OPERATOR_ROLES, 'complianceOfficer'] as const;

/** A message may contain a report, so the roles that run the system cannot see its values. */
export const FULL_MESSAGE_READERS = ['complianceOfficer'] as const;

/** May see what another person's file would change, and approve it. */
export const FILE_APPROVERS = ['dutyManager', 'complianceOfficer'] as const;

/** May list the loaded files with their problems, and discard one. */
export const FILE_HANDLERS = [...OPERATOR_ROLES, 'complianceOfficer'] as const;
