/**
 * Browser tests of licences and training, against an in-memory panel with a real rqlited and the demo data. The user
 * guide's screenshots are left in artefacts/panel-shots.
 */
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { FakeClock } from '#cluster/base/clock.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { ensureDemoAccount } from '#web-admin/auth/demo-accounts.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { demoDirectory } from '#test/support/panel/qualification-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

spec('licences and training in a browser', { deadlineMs: 200_000 }, (it, before) => {
  let pages: PagesBrowser;
  let store: StorePort;
  let attachmentFolder: string;
  const violations: unknown[] = [];

  const button = (name: string | RegExp): Locator =>
    pages.page.getByRole('button', { name, exact: true }).last();
  const see = (text: string | RegExp): Promise<void> => pages.page.getByText(text).first().waitFor();
  const submit = async (name: string): Promise<void> => {
    await button(name).click();
    await pages.page.locator('.ant-modal').waitFor({ state: 'detached' });
  };

  async function open(t: TestContext, role: string, accounts = {}): Promise<void> {
    const clock = new FakeClock({ wallMs: Date.now() + (role === 'agent' ? 0 : 1000) });
    const displayName = role === 'agent' ? '吴昊' : '孙静';
    const size = { width: 1366, height: 768 };
    pages = await PagesBrowser.open({
      ...size,
      roles: [role],
      displayName,
      database: store,
      hasDemoLogin: true,
      attachmentFolder,
      clock,
    });
    t.defer(() => pages.close());
    await ensureDemoAccount(pages.panel.identity, 'agent');
    pages.panel.answers.set('directory', demoDirectory(accounts));
    await pages.panel.live.refreshDirectory();
    await seedPanel(pages.panel, 'qualifications');
    await pages.goTo('qualifications');
  }

  async function shoot(name: string): Promise<void> {
    await pages.page.mouse.move(0, 0);
    violations.push(...(await findViolations(pages.page)));
    await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', `${name}.png`) });
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    store = (await startRqlited(t)).client;
    attachmentFolder = makeFolder(t);
    await resetStore(store);
  });

  it('tells an agent why calls have stopped, and takes a renewed licence and a quiz', async (t) => {
    await open(t, 'agent', { '1010': 'someone-0' });
    const { page } = pages;
    await see('您暂不会接到发热门诊的来电：执业证书已过期。');
    await see('DEMO20211010');
    await shoot('qualifications-own.zh-CN');
    await pages.setLanguage('en');
    await pages.show({});
    await see('You are not getting Fever clinic calls: licence expired.');
    await see('DEMO20211010');
    await shoot('qualifications-own');
    await button(/Upload licence$/).click();
    const file = page.locator('input[type=file]');
    await file.setInputFiles({
      name: 'scan.pdf',
      mimeType: 'application/pdf',
      buffer: Buffer.from('%PDF-1.7'),
    });
    await page.getByLabel('Licence number').fill('N2021007');
    await page.getByLabel('Valid until').fill('2099-12-31');
    await page.keyboard.press('Tab');
    await button('Submit for verification').click();
    await see('Choose a complete PDF, JPEG or PNG file');
    await shoot('qualifications-upload');
    await file.setInputFiles(join(projectRoot, 'docs/panel/tickets.png'));
    await submit('Submit for verification');
    await see('You are not getting Fever clinic calls: licence awaits verification.');
    await button(/^Take course.*Patient privacy/).click();
    await page.getByLabel(/Decline/).check();
    await button('Submit answers').click();
    await see('Passed with 100 %');
    await shoot('qualifications-quiz');
    await submit('Done');
    assert.equal(violations.splice(0), []);
  });

  it('shows a supervisor why, and lets them override, verify and set requirements', async (t) => {
    await store.execute([["UPDATE licences SET uploaded_by = 'demo-agent' WHERE state = 'pending'"]], 20_000);
    await open(t, 'dutyManager');
    const { page } = pages;
    await see('执业证书待核验');
    await shoot('qualifications.zh-CN');
    await pages.setLanguage('en');
    await pages.goTo('supervisor');
    await see('No Fever clinic calls: licence awaits verification');
    await pages.goTo('qualifications');
    await page.getByRole('link', { name: 'Details 1010' }).waitFor();
    await shoot('qualifications');
    await page.getByRole('link', { name: 'Details 1010' }).click();
    await button('Grant override').click();
    await page.getByLabel('Reason').fill('Flu peak');
    await submit('Save');
    await see('孙静: Flu peak');
    await button('Licence N2021007').click();
    await waitFor(
      'the licence is shown',
      () => page.evaluate<boolean>("document.querySelector('.licence-image')?.naturalWidth > 0"),
      { deadlineMs: 30_000 },
    );
    await shoot('qualifications-review');
    await submit('Verify');
    await see('Replaced');
    await pages.goTo('qualifications');

    await page.getByRole('tab', { name: 'Courses' }).click();
    await button(/New course$/).click();
    await page.getByLabel('Course', { exact: true }).fill('Fever triage');
    await button(/Add question$/).click();
    await page.getByLabel('Question', { exact: true }).fill('From which temperature?');
    await page.getByLabel('Options, one per line').fill('37.3\n39');
    await shoot('qualifications-course');
    await submit('Save');
    await page.getByRole('tab', { name: 'Queue requirements' }).click();
    await button('Edit Fever clinic').click();
    await page.getByLabel('Required courses').click();
    await page.getByTitle('Fever triage').click();
    await page.locator('.ant-modal-title').click();
    await button('Save').click();
    await see('Agents who would stop getting calls of a queue: 3.');
    await page.getByLabel('Save even if agents stop getting calls').check();
    await submit('Save');
    await see('0 / 4');
    await shoot('qualifications-queues');

    await button('Verification policy').click();
    await page.getByLabel('Days between verifications').fill('365');
    await submit('Save');
    await button('Licence registry').click();
    await page.getByLabel('Address').fill('https://registry.example/check');
    await submit('Save');
    const actions = pages.panel.store.entries.map(({ action }) => action);
    assert.equal(actions.slice(-2), ['qualificationPolicySaved', 'licenceRegistrySaved']);
    assert.equal(violations, []);
  });
});
