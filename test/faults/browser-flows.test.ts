/** The flow editor in a browser, with a real store for drafts and the real validation of versions. */
import { readFile } from 'node:fs/promises';
import type { Locator } from 'playwright-core';
import { applyMigrations } from '../../cluster/store/migrations.js';
import { DEFAULT_FLOWS } from '../../firmware-config/defaults/default-flows.js';
import { exampleRouting } from '../../firmware-config/defaults/example-routing.js';
import type { Flows } from '../../firmware-config/flows/model/flow-types.js';
import { parseRouting } from '../../firmware-config/load/parse-routing.js';
import { PROMPTS } from '../../firmware-config/speech/model/prompt-catalogue.js';
import { checkFlowsChange } from '../../firmware-config/validate/check-flows.js';
import { EXAMPLE_DIRECTORY } from '../support/browser/example-snapshot.js';
import { PagesBrowser } from '../support/browser/pages-browser.js';
import { NO_PROMPTS } from '../support/panel/open-panel.js';
import { assert, spec } from '../support/spec.js';
import { startRqlited } from '../support/store/rqlited-group.js';

const BUILT_IN = Object.entries(PROMPTS).map(([name, { zh }]) => ({
  language: 'zh-CN',
  name,
  text: zh,
  bytes: 1,
  ms: 1,
  recording: null,
}));

spec('the flow editor', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let proposed = DEFAULT_FLOWS;
  const step = (id: string): Locator => pages.page.locator(`.react-flow__node[data-id="${id}"]`);
  const click = (name: string | RegExp): Promise<void> =>
    pages.page.getByRole('button', { name, exact: true }).click();
  const openTab = (name: string): Promise<void> => pages.page.getByRole('tab', { name }).click();
  const see = (text: string): Promise<void> =>
    pages.page.getByText(text).filter({ visible: true }).first().waitFor();
  const choose = async (field: string, option: string): Promise<void> => {
    await pages.page.getByRole('combobox', { name: field }).fill(option);
    await pages.page.keyboard.press('Enter');
  };
  const manage = async (name: string): Promise<void> => {
    await click('Manage flows');
    await pages.page.getByRole('menuitem', { name }).click();
  };

  before(async (t) => {
    const { client: database } = await startRqlited(t);
    await applyMigrations(database, { nowWallMs: 0, deadlineMs: 10_000 });
    const prompts = { ...NO_PROMPTS, list: async () => BUILT_IN };
    pages = await PagesBrowser.open({
      roles: ['operations'],
      width: 1600,
      height: 900,
      database,
      prompts,
    });
    t.defer(() => pages.close());
    const { answers, commands, live } = pages.panel;
    answers.set('directory', { ...EXAMPLE_DIRECTORY, departments: exampleRouting.departments });
    answers.set('routing', { version: 1, config: parseRouting(exampleRouting), refused: null });
    answers.set('routingVersions', []);
    answers.set('flows', { version: 0, config: DEFAULT_FLOWS, refused: null });
    answers.set('flowsVersions', []);
    answers.set('proposeFlows', () => {
      proposed = commands.at(-1)?.params['config'] as Flows;
      checkFlowsChange(proposed);
      return { version: 1 };
    });
    answers.set('activateFlows', () => {
      answers.set('flows', { version: 1, config: proposed, refused: null });
      return { version: 1 };
    });
    await live.refreshDirectory();
    await pages.goTo('flows');
    await pages.setLanguage('en');
  });

  it('simulates a cancellation that the HIS does not answer, without contacting it', async () => {
    await openTab('Simulate');
    await pages.page.getByRole('switch', { name: 'Sound' }).click();
    await click(/Start call/);
    await pages.page.keyboard.type('2#19800517');
    await click('Verified');
    await click('2');
    await pages.page.getByLabel('Appointment time').fill('15:30');
    await click('Found');
    await see('下午 三点半');
    await pages.page.keyboard.type('32');
    await click('Unavailable');
    await see('医院系统没有确认这次操作');
    await see('Sent to a queue');
    await step('agent').locator('.step-current').waitFor();
    assert.equal(
      pages.panel.commands.filter(({ service }) => service === 'business'),
      [],
    );
  });

  it('marks a dead end, refuses to publish it, and undoes the change', async () => {
    await choose('Find a step', 'Opening hours');
    await click(/Delete$/);
    await step('mainMenu').locator('.step-exit-wrong', { hasText: 'Press 4' }).waitFor();
    await click('Publish');
    assert.ok(await pages.page.getByRole('button', { name: 'Save and activate' }).isDisabled());
    await click('Show');
    await pages.page.keyboard.press('Control+z');
    await see('Showing the built-in initial version');
    assert.is(await pages.page.locator('.step-wrong').count(), 0);
  });

  it('builds a flow by dragging, and keeps the draft across a reload', async () => {
    const { page } = pages;
    await manage('New empty flow');
    const drop = async (kind: string, x: number): Promise<void> => {
      await openTab('Add');
      await page
        .getByRole('button', { name: kind, exact: true })
        .dragTo(page.locator('.react-flow__pane'), { targetPosition: { x, y: 200 } });
    };
    await drop('Play', 200);
    await choose('Add a prompt', '欢迎致电');
    await drop('Transfer', 600);
    await see('Enter an extension or a number');
    await page.getByLabel('Extension or phone number').fill('8005');
    await step('play-1').locator('.source').dragTo(step('transfer-1'));
    await page.locator('.react-flow__edge').waitFor({ state: 'attached' });
    await see('Draft saved');
    await page.reload();
    await page.getByRole('combobox', { name: 'Flow', exact: true }).click();
    await page.getByTitle('New flow').click();
    await step('transfer-1').getByText('8005').waitFor();
    await openTab('Check');
    await see('No problems found');
    assert.is(await page.locator('.step').count(), 2);
  });

  it('imports what it exports, and names the field of an invalid file', async () => {
    const { page } = pages;
    const [download] = await Promise.all([page.waitForEvent('download'), manage('Export this flow')]);
    const text = await readFile(await download.path(), 'utf8');
    const upload = (content: string): Promise<void> =>
      page
        .locator('.flow-head input[type=file]')
        .setInputFiles({ name: 'flow.json', mimeType: 'application/json', buffer: Buffer.from(content) });
    await upload(text.replace('"8005"', '"x"'));
    await see('flows[0].steps[1].number');
    await upload(text);
    await see('New flow 3');
    assert.is(await page.locator('.ant-alert-error').count(), 0);
  });

  it('publishes the draft and audits it', async () => {
    await click('Publish');
    await click('Save and activate');
    await see('Showing active version 1');
    assert.equal(
      proposed.flows.map(({ id }) => id),
      ['hospital', 'flow-1', 'flow-2'],
    );
    assert.equal(proposed.flows[1]?.steps[0]?.exits, { next: 'transfer-1' });
    assert.equal(
      pages.panel.store.entries.map(({ action }) => action),
      ['flowsProposed', 'flowsActivated'],
    );
  });

  it("offers the flow as a number's destination", async () => {
    const { page } = pages;
    await pages.goTo('routing');
    await page.getByRole('tab', { name: /^Inbound/ }).click();
    await click('Edit main-line');
    await page.getByRole('combobox', { name: 'IVR flow' }).click();
    await page.getByTitle('New flow 3').click();
    await click('Apply');
    await page.locator('tr', { hasText: 'main-line' }).getByText('New flow 3').waitFor();
    assert.equal(pages.errors, []);
  });
});
