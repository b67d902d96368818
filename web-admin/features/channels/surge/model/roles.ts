import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

/** These see the surge plan, and start and end it. Only operators edit it, and see the reserve agents' numbers. */
export const SURGE_MANAGERS = [...OPERATOR_ROLES, 'supervisor'] as const;
