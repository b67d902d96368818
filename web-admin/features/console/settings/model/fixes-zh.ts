/** Call-handling settings: Chinese translations of the validation hints. */
export const SETTINGS_FIXES: Readonly<Record<string, string>> = {
  'Use "longestIdle", "fewestCalls" or "ringAll".': '请选择振铃策略：最长空闲、最少接听或同时振铃。',
  'List the queues that override the defaults, at most one per department.': '每个科室最多一条排队设置。',
  'Enter a whole number of milliseconds from * to *.': '请填写 $1 至 $2 之间的整数（毫秒）。',
  'Enter a whole number from * to *.': '请填写 $1 至 $2 之间的整数。',
  'Enter * or more.': '请填写 $1 或更大的值。',
  'List at most 100 entries, each with a code and names.': '最多 100 条，每条都要有代码和名称。',
  'Enter the code for the reason as 1 to 16 digits, such as 1.': '请填写 1 至 16 位数字，如 1。',
  'Enter the code for the disposition as 1 to 16 digits, such as 1.': '请填写 1 至 16 位数字，如 1。',
  'List "zh", "en" or both, in announcement order.': '请按播报顺序选择中文和英文，或只选其一。',
};
