/** Chinese translations of the validation hints that no other feature has. */
export const PATIENT_ACCESS_FIXES = {
  'Enter the code that the HIS sends.': '请填写 HIS 发送的科室代码。',
  'Enter a name of at most 200 characters.': '请填写不超过 200 个字符的名称。',
  'List at most 2,000 clinics.': '最多可列出 2000 个门诊科室或病区。',
  'List each code once.': '每个代码只能出现一次。',
  'Send the version that you have edited.': '请提交您所编辑的版本号。',
};
