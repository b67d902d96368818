/** Chinese translations of the validation hints that no other feature has. */
export const FOLLOW_UP_FIXES = {
  'Use up to 32 lower-case letters, digits and hyphens.': '请使用小写字母、数字和连字符，最多 32 个字符。',
  'Use up to 40 lower-case letters, digits and hyphens.': '请使用小写字母、数字和连字符，最多 40 个字符。',
  'Enter a text of at most 120 characters.': '请填写不超过 120 个字符的内容。',
  'Enter a name of at most 60 characters.': '请填写不超过 60 个字符的名称。',
  'List at most 6 options.': '最多 6 个选项。',
  'List at most 100 values.': '最多填写 100 项。',
  'List 1 to 12 different days.': '请填写 1 至 12 个不同的天数。',
  'List 1 to 20 questions.': '请设置 1 至 20 道题。',
  'Choose at least one channel.': '请至少选择一种随访方式。',
  'Enter the code or the name that the HIS sends.': '请填写 HIS 发送的科室代码或名称。',
  'Enter a diagnosis code or its beginning, such as I50.': '请填写诊断编码或其前缀，如 I50。',
  'Give the revision of the plan that you have seen, or 0 for a new plan.':
    '请提供所查看方案的修订号；新方案填 0。',
  'Enter the address that patients open, such as https://chat.hospital.example.':
    '请填写患者访问的地址，如 https://chat.hospital.example。',
  "Enter the hospital's ID of the patient.": '请填写患者的院内编号。',
  'Enter at least one HIS department or diagnosis code.': '请至少填写一个 HIS 科室或诊断编码。',
  'Give each question its own ID, other than "end" and "score".':
    '每道题的编号须唯一，且不能是 end 或 score。',
  'Give at least two options, or none for free text.': '请至少设置两个选项；填空题不设选项。',
  'Choose a later question, or the end.': '请选择后面的题目，或结束问卷。',
  'Enter a score that the answers can reach.': '请填写问卷可能达到的分数。',
  'Have a clinician approve the plan first.': '请先由医师审核该方案。',
  'Choose a period of at most two years.': '请选择不超过两年的时间范围。',
  'Enter the date of birth as 8 digits, or the last 6 characters of the ID number.':
    '请输入 8 位出生日期，或身份证号后 6 位。',
  'Close this task.': '请关闭此任务。',
  'Verify the patient again, or close this task.': '请重新核实患者身份，或关闭此任务。',
  'Have someone else save the plan again, and then approve it.': '请由他人重新保存该方案后再审核。',
};
