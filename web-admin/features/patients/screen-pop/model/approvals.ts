import { DECIDERS, inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const RECORD_APPROVALS = {
  /** Requested only from the screen pop, which checks that the agent is serving the patient. */
  patientRecord: {
    requesters: [],
    ...inCategory('patientAccess'),
    about: 'call',
    summary: (callId) => `open the reports and medical record of the patient of call ${callId}`,
  },
  /** The subject has the terms (`grantSubjectOf`). */
  standingGrant: {
    requesters: DECIDERS,
    ...inCategory('patientAccess'),
    about: 'grant',
    summary: (terms) => `give the standing grant ${terms}`,
  },
} satisfies ApprovalRules;
