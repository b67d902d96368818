/** The validation hints of the consent service. */
import { defineHints } from '#cluster/base/text-table.js';

export const consentHints = defineHints('consent', {
  providerField: { en: 'Fill in this field for the chosen provider.', zh: '所选签章方式须填写此项。' },
  httpsUrl: { en: 'Enter a valid https address.', zh: '请填写有效的 https 地址。' },
  timeStampRoot: {
    en: 'Paste the root certificate of the time-stamp service.',
    zh: '请粘贴时间戳服务的根证书。',
  },
  consentTemplateId: {
    en: 'Enter an ID for the template using a-z, 0-9 and "-", starting with a letter.',
    zh: '模板编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  templateVersion: {
    en: 'Give the version that you have edited, or 0 for a new template.',
    zh: '请提供所编辑的版本号；新模板为 0。',
  },
  templateEnabled: { en: 'Choose whether the template can be sent.', zh: '请选择是否启用此模板。' },
  enabledTemplate: { en: 'Choose an enabled template.', zh: '请选择已启用的模板。' },
  clinician: { en: 'Choose the clinician who countersigns.', zh: '请选择负责签名的医师。' },
  details: { en: 'Enter details of at most 2,000 characters.', zh: '补充说明最多 2000 个字符。' },
});
