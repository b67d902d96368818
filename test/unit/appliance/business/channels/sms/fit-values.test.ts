import { fitValues } from '#appliance/business/channels/sms/model/fit-values.js';
import { findRemedy } from '#appliance/business/channels/sms/model/refusals.js';
import { cases } from '#test/support/cases.js';

cases(
  "a template's value",
  ([name, value, limit]: [string, string, number]) => fitValues({ [name]: value }, limit)[name],
  [
    ['stays whole within the limit', ['visit', '12月30日 08:00 欧阳晓明', 35], '12月30日 08:00 欧阳晓明'],
    ['loses the name of a visit first', ['visit', '12月30日 08:00 欧阳晓明', 12], '12月30日 08:00'],
    ['keeps the date of a visit', ['visit', '12月30日 08:00 欧阳晓明', 3], '12月30日'],
    ['loses the end of a period', ['time', '08:00-08:30', 6], '08:00'],
    ['loses the details of a change', ['change', '预约成功（东院区）（118号）', 6], '预约成功'],
    ['is never cut if it is a code', ['code', '1234567890', 6], '1234567890'],
    ['is never cut if it is a place', ['location', '门诊楼三层 B区', 6], '门诊楼三层 B区'],
    ['is never cut if it has the name of a built-in property', ['constructor', '1234567', 6], '1234567'],
  ],
);

cases("the remedy for a provider's refusal", findRemedy, [
  ['Aliyun: a long value', 'isv.PARAM_LENGTH_LIMIT', 'valueLength'],
  ['Tencent: a long value', 'InvalidParameterValue.TemplateParameterLengthLimit', 'valueLength'],
  ['Tencent: too few values', 'FailedOperation.TemplateParamSetNotMatchApprovedTemplate', 'variables'],
  ['Aliyun: the sender name', 'isv.SMS_SIGNATURE_ILLEGAL', 'signature'],
  ["Aliyun: the request's signature", 'SignatureDoesNotMatch', 'login'],
  ['Tencent: the balance', 'FailedOperation.InsufficientBalanceInSmsPackage', 'balance'],
  ['none for an unknown code', 'MK:0001', undefined],
]);
