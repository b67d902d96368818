/** Who may read reports. Each sees the departments whose CDRs the account may see. */
import type { Role } from '#cluster/schema/roles.js';

export const REPORT_READERS = [
  'supervisor',
  'dutyManager',
  'operations',
  'complianceOfficer',
] as const satisfies readonly Role[];
