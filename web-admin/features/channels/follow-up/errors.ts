/** Error catalogue of follow-up plans. */
import { defineErrors } from '#cluster/base/errors.js';

export const followUpErrors = defineErrors({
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
  FOLLOW_UP_NO_CALL: {
    message: "a patient's refusal can be recorded only after a call that the patient has answered",
    action: "Call the patient from this page, or ask a supervisor to stop the patient's follow-up.",
    retryable: false,
    status: 403,
    page: {
      en: "A refusal can be recorded only after a call that the patient has answered. Call from this page, or ask a supervisor to stop the patient's follow-up.",
      zh: '只有接通患者电话后才能记录“拒绝随访”。请从本页呼叫，或请坐席主管终止该患者的随访。',
    },
  },
});
