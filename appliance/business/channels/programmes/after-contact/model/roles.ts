/** Who may do what with surveys. Operators change the settings. */
import { OPERATOR_ROLES } from '../../../../base/model/roles.js';

/** These see the settings and the list of the data that leaves the hospital. */
export const SURVEY_VIEWERS = [...OPERATOR_ROLES, 'supervisor', 'complianceOfficer', 'auditor'] as const;

/** These see scores and comments; a supervisor only those of their departments. */
export const RESULT_READERS = ['supervisor', 'dutyManager', 'complianceOfficer'] as const;
