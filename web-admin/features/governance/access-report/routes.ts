/** Routes for the patient access report and its exports. */
import { buffer } from 'node:stream/consumers';
import { findAccesses } from '#appliance/business/governance/access-report/index.js';
import type { AccessReportView } from '#appliance/business/governance/access-report/schemas.js';
import { getPatient } from '#appliance/business/governance/sharing/index.js';
import { dateTimeText } from '#cluster/base/calendar.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { createPdf } from '#cluster/pdf/create-pdf.js';
import { writeCsv } from '#cluster/tabular/write-csv.js';
import type { Body } from '#web-admin/http/contract.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { textsOf } from '../../platform/operations/texts.js';
import { describeAccess, readersOf, warningsOf } from './model/describe-accesses.js';

/** @throws REPORT_FONT_MISSING */
async function renderReport(
  { settings, messages, clock }: RouteParts,
  report: AccessReportView,
  { format, language, from, to }: Body<'POST /api/access-report/export'>,
): Promise<Buffer> {
  const [texts, all] = [textsOf(messages[language], settings.zone), messages[language]];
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
  const pdf = await createPdf(t('accessReport.title'), language, clock.wallMs());
  const write = (size: number, ...lines: readonly string[]): void => {
    pdf.fontSize(size).text(lines.join('\n'), { lineGap: 3 }).moveDown(0.5);
  };
  const period = `${from === undefined ? '' : at(from)} – ${at(Math.min(to ?? Infinity, clock.wallMs()))}`;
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
  for (const [time = '', who = '', , what = '', , place = ''] of rows)
    write(9, `${time}  ${who}  [${place}]`, what);
  write(8.5, t('accessReport.limits'));
  pdf.end();
  return buffer(pdf);
}

export function addAccessReportRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, audit, identity } = parts;
  routes.add('POST /api/access-report', async ({ body, session: { account } }) => {
    const card = await getPatient(context, body.identifier);
    const report = await findAccesses(context, audit, card, body);
    identity.audit(account.accountId, 'accessReportViewed', '', 'done', { patient: card.ref });
    return report;
  });
  routes.add('POST /api/access-report/export', async ({ body, session: { account }, reply }) => {
    const card = await getPatient(context, body.identifier);
    const file = await renderReport(parts, await findAccesses(context, audit, card, body), body);
    const fileDigest = sha256Of(file);
    identity.audit(account.accountId, 'accessReportExported', '', 'done', { patient: card.ref, fileDigest });
    return reply.type('application/octet-stream').send(file);
  });
}
