/** Error catalogue of programmes. */
import { defineErrors } from '#cluster/base/errors.js';

export const programmeErrors = defineErrors({
  FOLLOW_UP_OWN_PLAN: {
    message: 'you have edited this draft, so you cannot approve it',
    action: "Ask another clinician of the plan's department to approve it.",
    retryable: false,
    status: 403,
    page: {
      en: "You have edited this draft, so you cannot approve it. Ask another clinician of the plan's department.",
      zh: '您编辑过该草稿，不能自行审核。请本科室另一位医师审核。',
    },
  },
});
