/** Operations: Chinese translations of the validation hints. */
export const OPERATIONS_FIXES: Readonly<Record<string, string>> = {
  'Use an ID from the list of operations.': '请使用操作列表中的 ID。',
  'Use the kind of an operation, such as healthCheck.': '请填写操作类型，例如 healthCheck。',
  'Give the parameters as an object of texts.': '请以对象形式给出参数，各值均为文本。',
  'Use never, day, week or month.': '请选择不定时、每天、每周或每月。',
  'Enter a day of the week from 1 (Monday) to 7, or a day of the month from 1 to 28.':
    '每周演练请填写 1（周一）至 7，每月演练请填写 1 至 28。',
  'Enter a time such as 03:00.': '请填写时间，例如 03:00。',
  'Use a short text.': '请填写简短的文本。',
};
