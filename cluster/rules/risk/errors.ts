/** Error catalogue of rule pack files. */
import { defineErrors } from '../../base/errors.js';

export const packErrors = defineErrors({
  RISK_PACK_UNSIGNED: {
    message: 'the file is not a signed rule pack',
    action: 'Use the file that "wardline risk sign" writes. The active pack has not changed.',
    retryable: false,
    page: {
      en: 'The file is not a signed rule pack. The active pack has not changed.',
      zh: '该文件不是已签名的规则包。当前规则未改变。',
    },
  },
  RISK_PACK_UNTRUSTED: {
    message: 'the rule pack is signed with a key that is not trusted',
    action: "Confirm the publisher's public key, and have the security administrator add it.",
    retryable: false,
    page: {
      en: 'The pack is signed with a key that is not trusted. The security administrator can add the key of its publisher.',
      zh: '规则包的签名密钥不受信任。可由安全管理员添加其发布方的公钥。',
    },
  },
  RISK_PACK_ALTERED: {
    message: 'the rule pack was changed after it was signed',
    action: 'Get the pack from its publisher again. The active pack has not changed.',
    retryable: false,
    page: {
      en: 'The pack was changed after it was signed. Get it from its publisher again.',
      zh: '规则包在签名后被改动。请向发布方重新获取。',
    },
  },
  RISK_PACK_EXPIRED: {
    message: 'the rule pack expired on {date}',
    action: 'Ask the publisher for a current pack.',
    retryable: false,
    page: {
      en: 'The pack has expired. Ask the publisher for a current one.',
      zh: '规则包已过期。请向发布方获取新的规则包。',
    },
  },
  RISK_PACK_INVALID: {
    message: 'the rule pack is not valid: {summary}',
    action: 'Correct the listed fields and sign the pack again.',
    retryable: false,
    page: {
      en: 'The pack is not valid for this release. Its publisher must correct it.',
      zh: '规则包内容对当前版本无效，须由发布方更正。',
    },
  },
  RISK_BAD_FILE: {
    message: 'cannot use {file}: {problem}',
    action:
      'Check the path. A key comes from "wardline risk new-key", and a pack from "wardline risk template".',
    retryable: false,
  },
});
