/** Who may see and change the storage of recordings. Pure. */
import type { Role } from '#cluster/schema/roles.js';

export const STORAGE_VIEWERS = [
  'operations',
  'dutyManager',
  'systemAdministrator',
  'securityAdministrator',
  'complianceOfficer',
  'auditor',
] as const satisfies readonly Role[];

/** The S3 settings decide where the only copy of an old recording is, so few people may change them. */
export const STORAGE_EDITORS = ['systemAdministrator'] as const satisfies readonly Role[];
