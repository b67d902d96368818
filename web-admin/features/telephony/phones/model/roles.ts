import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

/** Roles that may see the phones and trunks, without their secrets. */
export const DEVICE_READERS = [...OPERATOR_ROLES, 'supervisor', 'auditor'] as const;
