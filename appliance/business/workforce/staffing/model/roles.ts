import type { Role } from '#cluster/schema/roles.js';

/** Roles that may see forecasts, rosters and routing suggestions. `mayManageAgent` decides whose shifts they may change. */
export const PLANNERS = ['supervisor', 'dutyManager', 'operations'] as const satisfies readonly Role[];
/** Roles that may change the rules, which apply to the whole site. */
export const RULE_EDITORS = ['dutyManager', 'operations'] as const satisfies readonly Role[];
