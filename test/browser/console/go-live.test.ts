/** The Go-live check page, with the check running on a simulated site. The guide's screenshots are left in artefacts/panel-shots. */
import { GO_LIVE_KIND } from '#web-admin/features/console/go-live/model/lines.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { projectRoot } from '#test/support/project-files.js';
import { SimulatedGoLiveSite } from '#test/support/site/go-live-site.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { createApprover } from '#test/support/vault/test-approver.js';
import { pinKey, startTestVault } from '#test/support/vault/test-vault.js';

spec('the go-live check in the panel', { deadlineMs: 120_000 }, (it) => {
  it('lists the problems first with a link to each fix, and passes after the repair', async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    const vault = await startTestVault(t, { issue: createTestCa() });
    for (const name of ['li', 'wang']) await pinKey(vault, createApprover(name).credential);
    const pages = await PagesBrowser.open({
      roles: ['operations'],
      displayName: '李娜',
      database,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    await panel.server.ready();
    const site = new SimulatedGoLiveSite(vault);
    panel.operations.register(GO_LIVE_KIND, site.plan());
    site.statuses.set('b backup', 408).set('seat-8007', null);
    site.machines.set('v', { isClockSynchronised: null });

    await pages.goTo('go-live');
    await page.getByText('尚未执行过上线检查').waitFor();
    await Promise.all([
      page.waitForResponse('**/api/go-live'),
      page.getByRole('button', { name: '开始检查' }).click(),
    ]);
    for (const [language, verdict, suffix] of [
      ['zh', '尚不能上线：2 项未通过，1 项未能检查，14 项通过。', '.zh-CN'],
      ['en', 'Not ready: 2 failed, 1 not tested, 14 passed.', ''],
    ] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByText(verdict).waitFor();
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/go-live${suffix}.png` });
    }
    assert.equal(await findViolations(page), []);
    const links = await page.getByRole('table').getByRole('link').all();
    assert.equal(await Promise.all(links.map((link) => link.getAttribute('href'))), [
      '#/trunks',
      '#/phones',
      '#/nodes',
    ]);
    assert.match(
      await page.locator('.ant-table-row').first().innerText(),
      /Trunk backup does not answer node b/,
    );

    await pages.goTo('overview');
    const checklist = page.getByRole('region', { name: 'Before the first patient' });
    // The check has passed its line for alerts on the simulated site, but this panel has no channel.
    await checklist.getByRole('link', { name: 'Add an alert channel', exact: true }).waitFor();
    await checklist.getByRole('link', { name: 'Done Add the partner node' }).waitFor();
    await checklist.getByRole('link', { name: 'Connect the trunk', exact: true }).waitFor();
    await page.getByRole('link', { name: 'Steps left before going live' }).waitFor();
    assert.equal(await findViolations(page), []);
    await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/go-live-checklist.png` });
    await pages.goTo('go-live');

    site.statuses.clear();
    site.machines.clear();
    await page.getByRole('button', { name: 'Run the check' }).click();
    await page.getByText('Ready to go live').waitFor();
    const operator = panel.headers(await panel.logIn(['operations']));
    assert.equal(
      (await panel.server.inject({ url: '/api/go-live/checklist', headers: operator })).json(),
      [],
    );

    await page.getByRole('button', { name: 'Stolen server' }).click();
    await page.getByRole('button', { name: 'Accept the risk without Tang' }).click();
    await page.getByText('The risk is accepted').waitFor();
    await page.getByRole('button', { name: 'Withdraw the acceptance' }).click();
    await page.getByText('The risk is accepted').waitFor({ state: 'hidden' });
    await page.locator('.ant-modal-close').click();

    await pages.changeUser(['auditor']);
    await pages.goTo('go-live');
    await page.getByText('Ready to go live').waitFor();
    assert.is(await page.getByRole('button', { name: 'Run the check' }).count(), 0);
    const headers = panel.headers(await panel.logIn(['auditor']));
    assert.is((await panel.server.inject({ method: 'POST', url: '/api/go-live', headers })).statusCode, 403);
    assert.equal(pages.errors, []);
  });
});
