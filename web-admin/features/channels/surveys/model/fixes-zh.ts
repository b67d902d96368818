/** Chinese translations of the survey validation hints (http/model/fixes-zh.ts). */
export const SURVEY_FIXES: Readonly<Record<string, string>> = {
  'Enter a question of at most 200 characters.': '请填写题目，最多 200 个字符。',
  'Enter an ID for the question using a-z, 0-9 and "-", starting with a letter.':
    '题目编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter an ID for the questionnaire using a-z, 0-9 and "-", starting with a letter.':
    '问卷编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Choose a question type.': '请选择题型。',
  'Choose the prompt that asks this question.': '请选择播报此题的提示音。',
  'List 1 to 10 questions.': '请设置 1 至 10 道题。',
  'Choose a survey channel.': '请选择调查方式。',
  'Choose an existing questionnaire.': '请选择已有的问卷。',
  'Choose where the survey form runs.': '请选择问卷页面的部署位置。',
  'Enter the address that patients open, such as https://survey.example.org/hospital.':
    '请填写患者访问的地址，例如 https://survey.example.org/hospital。',
  'Enter the access key of the survey service. Enter it again when the address changes.':
    '请填写问卷服务的访问密钥。地址变更后须重新填写。',
  'Give the settings of the SMS links.': '请提供短信链接的设置。',
  'Keep 1 to 20 questionnaires.': '请保留 1 至 20 份问卷。',
  'Make the first question a rating. Its answer is the score.': '第一题须为评分题，其答案即满意度得分。',
  'A keypad survey uses this questionnaire. Choose a prompt for its first question.':
    '此问卷用于按键评价，请为第一题选择提示音。',
  'Keep one rule for each channel and department.': '同一调查方式和科室只能有一条规则。',
  'Use an https address for an outside service.': '院外服务须使用 https 地址。',
  'Enter an hour after the start of sending.': '结束时间须晚于开始时间。',
};
