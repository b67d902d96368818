/** Writes a patient's access report as CSV or PDF. */
import { buffer } from 'node:stream/consumers';
import type { AccessReportView } from '#appliance/business/governance/access-report/schemas.js';
import { dateTimeText } from '#cluster/base/calendar.js';
import { createPdf } from '#cluster/pdf/create-pdf.js';
import { writeCsv } from '#cluster/tabular/write-csv.js';
import { textsOf } from '../../platform/operations/texts.js';
import { describeAccess, readersOf, warningsOf } from './model/describe-accesses.js';
import type { TaskLink } from '#web-admin/jobs/worker-messages.js';
import type { ReportExport } from './schemas.js';

interface ReportInput extends ReportExport {
  readonly report: AccessReportView;
  readonly settings: Readonly<Record<'siteId' | 'zone', string>>;
  readonly messages: Readonly<Record<string, string>>;
  readonly nowWallMs: number;
}

/** @throws REPORT_FONT_MISSING */
export async function renderReport(input: ReportInput, link: TaskLink): Promise<Buffer> {
  const { report, settings, messages: all, nowWallMs, format, language, from, to } = input;
  const texts = textsOf(all, settings.zone);
  const t = (key: string, params?: Record<string, string>): string => texts.find(key, params) ?? key;
  const at = (wallMs: number): string => dateTimeText(wallMs, texts.zone);
  const kindOf = (isPartner: boolean): string => t(isPartner ? 'accessReport.partner' : 'accessReport.staff');
  const rows = report.entries.map((entry) => [
    at(entry.wallMs),
    entry.actorName,
    kindOf(entry.isPartner),
    describeAccess(entry, all),
    entry.subject,
    entry.isSigned ? entry.place : `${entry.place} ${t('auditPage.unsigned')}`,
  ]);
  const warnings = warningsOf(report, all);
  if (format === 'csv') {
    const header = [
      'auditPage.time',
      'accessReport.who',
      'accessReport.kind',
      'accessReport.what',
      'auditPage.subject',
      'auditPage.entry',
    ];
    const sheet = {
      title: t('accessReport.title'),
      header: header.map((key) => t(key)),
      rows: [...rows, ...warnings.map((warning) => [warning])],
    };
    return buffer(writeCsv([sheet]));
  }
  const pdf = await createPdf(t('accessReport.title'), language, nowWallMs);
  const write = (size: number, ...lines: readonly string[]): void => {
    pdf.fontSize(size).text(lines.join('\n'), { lineGap: 3 }).moveDown(0.5);
  };
  const period = `${from === undefined ? '' : at(from)} – ${at(Math.min(to ?? Infinity, nowWallMs))}`;
  write(18, t('accessReport.title'));
  write(
    9.5,
    t('accessReport.origin', { patient: report.patient, siteId: settings.siteId, period }),
    ...warnings,
  );
  write(12, t('accessReport.readers'));
  const readers = readersOf(report.entries).map(
    ({ name, isPartner, count }) => `${name} (${kindOf(isPartner)}): ${String(count)}`,
  );
  write(9.5, ...(readers.length > 0 ? readers : [t('accessReport.none')]));
  write(12, t('accessReport.accesses'));
  for (const [done, [time = '', who = '', , what = '', , place = '']] of rows.entries()) {
    link.report(done, rows.length);
    write(9, `${time}  ${who}  [${place}]`, what);
  }
  write(8.5, t('accessReport.limits'));
  pdf.end();
  return buffer(pdf);
}
