/** IVR flows: Chinese translations of the validation hints. */
export const FLOWS_FIXES: Readonly<Record<string, string>> = {
  'Provide a flows config.': '请提供 IVR 流程配置。',
  'Enter an ID for the flow using a-z, 0-9 and "-", starting with a letter.':
    '流程编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter an ID for the IVR flow using a-z, 0-9 and "-", starting with a letter.':
    'IVR 流程编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter an ID for the interface using a-z, 0-9 and "-", starting with a letter.':
    '接口编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter an ID for the request using a-z, 0-9 and "-", starting with a letter.':
    '请求编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter a step ID using letters, digits and "-", starting with a letter.':
    '步骤编号只能用字母、数字和“-”，以字母开头。',
  'Give the ID of the next step for each exit.': '请为每个出口指定下一步骤的编号。',
  'Choose a prompt.': '请选择提示音。',
  'Enter a variable name such as caller or appointment.date.':
    '请填写变量名，如 caller 或 appointment.date。',
  'List at most 20 parts.': '播报内容最多 20 段。',
  'List each key once.': '按键不能重复。',
  'Enter a variable name using letters, digits and "_", other than "caller" and "dialled".':
    '变量名只能用字母、数字和“_”，且不能是 caller 或 dialled。',
  'Enter a value of at most 64 characters.': '请填写不超过 64 个字符的值。',
  'Choose a HIS operation such as "firstAppointment".': '请选择 HIS 操作，如 firstAppointment。',
  'List at most 20 variables.': '最多 20 个变量。',
  'List at most 20 fields.': '最多 20 个字段。',
  'Enter an extension or a number such as +861065123456.': '请填写分机号或电话号码，如 +861065123456。',
  'List at most 50 flows.': '最多 50 个流程。',
  'Use at most 200 steps in a flow.': '每个流程最多 200 个步骤。',
  'Use a step kind such as "menu", "play" or "queue".': '请填写步骤类型，如 menu、play 或 queue。',
  'Use a unique ID for each flow.': '流程编号不能重复。',
  'Choose an existing prompt for this step.': '请为该步骤选择已有的提示音。',
  'Choose an existing department.': '请选择已有的科室。',
  'Choose another key.': '请改用其他按键。',
  'Remove the flow from this number.': '急救号码不经过 IVR，请清除该号码的流程。',
  'Add key 1 with the emergency action for all departments.': '请新增适用于所有科室的按键 1，动作为急救。',
};
