/** The validation hints of the report service. */
import { defineHints } from '#cluster/base/text-table.js';

export const reportHints = defineHints('report', {
  existingDate: {
    en: 'Enter an existing date in the form 2026-12-24.',
    zh: '请填写有效的日期，格式如 2026-12-24。',
  },
  period: {
    en: 'Choose a last day that is not before the first, and a period of at most 366 days.',
    zh: '结束日期不能早于开始日期，且时段不超过 366 天。',
  },
  agent: { en: 'Choose an agent.', zh: '请选择坐席。' },
  channel: { en: 'Choose voice, chat or sms.', zh: '请选择电话、在线咨询或短信。' },
  count: {
    en: 'Choose a count of the report, such as offered.',
    zh: '请选择报表中的一项计数，例如 offered。',
  },
  reportId: { en: 'Enter an ID from the report.', zh: '请填写报表中的 ID。' },
  waitClass: { en: 'Enter a waiting-time class from 0 to 6.', zh: '请填写等待时间区间，0 至 6。' },
  weekday: { en: 'Enter a weekday from 0 (Monday) to 6.', zh: '请填写星期，0（周一）至 6。' },
  hour: { en: 'Choose an hour from 0 to 23.', zh: '请选择 0 至 23 点。' },
  cursor: { en: 'Send the cursor of the previous page.', zh: '请发送上一页返回的游标。' },
  exportFormat: { en: 'Choose xlsx, csv or pdf.', zh: '请选择 XLSX、CSV 或 PDF。' },
  language: { en: 'Choose the language of the report.', zh: '请选择报表语言。' },
  scheduleName: {
    en: 'Enter a name of at most 60 characters, on one line.',
    zh: '请填写名称，不超过 60 个字，不能换行。',
  },
  frequency: { en: 'Choose daily, weekly or monthly.', zh: '请选择每天、每周或每月。' },
  mailServer: {
    en: 'Choose a mail server. An operator adds one as an e-mail channel under Alerts.',
    zh: '请选择邮件服务器。运维人员可在“告警通知”中添加邮件渠道。',
  },
  tooManySchedules: {
    en: 'Delete a schedule first: a site can have at most 100.',
    zh: '请先删除一个定时报表：每个站点最多 100 个。',
  },
});
