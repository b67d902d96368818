/** Who may do what with consent forms. Operators change the signing settings. */
import { AGENT_ROLES, OPERATOR_ROLES } from '../../../base/model/roles.js';

export const CONSENT_SENDERS = [...AGENT_ROLES, 'clinician'] as const;

/** These see every form, with its content. Others see the forms that they have sent or are to countersign. */
export const CONSENT_OFFICERS = ['complianceOfficer', 'dutyManager'] as const;

export const CONSENT_USERS = [...CONSENT_SENDERS, 'complianceOfficer'] as const;

/** These open the page, see the templates and verify files. */
export const CONSENT_VIEWERS = [...new Set([...CONSENT_USERS, ...OPERATOR_ROLES, 'auditor'] as const)];

export const SIGNING_VIEWERS = [...OPERATOR_ROLES, 'complianceOfficer', 'auditor'] as const;
