/** Routes for the technical compliance checks. */
import { buffer } from 'node:stream/consumers';
import { dateTimeText } from '#cluster/base/calendar.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { createPdf } from '#cluster/pdf/create-pdf.js';
import { textsOf } from '../../platform/operations/texts.js';
import { decideChecks, type Check } from './checks.js';
import { describeCheck } from './model/describe-check.js';
import { readFacts } from './read-facts.js';

const [INK, GREY] = ['#1c2530', '#5b6773'];
const STATE_COLORS = { met: '#13795b', notMet: '#b42318', unknown: '#8a5a00', notApplicable: GREY };
/** In points. A check does not start this close to the bottom margin. */
const CHECK_HEIGHT = 90;

/** @throws REPORT_FONT_MISSING */
async function renderReport(
  { settings, messages, clock }: RouteParts,
  checks: readonly Check[],
  language: 'zh' | 'en',
  exportedBy: string,
): Promise<Buffer> {
  const texts = textsOf(messages[language], settings.zone);
  const t = (key: string, params?: Record<string, string>): string => texts.find(key, params) ?? key;
  const pdf = await createPdf(t('compliance.title'), language, clock.wallMs());
  const write = (text: string, color = INK, size = 9.5): void => {
    pdf.fontSize(size).fillColor(color).text(text, { lineGap: 3 });
  };
  const time = `${dateTimeText(clock.wallMs(), texts.zone)} (${settings.zone})`;
  const { siteId, node, version } = settings;
  write(t('compliance.title'), INK, 18);
  write(t('compliance.origin', { siteId, node: node.toUpperCase(), version, time, exportedBy }));
  write(t('compliance.help'), GREY);
  for (const [index, check] of checks.entries()) {
    const { title, state, rule, findings, fix } = describeCheck(check, messages[language]);
    pdf.moveDown();
    if (pdf.y + CHECK_HEIGHT > pdf.page.maxY()) pdf.addPage();
    write(`${String(index + 1)}. ${title}  [${state}]`, STATE_COLORS[check.state], 11.5);
    write(rule, GREY, 8.5);
    write([...findings, fix].join('\n').trim());
  }
  pdf.moveDown();
  write(t('compliance.notChecked'), GREY);
  pdf.end();
  return buffer(pdf);
}

export function addComplianceRoutes(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('GET /api/compliance', async () => {
    const facts = await readFacts(parts);
    return { checkedWallMs: facts.nowWallMs, checks: decideChecks(facts) };
  });
  routes.add('GET /api/compliance/report.pdf', async ({ query, session: { account }, reply }) => {
    const checks = decideChecks(await readFacts(parts));
    const file = await renderReport(parts, checks, query.language, account.name);
    const fileDigest = sha256Of(file);
    parts.identity.audit(account.accountId, 'complianceExported', '', 'done', { fileDigest });
    return reply.type('application/pdf').send(file);
  });
}
