/** Voicemail: Chinese translations of the validation hints. */
export const VOICEMAIL_FIXES: Readonly<Record<string, string>> = {
  'Use "afterHours", "overflow" or "both".': '请选择下班后、排队超时，或两者。',
  'Allow recording in this department, or turn its voicemail off.':
    '留言也是录音：请允许该科室录音，或关闭其语音留言。',
  'Choose 1 to 300 members of the department.': '请选择 1 至 300 名本科室成员。',
};
