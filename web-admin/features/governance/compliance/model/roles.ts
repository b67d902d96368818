import { AUDIT_READERS } from '#appliance/business/base/model/roles.js';

/** The findings name accounts that are weakly protected, so most roles cannot see them. */
export const COMPLIANCE_READERS = [...AUDIT_READERS, 'securityAdministrator', 'dutyManager'] as const;
