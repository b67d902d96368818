import type { OwnReport } from '#appliance/business/patients/access/reports/patient-reports.js';
import { renderReportPage } from '#appliance/business/patients/access/reports/report-page.js';
import { BLOOD_COUNT } from '#test/support/business/released-reports.js';
import { cases } from '#test/support/cases.js';

const REPORT: OwnReport = {
  ref: 'r',
  date: '2027-01-02',
  title: '血常规',
  kind: 'laboratory',
  isReady: true,
  released: undefined,
};
const WORDS = [
  '血常规',
  'Laboratory report',
  'Open the report',
  'contact your doctor',
  'Not ready',
  'been corrected',
  '6.2',
  '<i>',
  'other reports',
];

cases(
  'a report on the page',
  ({
    step = 'list',
    name = '',
    isPartial = false,
    ...changes
  }: Partial<OwnReport> & { step?: 'list' | 'report'; name?: string; isPartial?: boolean }) => {
    const report = { ...REPORT, ...changes };
    const { html } = renderReportPage(
      { step, session: 's', name, report, reports: [report], isPartial },
      'en',
    );
    return WORDS.filter((words) => html.includes(words));
  },
  [
    [
      'can be opened if it is released, and the list has no finding',
      { released: BLOOD_COUNT },
      ['血常规', 'Open the report'],
    ],
    ['refers to the doctor if it is withheld', {}, ['血常规', 'contact your doctor']],
    [
      'is not called the only one if another was refused',
      { isPartial: true },
      ['血常规', 'contact your doctor', 'other reports'],
    ],
    ['is not called ready too early', { isReady: false }, ['血常规', 'Not ready']],
    [
      'has its kind in place of a sensitive name',
      { title: undefined },
      ['Laboratory report', 'contact your doctor'],
    ],
    ['has its findings once it is opened', { step: 'report', released: BLOOD_COUNT }, ['血常规', '6.2']],
    [
      'says that it was corrected',
      { step: 'report', released: { ...BLOOD_COUNT, status: 'corrected' } },
      ['血常规', 'been corrected', '6.2'],
    ],
    [
      'takes no markup from the HIS',
      { step: 'report', name: '<i>', title: '<i>', date: '<i>', released: { ...BLOOD_COUNT, text: '<i>' } },
      [],
    ],
  ],
);
