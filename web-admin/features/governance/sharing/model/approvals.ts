import { inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { SHARING_MANAGERS } from './roles.js';

export const SHARING_APPROVALS = {
  /** An agreement cannot be edited, so its ID stands for its terms and the partner's keys. */
  sharingAgreement: {
    requesters: SHARING_MANAGERS,
    ...inCategory('patientAccess'),
    about: 'agreement',
    summary: (agreementId) => `sign data-sharing agreement ${agreementId}`,
    review: { route: 'sharing', text: 'sharing.review' },
  },
} satisfies ApprovalRules;
