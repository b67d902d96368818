/** Routing: Chinese translations of the validation hints. */
export const ROUTING_FIXES: Readonly<Record<string, string>> = {
  'This release supports only version 1.': '当前软件仅支持配置格式版本 1。',
  'Provide a routing config.': '请提供路由配置。',
  'Provide a settings config.': '请提供话务设置。',
  'Enter the active version number (0 if there is none), or leave it empty.':
    '请填写当前生效的版本号，没有则填 0，或留空。',
  'Enter the one-time code that the console has shown.': '请填写控制台显示的一次性代码。',
  'Enter the enrolment code that the security administrator gave you.': '请填写安全管理员提供的激活码。',
  'Enter the check code that the owner sees after logging in.': '请填写账号本人登录后看到的核对码。',
  'Enter the country code as digits, such as 86.': '请填写国家代码，如 86。',
  'Enter the area code without its prefix as digits, such as 10.': '请填写不带前缀的区号，如 10。',
  'Enter the national prefix as digits, such as 0.': '请填写国内长途前缀，如 0。',
  'Enter the international prefix as digits, such as 00.': '请填写国际长途前缀，如 00。',
  'Enter the maximum length of an internal number, from 2 to 7 digits.':
    '请填写内线号码的最大位数（2 至 7）。',
  'List at least one department.': '请至少列出一个科室。',
  'Enter an ID for the department using a-z, 0-9 and "-", starting with a letter.':
    '科室编号只能用 a-z、0-9 和“-”，以字母开头。',
  'List at most 50 weekly periods.': '每周最多 50 个时段。',
  'List the days of the week; 1 is Monday.': '请选择星期，1 为星期一。',
  'Enter days as 1 (Monday) to 7 (Sunday).': '星期用 1（星期一）至 7 表示。',
  'Enter a time such as 08:30, or 24:00 for the end of the day.':
    '请填写时间，如 08:30；当天结束请填 24:00。',
  'List at most 400 dates.': '最多 400 个日期。',
  'Enter a date such as 2026-10-01.': '请填写日期，如 2026-10-01。',
  'List the business hours for that date, or none if closed all day.':
    '请填写当天的工作时段；全天休息则留空。',
  'List at least one dialled number.': '请至少列出一个被叫号码。',
  'Enter an ID for the rule using a-z, 0-9 and "-", starting with a letter.':
    '规则编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter a number such as +861065123456 or 120, or a prefix followed by "*".':
    '请填写号码，如 +861065123456 或 120；或填写号码前缀并在末尾加“*”。',
  'Enter a priority from 0 to 9.': '请填写优先级，0 至 9。',
  'List at most 10 skills.': '最多 10 项技能。',
  'Enter an ID for the skill using a-z, 0-9 and "-", starting with a letter.':
    '技能编号只能用 a-z、0-9 和“-”，以字母开头。',
  'List at most 5000 callers.': '最多 5000 个主叫号码。',
  'List at most 200 DTMF options.': '最多 200 个按键。',
  'Enter a single DTMF digit.': '请填写一个 DTMF 按键。',
  'Use {"kind": "emergency"}, {"kind": "callback"} or {"kind": "department", "departmentId": ...}.':
    '请选择动作：急救、回拨，或转到某个科室。',
  'List at most 200 rules.': '最多 200 条规则。',
  'List 1 to 500 keywords.': '请填写 1 至 500 个关键词。',
  'List at most 200 exceptions.': '最多填写 200 个排除词。',
  'List at most 19 intents, each once.': '最多填写 19 个意图，且不能重复。',
  'List at most 50 examples.': '最多填写 50 个例句。',
  'Enter a sentence of at most 100 characters.': '请填写不超过 100 个字符的句子。',
  'Enter a disposition code as digits.': '请用数字填写小结代码。',
  'Enter a keyword.': '请填写关键词。',
  'Enter the minimum recognition confidence, from 0 to 1.': '请填写识别置信度下限，0 至 1。',
  'List the trunks in the order in which they are tried.': '请按优先顺序列出中继。',
  'Enter an ID for the trunk using a-z, 0-9 and "-", starting with a letter.':
    '中继编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Add it to "departments" or choose another.': '请先新增该科室，或改选其他科室。',
  'Add it to the routing config or choose another.': '请先在路由中新增该科室，或改选其他科室。',
  'Add it to "trunks" or choose another.': '请先新增该中继，或改选其他中继。',
  'Mark at least one with "isEmergency": true.': '请至少把一个号码标记为急救。',
  'Split a period that crosses midnight in two: one until 24:00 and one from 00:00.':
    '跨天时段请拆分为两段：前一段到 24:00 结束，后一段从 00:00 开始。',
  'Use "always", "onDemand" or "never".': '请选择始终录音、按需录音或从不录音。',
  'Choose another key, or limit the option to a department that is not always recorded.':
    '该按键用于拒绝录音。请改用其他按键，或将此选项限定于非始终录音的科室。',
  'Use "outpatient", "inpatient" or "emergency".': '请选择门诊、住院或急救。',
  'Keep one department in the loop open 24 hours, or remove its "closedTo".':
    '科室之间形成了循环：请让其中一个全天开放，或清除其“下班后转到”。',
  'Set "takesEmergencies": true on a seat and add "*" to its departments.':
    '请让至少一个坐席接听急救，并把它加入科室“$1”。',
};
