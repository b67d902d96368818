import { reportLines } from '#appliance/business/patients/assistant/model/report-lines.js';
import { cases } from '#test/support/cases.js';

const REPORT = {
  date: '2027-01-02',
  title: '血常规报告单',
  kind: 'laboratory',
  isReady: true,
  isOnline: false,
};

cases(
  'what the assistant says of a report',
  ({
    report,
    others = [],
    ...found
  }: {
    report?: object;
    others?: readonly object[];
    link?: string;
    isLinkSent?: true;
    isPartial?: true;
    releasesNone?: true;
  }) => {
    const lines = reportLines({ reports: [{ ...REPORT, ...report }, ...others], ...found } as never);
    return JSON.stringify(lines)
      .match(/\w*[rR]eport\w+|[\u4E00-\u9FFF]+|https[^"]+/g)
      ?.join(' ');
  },
  [
    ['is to collect it', {}, 'namedReportReady 血常规 reportAtHospital'],
    [
      'names no doctor if the hospital releases none',
      { releasesNone: true },
      'namedReportReady 血常规 reportToCollect',
    ],
    [
      'is not to collect a pending one',
      { releasesNone: true, report: { isReady: false } },
      'namedReportPending 血常规',
    ],
    [
      'is that there may be others',
      { report: { isReady: false }, isPartial: true },
      'namedReportPending 血常规 reportsIncomplete',
    ],
    ['is that it is pending', { report: { isReady: false } }, 'namedReportPending 血常规'],
    [
      'is the link in a chat',
      { report: { isOnline: true }, link: 'https://h/r/1' },
      'namedReportOnline 血常规 reportLink https://h/r/1',
    ],
    [
      'is to collect one of two',
      { report: { title: '尿常规报告' }, others: [{ ...REPORT, isOnline: true }] },
      'namedReportReady 尿常规 namedReportOnline 血常规 reportAtHospital',
    ],
    [
      'is that the link was sent',
      { report: { isOnline: true }, isLinkSent: true },
      'namedReportOnline 血常规 reportLinkSent',
    ],
    [
      'is its kind in place of a sensitive name',
      { report: { title: undefined } },
      'namedReportReady 检验 reportAtHospital',
    ],
    [
      'is only the date without a kind',
      { report: { title: undefined, kind: undefined } },
      'reportReady reportAtHospital',
    ],
    [
      'is the date of a pending one',
      { report: { title: undefined, kind: undefined, isReady: false } },
      'reportPending',
    ],
  ],
);
