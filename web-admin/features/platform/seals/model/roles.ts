/** The roles that may see what was changed in the store. */
export const SEAL_READERS = [
  'securityAdministrator',
  'systemAdministrator',
  'operations',
  'auditAdministrator',
  'auditor',
] as const;
