/** Conferences: Chinese translations of the validation hints. */
export const CONFERENCE_FIXES: Readonly<Record<string, string>> = {
  'Enter an extension or a phone number, such as 8012 or 13800138000.':
    '请填写分机号或电话号码，例如 8012 或 13800138000。',
  "Enter the on-call doctor's extension or phone number, such as 8012 or 13800138000.":
    '请填写值班医生的分机号或电话号码，例如 8012 或 13800138000。',
  "Enter a phone's extension or an allowed external number, or leave it empty.":
    '请填写话机的分机号或外呼规则允许的号码，或留空。',
  'Enter a guest ID.': '请填写受邀方编号。',
  'Enter the ID of the seat whose agent is monitored.': '请填写被监听坐席的编号。',
  'Enter the ID of the seat that should ring, or omit it for your own.':
    '请填写应振铃的坐席编号；省略则使用您签入的坐席。',
};
