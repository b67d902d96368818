/** English UI text for the patient access report. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'accessReport.title': 'Patient access report',
  'accessReport.help':
    "Lists the staff and the partners who have seen or handled one patient's data, from the audit log.",
  'accessReport.identifier': 'Patient ID or ID number',
  'accessReport.period': 'Period',
  'accessReport.export': 'Export {format}',
  'accessReport.readers': 'People and partners',
  'accessReport.accesses': 'Accesses',
  'accessReport.who': 'Name',
  'accessReport.kind': 'Type',
  'accessReport.what': 'Access',
  'accessReport.count': 'Accesses',
  'accessReport.last': 'Last access',
  'accessReport.staff': 'Staff',
  'accessReport.partner': 'Partner',
  'accessReport.none': "The audit log has no access to this patient's data in this period.",
  'accessReport.truncated':
    'Only the latest 2,000 accesses are listed. Choose a shorter period for the others.',
  'accessReport.damaged':
    'An audit log has failed its verification, so this report may be incomplete or wrong. See the audit log page.',
  'accessReport.origin': 'Patient {patient} · site {siteId} · {period}',
  'accessReport.limits':
    'Not included: calls and tickets that were never linked to the patient, lists and exports of many patients, the HIS message log, and access within the HIS itself.',
  'audit.accessReportViewed': 'Patient access report viewed',
  'audit.accessReportExported': 'Patient access report exported',
};
