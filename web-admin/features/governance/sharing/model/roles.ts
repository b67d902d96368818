import { APPROVER_ROLES } from '../../../recording/recordings/model/access-request.js';

/** These manage partners and draft agreements. */
export const SHARING_MANAGERS = ['complianceOfficer'] as const;
/** These give the second approval of an agreement. Any one of them can revoke it. */
export const SHARING_APPROVERS = APPROVER_ROLES;
/** These record consents and withdrawals. A duty manager can do so at night. */
export const CONSENT_MANAGERS = ['complianceOfficer', 'dutyManager'] as const;
export const SHARING_READERS = [...SHARING_APPROVERS, 'auditor', 'auditAdministrator'] as const;
