/** Error catalogue of voicemail. */
import { defineErrors } from '#cluster/base/errors.js';

export const voicemailErrors = defineErrors({
  VOICEMAIL_NO_GRANT: {
    message:
      "no standing grant for this department's voicemail names you, or your account has been reset since",
    action: 'Ask a duty manager or compliance officer to renew the grant with you as a listener.',
    retryable: false,
    status: 403,
    page: {
      en: 'This department’s standing grant does not name you, or your account has been reset since. Ask a duty manager or compliance officer to add you under Workspace → Tasks → Voicemail grants.',
      zh: '您不是该科室留言授权的调阅人，或账号在授权后被重置过。请值班主任或合规专员在“工作台 → 任务 → 留言授权”中将您加入授权。',
    },
  },
  VOICEMAIL_NO_AUDIO: {
    message: 'no audio is stored as a message of this department',
    action: 'Try again in a few seconds. Request a message from before the last upgrade as a recording.',
    retryable: false,
    status: 404,
    page: {
      en: 'No audio is stored for this message yet. Try again shortly. A message from before the last upgrade must be requested as a recording.',
      zh: '暂无该留言的录音，请稍后重试。升级前的留言须按普通录音申请调阅。',
    },
  },
});
