import type { ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { APPROVER_ROLES } from '../../../recording/recordings/model/access-request.js';

export const RECORD_APPROVALS = {
  /** Requested only from the screen pop, which checks that the agent is serving the patient. */
  patientRecord: {
    requesters: [],
    approvers: APPROVER_ROLES,
    about: 'call',
    summary: (callId) => `open the reports and medical record of the patient of call ${callId}`,
  },
} satisfies ApprovalRules;
