/**
 * Browser tests of the Data sharing page and the patient access report, against an in-memory panel with a real rqlited.
 * The user guide's screenshots are left in artefacts/panel-shots.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { FakeClock } from '#cluster/base/clock.js';
import { AuditSite } from '#test/support/audit/audit-site.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { findFreePort } from '#test/support/free-port.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { answerPatients, refOf } from '#test/support/sharing/sharing-site.js';
import { TestPartner } from '#test/support/sharing/test-partner.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const SHOTS = join(projectRoot, 'artefacts/panel-shots');

spec('data sharing in a browser', { deadlineMs: 200_000 }, (it, before) => {
  let pages: PagesBrowser;
  const violations: unknown[] = [];

  const button = (name: string | RegExp): Locator => pages.page.getByRole('button', { name }).last();
  const shown = (text: string | RegExp): Promise<void> => pages.page.getByText(text).first().waitFor();
  const inspect = async (name: string): Promise<void> => {
    await pages.page.mouse.move(0, 0);
    violations.push(...(await findViolations(pages.page)));
    await pages.page.screenshot({ path: join(SHOTS, `${name}.png`) });
  };

  before({ deadlineMs: 120_000 }, async (t) => {
    const database = (await startRqlited(t)).client;
    await resetStore(database);
    const clock = new FakeClock({ wallMs: Date.now() });
    const files = makeLoopbackCertificate(makeFolder(t));
    const user = { roles: ['complianceOfficer'], displayName: '合规专员 Compliance' };
    pages = await PagesBrowser.open({
      ...user,
      width: 1366,
      height: 768,
      database,
      hasDemoLogin: true,
      clock,
      audit: await new AuditSite(t, database).start('a'),
      tls: { key: readFileSync(files.key, 'utf8'), cert: readFileSync(files.certificate, 'utf8') },
      partnerPort: await findFreePort(),
    });
    t.defer(() => pages.close());
    answerPatients(pages.panel);
    await pages.panel.server.inject({
      method: 'POST',
      url: '/api/session/demo',
      headers: pages.panel.headers(),
      payload: { role: 'agent' },
    });
    pages.panel.identity.audit('demo-agent', 'patientViewed', 'call-1', 'done', { patient: refOf(1) });
    await seedPanel(pages.panel, 'sharing');
    await pages.goTo('sharing');
  });

  it('shows the pages in both languages', async () => {
    const { page } = pages;
    for (const [language, suffix] of [
      ['zh', '.zh-CN'],
      ['en', ''],
    ] as const) {
      await pages.setLanguage(language);
      await pages.goTo('sharing');
      await page.getByRole('link', { name: /Referrals/ }).click();
      await shown('ZZ-0001');
      await inspect(`sharing${suffix}`);
      await pages.goTo('audit/patient');
      await page.locator('#identifier').fill('P0000001');
      await page.keyboard.press('Enter');
      await shown('Demo health centre');
      await inspect(`access-report${suffix}`);
    }
    const [download] = await Promise.all([page.waitForEvent('download'), button('Export PDF').click()]);
    await download.saveAs(join(SHOTS, 'access-report.pdf'));
    assert.equal(violations.splice(0), []);
  });

  it('adds a partner, drafts and signs an agreement, and records and withdraws a consent', async (t) => {
    const { page, panel } = pages;
    const partner = await TestPartner.create(t);
    await pages.goTo('sharing');
    await page.getByRole('tab', { name: 'Partners' }).click();
    await button('Add a partner').click();
    await page.getByLabel('Name', { exact: true }).fill('A clinic');
    await page.getByLabel('TLS client certificate').fill('nonsense');
    await page.getByLabel('Public signing key').fill(partner.keys.signingKey);
    await button('Save').click();
    await page.locator('.ant-form-item-explain-error').getByText('X.509').waitFor();
    await page.locator('input[type=file]').first().setInputFiles(join(partner.folder, 'client.pem'));
    await inspect('sharing-partner-form');
    await button('Save').click();
    await page.getByRole('cell', { name: 'A clinic' }).waitFor();
    await inspect('sharing-partners');
    await page.getByRole('tab', { name: 'Agreements' }).click();
    await button('New agreement').click();
    await page.getByLabel('Title').fill('Follow-up');
    await page.getByLabel('Reports', { exact: true }).last().check();
    await page.getByLabel('Additional Cedar condition').fill('context.colour');
    await button('Save').click();
    await page.locator('.ant-form-item-explain-error').getByText('colour').waitFor();
    await page.getByLabel('Additional Cedar condition').fill('');
    await shown('A clinic may read: Name, sex and date of birth; Reports.');
    await inspect('sharing-form');
    await button('Save').click();
    const [download] = await Promise.all([page.waitForEvent('download'), button('Agreement file').click()]);
    await download.saveAs(join(partner.folder, 'received.json'));
    await partner.sign(partner.read('received.json'));
    await button('Request approval').click();
    await button('Withdraw').waitFor();
    await inspect('sharing-unsigned');
    await page.locator('input[type=file]').setInputFiles(join(partner.folder, 'agreement.sig'));
    await page.getByText('Signed', { exact: true }).waitFor();
    const { approvalId } = panel.identity.options.cache.approvals[0]!;
    const headers = panel.headers(await panel.logIn(['dutyManager']));
    await panel.server.inject({
      method: 'POST',
      url: `/api/approvals/${approvalId}/decision`,
      headers,
      payload: { decision: 'approve' },
    });
    await pages.setLanguage('en');
    await pages.show({});
    await shown('In force');
    await page.getByLabel('Patient ID or ID number').fill('P0000004');
    await page.keyboard.press('Enter');
    await button('Record consent').click();
    await page.getByLabel('Evidence').fill('form 12');
    await button('Save').click();
    await button('Withdraw').click();
    await button(/^OK$/).click();
    await shown(/^Withdrawn \d/);
    await button('Revoke').click();
    await page.getByLabel('Reason').fill('ended');
    await button('Revoke').click();
    await shown(/^Revoked$/);
    await pages.goTo('sharing/demo-referral');
    await button('Recordings').click();
    await shown('No recording is linked');
    assert.equal(violations, []);
  });
});
