/** Error catalogue for "Check this phone". */
import { defineErrors } from '#cluster/base/errors.js';

export const phoneCheckErrors = defineErrors({
  PHONE_CHECK_IN_USE: {
    message: 'the phone {extension} has an agent logged in, or is being checked already',
    action: 'Log the agent out, or stop the other check.',
    retryable: false,
    status: 409,
    page: { zh: '话机 {extension} 已有坐席签入或正在检测。请先签出坐席，或停止另一项检测。' },
  },
});
