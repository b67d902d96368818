/** Sorts the error codes of Aliyun's and Tencent Cloud's SendSms, and of 云MAS, by what the operator must do. Pure. */

const REMEDIES = {
  valueLength: /PARAM_LENGTH_LIMIT|TemplateParameterLengthLimit/,
  link: /PARAM_NOT_SUPPORT_URL|ProhibitedUseUrl/,
  variables: /TEMPLATE_(?:MISSING_PARAMETERS|PARAMS_ILLEGAL)|TemplateParam/,
  template: /SMS_TEMPLATE_ILLEGAL|TemplateIncorrectOrUnapproved|TemplateUnapproved/,
  signature: /SMS_SIGN|SignatureIncorrectOrUnapproved|(?:Illegal|No)SignId/,
  balance: /AMOUNT_NOT_ENOUGH|OUT_OF_SERVICE|InsufficientBalance/,
  login:
    /^(?:InvalidAccessKeyId|SignatureDoesNotMatch|AuthFailure|IllegalMac|InvalidUsrOrPwd)|RAM_PERMISSION_DENY/,
  rate: /BUSINESS_LIMIT_CONTROL|DAY_LIMIT_CONTROL|^LimitExceeded\./,
} as const;

export type Remedy = keyof typeof REMEDIES;

export function findRemedy(code: string): Remedy | undefined {
  return (Object.keys(REMEDIES) as Remedy[]).find((remedy) => REMEDIES[remedy].test(code));
}
