/** The validation hints of the patient access service. */
import { defineHints } from '#cluster/base/text-table.js';

export const accessHints = defineHints('access', {
  hisCode: { en: 'Enter the code that the HIS sends.', zh: '请填写 HIS 发送的科室代码。' },
  name200: { en: 'Enter a name of at most 200 characters.', zh: '请填写不超过 200 个字符的名称。' },
  clinics: { en: 'List at most 2,000 clinics.', zh: '最多可列出 2000 个门诊科室或病区。' },
  codeOnce: { en: 'List each code once.', zh: '每个代码只能出现一次。' },
  reportKinds: {
    en: 'Choose for each kind of report whether it is released.',
    zh: '请为每类报告选择是否开放。',
  },
  reportUrl: {
    en: 'Enter an HTTPS address without a path, such as https://chat.hospital.example.',
    zh: '请填写不含路径的 HTTPS 地址，如 https://chat.hospital.example。',
  },
  names500: { en: 'List at most 500 names or words.', zh: '最多可列出 500 个名称或词语。' },
});
