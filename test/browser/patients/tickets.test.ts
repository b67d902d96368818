/**
 * Browser tests of tickets, against an in-memory panel with a real rqlited. The user guide's
 * screenshots are left in artefacts/panel-shots.
 */
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { FakeClock } from '#cluster/base/clock.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { ensureDemoAccount } from '#web-admin/auth/demo-accounts.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const DEADLINE_MS = 30_000;

spec('tickets in a browser', { deadlineMs: 240_000 }, (it, before) => {
  let pages: PagesBrowser;
  let store: StorePort;
  let report: Awaited<ReturnType<typeof prepareScreenPop>>['show'];

  const button = (name: string): Locator => pages.page.getByRole('button', { name, exact: true }).last();
  const see = (selector: string): Promise<void> => pages.page.locator(selector).first().waitFor();

  /** Checks a view's accessibility and takes its screenshot in both languages, ending in English. */
  async function inspect(name: string, route: string, prepare: () => Promise<unknown>): Promise<void> {
    for (const language of ['zh', 'en']) {
      await pages.goTo(route);
      await pages.setLanguage(language);
      await pages.show({});
      await prepare();
      await pages.page.mouse.move(0, 0);
      const violations = await findViolations(pages.page);
      const file = `${name}${language === 'zh' ? '.zh-CN' : ''}.png`;
      await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', file) });
      assert.equal(violations, []);
    }
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    store = (await startRqlited(t)).client;
    await resetStore(store);
    pages = await PagesBrowser.open({
      roles: ['dutyManager', 'agent'],
      departments: ['reception'],
      width: 1366,
      height: 768,
      database: store,
      hasDemoLogin: true,
      attachmentFolder: makeFolder(t),
      clock: new FakeClock({ wallMs: Date.now() }),
    });
    t.defer(() => pages.close());
    await ensureDemoAccount(pages.panel.identity, 'agent');
    report = (await prepareScreenPop(pages.panel)).show;
    const agents = EXAMPLE_DIRECTORY.agents.map((one) =>
      one.id === '1001' ? { ...one, account: 'someone-0' } : one,
    );
    pages.panel.answers.set('directory', {
      ...EXAMPLE_DIRECTORY,
      departments: exampleRouting.departments,
      agents,
    });
    await report([]);
    await seedPanel(pages.panel, 'tickets', 'articles');
  });

  it('shows the list and the board', async () => {
    await inspect('tickets', 'tickets', () => see('.ant-table-row'));
    await inspect('ticket-board', 'tickets', async () => {
      await pages.page.locator('.ant-segmented-item').nth(1).click();
      await pages.page.locator('.ticket-card').nth(6).waitFor();
    });
  });

  it('attaches a file, and explains why a program is refused', async () => {
    await pages.goTo('tickets/demo-2');
    const attach = (name: string, content: string): Promise<void> =>
      pages.page
        .locator('input[type=file]')
        .setInputFiles({ name, mimeType: 'application/pdf', buffer: Buffer.from(content) });
    await attach('scan.pdf', 'MZ');
    await pages.page.getByText(/DOCX.*XLSX/).waitFor();
    await attach('缴费凭证.pdf', '%PDF-1.7');
    await see('.ticket-files .anticon-paper-clip');
    await inspect('ticket', 'tickets/demo-2', () => see('.ticket-facts'));
  });

  it("keeps the user's text in a conflict, shows the other text, and closes with a rating", async () => {
    const { page } = pages;
    await pages.goTo('tickets/demo-3');
    await button('Edit or assign').click();
    await page.getByLabel('Description').fill('my text');
    const theirs = dataKey.encrypt('tickets.description', 'their text');
    await store.execute(
      [["UPDATE tickets SET description = ?, revision = 2 WHERE ticket_id = 'demo-3'", theirs]],
      DEADLINE_MS,
    );
    await button('Save').click();
    await page.locator('.ant-modal').getByText('their text').waitFor();
    assert.is(await page.getByLabel('Description').inputValue(), 'my text');
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/ticket-conflict.png') });
    await button('Save').click();
    await page.locator('.ticket > .ticket-text').getByText('my text').waitFor();
    assert.match((await page.locator('.ticket details').textContent()) ?? '', 'their text');
    await page.getByLabel('Add comment').fill('posted today');
    await page.keyboard.press('Control+Enter');
    await page.locator('.ant-timeline').getByText('posted today').waitFor();
    await button('Close ticket').click();
    await page.locator('.ant-radio-button-wrapper').nth(3).click();
    await page.locator('.ant-modal').getByRole('button', { name: 'Close ticket' }).click();
    await page.locator('.ticket').getByText('Rated 4/5').waitFor();
  });

  it('saves SLA targets', async () => {
    await pages.goTo('tickets');
    await button('SLA targets').click();
    await pages.page.getByLabel('Urgent: response').fill('5');
    await button('Save').click();
    await pages.page.locator('.ant-modal').waitFor({ state: 'detached' });
    const sql = "SELECT response_minutes FROM ticket_targets WHERE priority = 'urgent'";
    assert.equal(await store.query([sql], 'weak', DEADLINE_MS), [{ response_minutes: 5 }]);
  });

  it("opens the caller's ticket with the keyboard, and keeps the text of a dismissed dialog", async () => {
    const { page } = pages;
    await report([callOf('c1', talkingAt('8001'))], [seatOf('8001', { state: 'talking', callId: 'c1' })]);
    const { seats, calls } = pages.panel.live.siteSnapshot();
    await pages.goTo('seat', { seats, calls });
    await page.locator('.caller-tickets').getByText('#100001').waitFor();
    await page.keyboard.press('Alt+T');
    await see('#subject:focus');
    await page.keyboard.type('Wheelchair for Friday');
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/ticket-new.png') });
    assert.equal(await findViolations(page), []);
    await page.keyboard.press('Escape');
    await page.locator('.ant-modal').waitFor({ state: 'detached' });
    await page.keyboard.press('Alt+T');
    await see('#subject:focus');
    await page.keyboard.press('Enter');
    await page.locator('.caller-tickets').getByText('Wheelchair for Friday').waitFor();
    await page.keyboard.press('Alt+J');
    await page.locator('.caller-tickets').getByText('Could not get through').waitFor();
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/ticket-panel.png') });
  });

  it('resolves the selected tickets, except an urgent one and one that a colleague has just changed', async () => {
    const { page } = pages;
    const update = (change: string, id: string) =>
      store.execute([[`UPDATE tickets SET ${change} WHERE ticket_id = ?`, id]], DEADLINE_MS);
    const ids = ['demo-4', 'demo-5', 'demo-6'] as const;
    const read = () =>
      store.query(
        ['SELECT number, status FROM tickets WHERE ticket_id IN (?, ?, ?) ORDER BY ticket_id', ...ids],
        'weak',
        DEADLINE_MS,
      );
    await update("priority = 'urgent'", ids[0]);
    await pages.goTo('tickets');
    await pages.setLanguage('en');
    await pages.show({});
    for (const { number } of await read())
      await page.getByRole('checkbox', { name: `Select #${String(number)}` }).check();
    await button('Resolve').click();
    await update('revision = revision + 1', ids[1]);
    await button('Confirm (2)').click();
    await page.getByText('Not done: 1').waitFor();
    assert.equal(
      (await read()).map(({ status }) => status),
      ['inProgress', 'open', 'resolved'],
    );
  });

  it('says who closes a complaint about the office, and asks for an office while the site has none', async () => {
    const { page } = pages;
    const update = (change: string) =>
      store.execute([[`UPDATE tickets SET ${change} WHERE ticket_id = 'demo-2'`]], DEADLINE_MS);
    await update("status = 'open', department = 'complaints', owner = NULL, concerned = 'complaints'");
    await pages.goTo('tickets/demo-2');
    await page.locator('.ticket').getByText('whose members cannot close it').waitFor();

    await update("settler = 'supervisor'");
    const departments = exampleRouting.departments.filter(({ id }) => id !== 'complaints');
    pages.panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, departments });
    await pages.panel.live.refreshDirectory();
    await page.reload();
    await pages.show({});
    await page.locator('.ticket').getByText('No complaints office has been chosen').waitFor();
    assert.equal(await findViolations(page), []);
    await pages.goTo('tickets');
    await button('Choose the complaints office').click();
    await page.getByRole('dialog').getByLabel('Complaints office').waitFor();
  });
});
