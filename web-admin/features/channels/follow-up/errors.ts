/** Error catalogue of follow-up plans. */
import { defineErrors } from '#cluster/base/errors.js';

export const followUpErrors = defineErrors({
  FOLLOW_UP_OWN_PLAN: {
    message: 'you have edited this draft, so you cannot approve it',
    action: "Ask another clinician of the plan's department to approve it.",
    retryable: false,
  },
  FOLLOW_UP_NO_CALL: {
    message: "a patient's refusal can be recorded only after a call that the patient has answered",
    action: "Call the patient from this page, or ask a supervisor to stop the patient's follow-up.",
    retryable: false,
  },
});
