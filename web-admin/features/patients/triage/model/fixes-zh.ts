/** Chinese translations of the validation hints that no other feature has. */
import { DIGEST_FIX, EXAMPLES_FIX } from '#appliance/business/patients/triage/model/limits.js';

export const TRIAGE_FIXES = {
  'Enter a sentence of 2 to 200 characters.': '请填写 2 到 200 个字符的句子。',
  [EXAMPLES_FIX]: '例句最多 500 条，请先删除一条。',
  [DIGEST_FIX]: '请刷新草稿并重新审核。',
};
