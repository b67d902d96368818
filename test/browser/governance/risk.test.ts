/**
 * Browser test of the Fraud and risk page with the demo data, against an in-memory panel with a real rqlited. The user
 * guide's screenshots are left in artefacts/panel-shots.
 */
import { join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const SHOTS = join(projectRoot, 'artefacts/panel-shots');
const VIEWS = { events: 'risk', lists: 'risk/lists', packs: 'risk/packs', limits: 'self-service-limits' };

spec('fraud and risk rules in a browser', { deadlineMs: 200_000 }, (it, before) => {
  let pages: PagesBrowser;

  const click = (name: string): Promise<void> =>
    pages.page.getByRole('button', { name, exact: true }).last().click();
  const sees = (text: string): Promise<void> => pages.page.getByText(text).first().waitFor();
  const open = (view: keyof typeof VIEWS): Promise<void> => pages.goTo(VIEWS[view]);
  const choose = (name: string, content: string): Promise<void> =>
    pages.page
      .locator('input[type=file]:enabled')
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });
  const closeDialog = async (): Promise<void> => {
    await pages.page.locator('.ant-modal-close').click();
  };

  before({ deadlineMs: 120_000 }, async (t) => {
    const database = (await startRqlited(t)).client;
    await resetStore(database);
    pages = await PagesBrowser.open({
      roles: ['dutyManager', 'securityAdministrator'],
      width: 1366,
      height: 768,
      database,
      clock: new FakeClock({ wallMs: Date.now() }),
    });
    t.defer(() => pages.close());
    pages.panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, numberPlan: exampleRouting.numberPlan });
    await pages.panel.live.refreshDirectory();
    await seedPanel(pages.panel, 'risk');
    await pages.goTo('risk');
    await pages.setLanguage('en');
    await pages.show({});
  });

  it('saves a limit of self-service', async () => {
    const field = pages.page.getByLabel('Patients per phone in 30 days');
    await open('limits');
    await field.fill('7');
    await click('Save');
    await sees('The limits have been saved');
    await open('events');
    await open('limits');
    assert.is(await field.inputValue(), '7');
  });

  it('tries the demo pack and starts its shadow mode, but leaves the approval to a second person', async () => {
    await open('packs');
    await click('Try on history');
    await click('Start shadow mode');
    await sees('cannot approve it');
    assert.ok(await pages.page.getByRole('button', { name: 'Approve' }).isDisabled());
    await choose('pack.json', '{}');
    await sees('not a signed rule pack');
    await click('Publishers and feed');
    await click('Add a publisher');
    await click('Save');
    await pages.page.locator('.ant-form-item-explain-error').getByText('43 characters').waitFor();
    assert.is(await pages.page.getByText('43 characters').count(), 1, 'the notice does not repeat the hint');
    await closeDialog();
  });

  it('shows every view accessibly in both languages', async () => {
    const violations = [];
    for (const [language, suffix] of [
      ['zh', '.zh-CN'],
      ['en', ''],
    ] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      for (const [view, address] of Object.entries(VIEWS)) {
        await pages.goTo(address);
        await pages.page
          .locator(
            view === 'limits' ? 'form input' : `${address.includes('/') ? '.ant-drawer' : ''} .ant-table-row`,
          )
          .first()
          .waitFor();
        await pages.page.mouse.move(0, 0);
        violations.push(...(await findViolations(pages.page)));
        await pages.page.screenshot({ path: join(SHOTS, `risk-${view}${suffix}.png`) });
      }
    }
    assert.equal(violations, []);
  });

  it('lifts a restriction, and adds, imports and removes numbers', async () => {
    await open('events');
    await pages.page.getByRole('button', { name: 'Lift' }).first().click();
    await pages.page.getByLabel('Put the number on the allow list').check();
    await click('Lift');
    await sees('Lifted by');
    await pages.page.getByRole('link', { name: 'Number lists' }).click();
    await sees('Allow list (2)');
    await click('Add a number');
    await pages.page.getByLabel('Number', { exact: true }).fill('120');
    await click('Save');
    await pages.page.locator('.ant-form-item-explain-error').getByText('Enter a full phone number').waitFor();
    await pages.page.getByLabel('Number', { exact: true }).fill('135 1234 0000');
    await click('Save');
    await sees('13512340000');
    await click('Import');
    await choose('a.csv', 'number,list\n13512340001,block\n13512340002,red');
    await sees('“red” is not one of the choices');
    await choose('b.csv', '手机号\n13512340001');
    await click('Confirm import');
    await sees('1 added');
    await click('Done');
    // The totals and the rows come from separate requests.
    await sees('Block list (4)');
    await sees('13512340001');
    await click('Remove');
    await pages.page.locator('.ant-popconfirm').getByRole('button', { name: 'Remove' }).click();
    await sees('Block list (3)');
    await pages.page.locator('.ant-drawer .ant-table-row').nth(3).waitFor({ state: 'detached' });
    assert.is(await pages.page.locator('.ant-drawer .ant-table-row').count(), 3);
  });
});
