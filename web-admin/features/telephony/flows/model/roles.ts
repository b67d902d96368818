import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

/** Roles that may view and simulate flows. Changing them needs one of `OPERATOR_ROLES`. */
export const FLOW_READERS = [...OPERATOR_ROLES, 'supervisor', 'auditor'] as const;
