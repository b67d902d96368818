/** Texts for the patient access report. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'accessReport.title': { en: 'Patient access report', zh: '患者数据访问报告' },
  'accessReport.help': {
    en: "Lists the staff and the partners who have seen or handled one patient's data, from the audit log.",
    zh: '根据审计日志，列出查看或处理过某位患者数据的本院人员和合作机构。',
  },
  'accessReport.identifier': { en: 'Patient ID or ID number', zh: '患者编号或身份证号' },
  'accessReport.period': { en: 'Period', zh: '时间范围' },
  'accessReport.export': { en: 'Export {format}', zh: '导出 {format}' },
  'accessReport.readers': { en: 'People and partners', zh: '人员与机构' },
  'accessReport.accesses': { en: 'Accesses', zh: '访问明细' },
  'accessReport.who': { en: 'Name', zh: '名称' },
  'accessReport.kind': { en: 'Type', zh: '类型' },
  'accessReport.what': { en: 'Access', zh: '访问内容' },
  'accessReport.count': { en: 'Accesses', zh: '访问次数' },
  'accessReport.last': { en: 'Last access', zh: '最近访问' },
  'accessReport.staff': { en: 'Staff', zh: '本院人员' },
  'accessReport.partner': { en: 'Partner', zh: '合作机构' },
  'accessReport.none': {
    en: "The audit log has no access to this patient's data in this period.",
    zh: '该时间范围内，审计日志中没有对该患者数据的访问。',
  },
  'accessReport.truncated': {
    en: 'Only the latest 2,000 accesses are listed. Choose a shorter period for the others.',
    zh: '仅列出最近 2000 次访问，其余请缩小时间范围后查询。',
  },
  'accessReport.damaged': {
    en: 'An audit log has failed its verification, so this report may be incomplete or wrong. See the audit log page.',
    zh: '有审计日志未通过校验，本报告可能不完整或不准确，请查看审计日志页面。',
  },
  'accessReport.origin': {
    en: 'Patient {patient} · site {siteId} · {period}',
    zh: '患者 {patient} · 站点 {siteId} · {period}',
  },
  'accessReport.limits': {
    en: 'Not included: calls and tickets that were never linked to the patient, lists and exports of many patients, the HIS message log, and access within the HIS itself.',
    zh: '不包括：从未关联到该患者的通话和工单、含多位患者的列表和导出、HIS 消息日志，以及在 HIS 内部的访问。',
  },
  'audit.accessReportViewed': { en: 'Patient access report viewed', zh: '查看患者数据访问报告' },
  'audit.accessReportExported': { en: 'Patient access report exported', zh: '导出患者数据访问报告' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
