import type { Role } from '#cluster/schema/roles.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

/** Roles that see the Speech page. It shows counts and configured phrases, but no caller or call. */
export const SPEECH_VIEWERS = [...OPERATOR_ROLES, 'supervisor', 'auditor'] as const satisfies readonly Role[];
