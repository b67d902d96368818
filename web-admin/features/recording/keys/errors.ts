/** Error catalogue for approval keys and the key vaults, as the panel uses them. */
import { defineErrors } from '#cluster/base/errors.js';

export const keyErrors = defineErrors({
  APPROVAL_KEY_INVALID: {
    message: 'the approval key cannot be enrolled: {problem}',
    action: 'Enrol a new key under Settings > My account.',
    retryable: false,
    page: { zh: '无法登记该审批密钥：密钥无效、已被吊销，或账号下的密钥过多。请吊销不用的密钥后重新登记。' },
    note: "The key is malformed, revoked or another account's, or the account has ten pending keys.",
  },
  APPROVAL_KEY_REQUIRED: {
    message: 'the signature was not made with an active approval key of this account',
    action: 'Enrol an approval key under Settings > My account, and have two people endorse it.',
    retryable: false,
    page: {
      en: 'You need an active approval key. Enrol one under Settings > My account, and have two people endorse it.',
      zh: '需要已生效的审批密钥。请在“设置 > 我的账号”中登记，并请两人背书。',
    },
  },
  APPROVAL_KEY_OWN: {
    message: 'users cannot endorse their own approval keys',
    action: 'Ask two other people who have an active approval key.',
    retryable: false,
    page: { en: 'You cannot endorse your own key.', zh: '不能为自己的密钥背书。' },
  },
  KEYS_NO_VAULT: {
    message: 'no key vault is responding',
    action: 'Check the vaults on the Keys page, and try again. Nothing was changed.',
    retryable: true,
    page: {
      en: 'No key vault is responding. Check Compliance → Keys and try again.',
      zh: '密钥库均无响应。请查看“合规 → 密钥”页后重试。',
    },
  },
});
