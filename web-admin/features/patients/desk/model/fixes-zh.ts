/** Chinese translations of the validation hints that no other feature has. */
export const DESK_FIXES = {
  'Choose a department or a doctor from the list.': '请从列表中选择科室或医生。',
  'Choose a slot or an appointment.': '请选择号源或预约。',
  'Enter a mobile number, or a number with its area code.': '请填写手机号，或带区号的固定电话。',
  'Enter a time in milliseconds since 1970.': '请填写自 1970 年起的毫秒数。',
  'Enter the date of birth, or the last six characters of the ID number.': '请填写出生日期或身份证号后六位。',
  'Enter the name as it is on the ID card.': '请填写身份证上的姓名。',
  'Read the 18 characters back to the caller.': '请与来电人核对 18 位身份证号。',
  'Use "book", "move" or "cancel".': '请使用 "book"、"move" 或 "cancel"。',
  'Use a new UUID for each request, and the same one to repeat it.':
    '每个请求请使用新的 UUID，重发时保持不变。',
};
