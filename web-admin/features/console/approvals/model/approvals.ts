import { DECIDERS, inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const GENERAL_APPROVALS = {
  /** Authorises nothing. The pages no longer offer it; it remains for scripts and for stored requests. */
  general: { requesters: DECIDERS, ...inCategory('other'), summary: (subject) => subject },
} satisfies ApprovalRules;
