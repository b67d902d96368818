/** Who may do what with the fraud and risk rules. Pure. */
import type { Role } from '#cluster/schema/roles.js';

/** They may edit the lists, lift a restriction, and take a pack from its upload to its approval. */
export const RISK_MANAGERS = [
  'operations',
  'dutyManager',
  'complianceOfficer',
] as const satisfies readonly Role[];

/** They decide whose packs are trusted. This role alone cannot approve one. */
export const RISK_SOURCE_MANAGERS = ['securityAdministrator'] as const satisfies readonly Role[];

export const RISK_VIEWERS = [
  ...RISK_MANAGERS,
  ...RISK_SOURCE_MANAGERS,
  'auditor',
] as const satisfies readonly Role[];
