/** Error catalogue for the cryptography profile. */
import { defineErrors } from '#cluster/base/errors.js';

export const profileErrors = defineErrors({
  PROFILE_SITE_NOT_READY: {
    message: 'the site cannot switch to the SM profile: {obstacles}',
    action: 'Start and upgrade every node, unlock every key vault, and try again. Nothing was changed.',
    retryable: false,
    page: {
      en: 'Nothing was changed. Every node must be running and upgraded, and every key vault must be unlocked.',
      zh: '未做任何更改。所有节点须已启动并完成升级，所有密钥库须已解锁。',
    },
  },
});
