/** Routes for the technical compliance checks. The facts come from this node, so the page needs no store leader. */
import { buffer } from 'node:stream/consumers';
import { dateTimeText } from '#cluster/base/calendar.js';
import { runCommand } from '#cluster/base/run-command.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { describeSetting, findSetting } from '../crypto-profile/setting.js';
import { createPdf } from '#cluster/pdf/create-pdf.js';
import { textsOf } from '../../platform/operations/texts.js';
import { findYears } from '../../recording/retention/periods.js';
import { readSharingFacts } from '../sharing/agreements.js';
import { decideChecks, type Check, type SiteFacts } from './checks.js';
import { describeCheck } from './model/describe-check.js';

const TIMEOUT_MS = 3000;
const RECENT_RUNS = 20;
const NTP_QUERY = ['timedatectl', 'show', '--property=NTPSynchronized', '--value'] as const;
const [INK, GREY] = ['#1c2530', '#5b6773'];
const STATE_COLORS = { met: '#13795b', notMet: '#b42318', unknown: '#8a5a00', notApplicable: GREY };
/** In points. A check does not start this close to the bottom margin. */
const CHECK_HEIGHT = 90;

async function findLastRun({ operations }: RouteParts, ...kinds: string[]): Promise<SiteFacts['drill']> {
  const runs = await Promise.all(kinds.map((kind) => operations.list({ kind, limit: RECENT_RUNS })));
  const finished = runs.flat().filter(({ state }) => state === 'passed' || state === 'failed');
  return finished.sort((a, b) => b.startedWallMs - a.startedWallMs)[0] ?? null;
}

/** A fact that cannot be read makes its own check unknown, and leaves the others valid. */
async function readFacts(parts: RouteParts): Promise<SiteFacts> {
  const { store, clock, live, vaults, identity, audit, dataKey } = parts;
  // Otherwise two checks would be unknown from a restart until the nightly verification.
  if (audit.verification.report === null && audit.verification.progress === null) void audit.verify();
  const unread = (): undefined => undefined;
  const [cryptography, oldest, backup, drill, ntp] = await Promise.all([
    findSetting(parts, 'none').then((setting) => describeSetting(parts, setting), unread),
    store.readReplica(['SELECT MIN(wall_ms) AS wall_ms FROM audit_entries']).catch(unread),
    findLastRun(parts, 'backup').catch(unread),
    findLastRun(parts, 'shadow', 'fullSite').catch(unread),
    runCommand(NTP_QUERY, { clock, deadlineMs: TIMEOUT_MS }).catch(unread),
  ]);
  const { alarms, nodes } = live.siteSnapshot();
  const oldestWallMs = oldest?.[0]?.['wall_ms'];
  return {
    nowWallMs: clock.wallMs(),
    alarms,
    accounts: identity.options.cache.accounts,
    retentionYears: findYears(vaults),
    audit: audit.verification.report,
    oldestAuditWallMs: typeof oldestWallMs === 'number' ? oldestWallMs : undefined,
    hasDataKey: dataKey.isLoaded,
    respondingVaults: vaults.all.filter(({ status }) => status !== undefined).length,
    cryptography,
    hasDrNode: nodes.some(({ location }) => location === 'dr'),
    backup,
    drill,
    sharing: await readSharingFacts(parts).catch(unread),
    isClockSynchronised: ntp === undefined ? undefined : ntp.trim() === 'yes',
    signingProvider: await parts.commands
      .ask('business', 'consentSettings')
      .then(({ settings }) => settings?.provider ?? null)
      .catch(unread),
  };
}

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
