/**
 * Browser tests of forecasts, rosters and routing suggestions, against an in-memory panel with a real rqlited and the demo
 * history. The user guide's screenshots are left in artefacts/panel-shots.
 */
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { FakeClock } from '#cluster/base/clock.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { answerRouting, prepareStaffing } from '#test/support/staffing/staffing-site.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

spec('staffing in a browser', { deadlineMs: 240_000 }, (it, before) => {
  let pages: PagesBrowser;
  const violations: object[] = [];

  const button = (name: string): Locator =>
    pages.page.getByRole('button', { name: new RegExp(`${name}$`) }).last();
  const see = (selector: string): Promise<void> => pages.page.locator(selector).first().waitFor();
  const seeText = (text: string | RegExp): Promise<void> => pages.page.getByText(text).first().waitFor();

  async function capture(file: string): Promise<void> {
    await pages.page.mouse.move(0, 0);
    violations.push(...(await findViolations(pages.page)).map((violation) => ({ file, ...violation })));
    await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', `${file}.png`) });
  }

  /** Checks a view's accessibility and takes its screenshot in both languages, ending in English. */
  async function inspect(name: string, route: string, prepare: () => Promise<unknown>): Promise<void> {
    for (const language of ['zh', 'en']) {
      await pages.goTo(route);
      await pages.setLanguage(language);
      await pages.show({});
      await prepare();
      await capture(language === 'zh' ? `${name}.zh-CN` : name);
    }
  }

  async function save(): Promise<void> {
    await button('Save').click();
    await pages.page.locator('.ant-modal').waitFor({ state: 'detached' });
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    const database = (await startRqlited(t)).client;
    await resetStore(database);
    const clock = new FakeClock({ wallMs: Date.now() });
    pages = await PagesBrowser.open({
      roles: ['dutyManager'],
      width: 1366,
      height: 768,
      database,
      clock,
    });
    t.defer(() => pages.close());
    await prepareStaffing(pages.panel);
    await seedPanel(pages.panel, 'history', 'rosters');
  });

  it('shows the forecast in a flu peak, with a lost node, and for one day', async () => {
    const { page } = pages;
    await inspect('forecast', 'forecast', async () => {
      await button('(Flu peak|流感高峰)').click();
      await see('.ant-alert-warning');
    });
    await page.getByText('Erlang A').click();
    await seeText('of the callers hang up');
    await page.getByLabel('Lost node').click();
    await page.locator('.ant-select-item-option').last().click();
    await seeText('one node can carry');
    await page.locator('.ant-segmented-item').getByText('Mon').click();
    await page.getByRole('cell', { name: '23:30' }).waitFor();
    await capture('forecast-day');
    assert.equal(violations.splice(0), []);
  });

  it("shows the roster, its coverage, adherence and the agent's own shifts", async () => {
    const { page } = pages;
    const openTab = async (at: number, direction: string, selector: string): Promise<void> => {
      await page.locator(`.page-head .anticon-${direction}`).click();
      await page.locator('.ant-segmented-item').nth(at).click();
      await see(selector);
    };
    await inspect('roster', 'roster', () => openTab(0, 'right', '.shift-night'));
    await inspect('roster-coverage', 'roster', () => openTab(1, 'right', '.chart canvas'));
    await inspect('roster-adherence', 'roster', () => openTab(2, 'left', '.ant-progress'));
    await inspect('my-shifts', 'my-shifts', () => page.locator('.own-days').nth(1).waitFor());
    assert.equal(violations.splice(0), []);
  });

  it('proposes a week, marks a shift during leave, and publishes it', async () => {
    const { page } = pages;
    await pages.goTo('roster');
    await pages.setLanguage('en');
    await pages.show({});
    await button('Roster rules').click();
    await page.getByLabel('Maximum hours per week').fill('32');
    await capture('roster-rules');
    await save();
    await button('Next week').click();
    await button('Next week').click();
    await seeText('This week has no roster yet');
    const cells = page.locator('.ant-table-row').first().locator('.roster-cell');
    const monday = (await page.locator('.page-head b').innerText()).slice(0, 10);
    await cells.first().click();
    await button('Add leave').click();
    for (const label of ['First day', 'Last day']) {
      await page.getByLabel(label).fill(monday);
      await page.keyboard.press('Tab');
    }
    await button('Add period').click();
    await capture('roster-availability');
    await save();
    await cells.nth(1).getByText('Leave').waitFor();
    await button('Propose').click();
    await page.locator('.ant-table-row').first().getByText(/\b32$/).waitFor();
    await cells.nth(1).click();
    await button('08:00–16:00').click();
    await capture('roster-day');
    await save();
    await cells.nth(1).locator('.shift-bad').waitFor();
    await capture('roster-draft');
    await button('Publish').click();
    await seeText('recorded in the audit log');
    await page.locator('.ant-modal').getByRole('button', { name: 'Publish' }).click();
    await page
      .locator('.ant-alert')
      .getByText(/^Published/)
      .waitFor();
    await pages.goTo('my-shifts');
    await button('Next week').click();
    await page.locator('.own-days').nth(1).locator('li').first().getByText('08:00–16:00').waitFor();
    assert.equal([pages.errors, violations.splice(0)], [[], []]);
  });

  it('applies a suggestion as a new routing version after its dry run', async () => {
    const { page, panel } = pages;
    const paramsOf = (name: string) => panel.commands.findLast(({ method }) => method === name)?.params ?? {};
    const nothing = { same: 0, moves: [], emergenciesLost: [] };
    const run = {
      version: 2,
      by: 'someone-0',
      startedWallMs: 1,
      state: 'done',
      share: 1,
      problem: null,
      report: { ...nothing, calls: 0, changed: [] },
      triggers: { ...nothing, triggers: 0 },
    };
    panel.answers.set('routingVersions', []);
    panel.answers.set('proposeRouting', { version: 2 });
    for (const method of ['dryRunRouting', 'routingDryRun']) panel.answers.set(method, run);
    panel.answers.set('activateRouting', () => {
      answerRouting(panel, 2, parseRouting(paramsOf('proposeRouting')['config']));
      return { version: 2 };
    });
    await inspect('suggestions', 'forecast/suggestions', () => page.locator('.suggestion').nth(2).waitFor());
    await page.locator('.ant-card', { hasText: 'Test results' }).getByRole('button').click();
    await seeText('Dry run results for version 2');
    await capture('suggestion-trial');
    await button('Activate version 2').click();
    await seeText('Routing version 2 is active');
    await page.locator('.ant-card', { hasText: 'Test results' }).waitFor({ state: 'detached' });
    assert.equal([paramsOf('activateRouting')['version'], paramsOf('activateRouting')['insteadOf']], [2, 1]);
    assert.equal(violations.splice(0), []);
  });
});
