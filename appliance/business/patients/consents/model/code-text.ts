/** The SMS with the code that a patient enters before signing. */
export const CONSENT_CODE_TEXT =
  '签署验证码 {code}，5分钟内有效，请勿告诉任何人。Signing code; do not share it.';
