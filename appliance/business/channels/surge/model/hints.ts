/** The validation hints of the surge service. */
import { defineHints } from '#cluster/base/text-table.js';

export const surgeHints = defineHints('surge', {
  mobileOrCall: {
    en: 'Enter a mobile number, or notify this agent by a call.',
    zh: '请填写手机号码，或改用电话通知该坐席。',
  },
});
