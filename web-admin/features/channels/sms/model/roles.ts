/** Who may do what with SMS. Operators change the settings. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

/** These see states and masked numbers. */
export const SMS_VIEWERS = [...OPERATOR_ROLES, 'supervisor', 'complianceOfficer', 'auditor'] as const;

/** A text may concern a patient's health, so the roles that only run the system cannot read it. */
export const SMS_READERS = ['dutyManager', 'complianceOfficer'] as const;

/** These send and cancel messages, and record a patient's wish to opt out or in. */
export const SMS_SENDERS = ['dutyManager', 'supervisor'] as const;
