/** Error catalogue of call monitoring. Call control has the other errors of conferences. */
import { defineErrors } from '#cluster/base/errors.js';

export const monitorErrors = defineErrors({
  MONITOR_OTHER_DEPARTMENT: {
    message: 'the call does not belong to one of your departments',
    action: "Ask the call's own supervisor or a duty manager.",
    retryable: false,
    status: 403,
    page: { en: 'The call does not belong to one of your departments.', zh: '该通话不属于您的科室。' },
  },
  MONITOR_NO_PHONE: {
    message: 'field "seatId" does not name a desk phone that you can use',
    action: 'Choose a phone at which no other agent is taking calls.',
    retryable: false,
    status: 400,
    page: {
      en: 'Choose a phone at which no other agent is taking calls.',
      zh: '请选择一部没有其他坐席正在接听来电的话机。',
    },
  },
});
