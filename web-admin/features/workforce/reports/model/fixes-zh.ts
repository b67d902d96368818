/** Chinese translations of the reports' validation hints. */
export const REPORT_FIXES: Readonly<Record<string, string>> = {
  'Enter an existing date in the form 2026-12-24.': '请填写有效的日期，格式如 2026-12-24。',
  'Choose a last day that is not before the first, and a period of at most 366 days.':
    '结束日期不能早于开始日期，且时段不超过 366 天。',
  'Choose one of your departments.': '请选择您负责的科室。',
  'Choose an agent.': '请选择坐席。',
  'Choose voice, chat or sms.': '请选择电话、在线咨询或短信。',
  'Choose a count of the report, such as offered.': '请选择报表中的一项计数，例如 offered。',
  'Enter an ID from the report.': '请填写报表中的 ID。',
  'Enter a waiting-time class from 0 to 6.': '请填写等待时间区间，0 至 6。',
  'Enter a weekday from 0 (Monday) to 6.': '请填写星期，0（周一）至 6。',
  'Choose an hour from 0 to 23.': '请选择 0 至 23 点。',
  'Send the cursor of the previous page.': '请发送上一页返回的游标。',
  'Choose xlsx, csv or pdf.': '请选择 XLSX、CSV 或 PDF。',
  'Choose xlsx or csv.': '请选择 XLSX 或 CSV。',
  'Choose the language of the report.': '请选择报表语言。',
  'Enter a name of at most 60 characters, on one line.': '请填写名称，不超过 60 个字，不能换行。',
  'Choose daily, weekly or monthly.': '请选择每天、每周或每月。',
  'Choose a mail server. An operator adds one as an e-mail channel under Alerts.':
    '请选择邮件服务器。运维人员可在“告警通知”中添加邮件渠道。',
  'Choose a schedule from the list.': '请从列表中选择定时报表。',
  'Delete a schedule first: a site can have at most 100.': '请先删除一个定时报表：每个站点最多 100 个。',
};
