/** Staff who may see calls and their CDRs; an agent or a supervisor only those of their departments. */
export const CALL_READERS = [
  'operations',
  'dutyManager',
  'supervisor',
  'complianceOfficer',
  'agent',
] as const;
