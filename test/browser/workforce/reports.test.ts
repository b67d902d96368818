/**
 * Browser tests of the reports, against an in-memory panel with a real rqlited and the demo history. The user guide's
 * screenshots are left in artefacts/panel-shots.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import type { StorePort } from '#cluster/store/store-port.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { WALL_MS } from '#test/support/panel/open-panel.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import {
  addMailServer,
  REPORT_DIRECTORY,
  setDirectory,
  startStore,
  STORE_MS,
} from '#test/support/reports/report-site.js';
import { playTenCalls } from '#test/support/sim/recorded-calls.js';
import { assert, spec } from '#test/support/spec.js';

spec('reports in a browser', { deadlineMs: 180_000 }, (it, before) => {
  let pages: PagesBrowser;
  let database: StorePort;

  const button = (name: string): Locator => pages.page.getByRole('button', { name, exact: true });
  const tile = (metric: string): Locator => pages.page.locator(`[data-metric=${metric}] dd`);

  async function choose(label: string, option: string): Promise<void> {
    await pages.page.getByRole('combobox', { name: label }).last().click();
    await pages.page.locator('.ant-select-dropdown:visible').getByTitle(option, { exact: true }).click();
  }

  async function save(click: Locator): Promise<Buffer> {
    const [download] = await Promise.all([pages.page.waitForEvent('download'), click.click()]);
    return readFile(await download.path());
  }

  /** Takes screenshots in both languages, ending in English, and checks the accessibility of each view. */
  async function inspect(views: Readonly<Record<string, () => Promise<unknown>>>): Promise<void> {
    const violations: unknown[] = [];
    for (const language of ['zh', 'en']) {
      await pages.goTo('reports');
      await pages.setLanguage(language);
      await pages.show({ atWallMs: WALL_MS });
      for (const [name, prepare] of Object.entries(views)) {
        await prepare();
        await pages.page.mouse.move(0, 0);
        violations.push(...(await findViolations(pages.page)));
        const file = `${name}${language === 'zh' ? '.zh-CN' : ''}.png`;
        await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', file) });
      }
    }
    assert.equal(violations, []);
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    database = await startStore(t);
    pages = await PagesBrowser.open({
      roles: ['supervisor'],
      departments: REPORT_DIRECTORY.departments.map(({ id }) => id),
      displayName: '周敏',
      database,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    await setDirectory(pages.panel);
    await seedPanel(pages.panel, 'surveys', 'history');
    await pages.page.clock.setSystemTime(WALL_MS);
  });

  it('tells a supervisor in Chinese, without scrolling, how many patients called and what became of them', async () => {
    const { page, panel } = pages;
    await database.execute(await playTenCalls(WALL_MS - 3_600_000), STORE_MS);
    await panel.server.ready();
    await panel.tasks.find(({ name }) => name === 'report-roll-up')!.run();
    await pages.goTo('reports');
    await pages.setLanguage('zh');
    await pages.show({ atWallMs: WALL_MS });
    await page.locator('.report-filters .input-days input').first().click();
    await page.locator('.ant-picker-presets').getByText('今天').click();
    await page.getByText('中继来电共 10 通，此处统计 10 通').waitFor();
    const textOf = async (selector: string): Promise<string> =>
      (await page.locator(selector).allInnerTexts()).join(' ').replaceAll(/\s+/g, ' ');
    assert.match(
      await textOf('.report-headlines'),
      /^来电量 10 上期 [1-9]\d+ 接通率 20.0% 上期 \S+% 服务水平 100.0% 上期 \S+% 目标 80.0% 已达标/,
    );
    assert.is(
      await textOf('.report-outcomes tbody tr > :nth-child(-n + 2)'),
      '人工接听 2 IVR 自助完成 0 回拨或留言 0 等待中放弃 0 IVR 中放弃 4 非工作时间 4 无人接听 0 系统拒接 0 故障中断 0',
    );
    assert.is(await tile('selfService').innerText(), '0.0%');
    const { y, height } = (await page.locator('.report-outcomes').boundingBox())!;
    assert.ok(y + height <= 768, `the outcomes end at ${String(y + height)}`);
    await page.locator('.report-outcomes tr', { hasText: '非工作时间' }).locator('.report-value').click();
    await page
      .locator('.ant-drawer tr.ant-table-row', { hasText: /138\*{4}.*投诉与建议.*非工作时间/s })
      .nth(3)
      .waitFor();
    await page.locator('.ant-drawer-close').click();
  });

  it('shows every chart with labelled demo data, and the contacts behind a figure', async () => {
    const { page } = pages;
    await inspect({
      reports: () => page.locator('.report .chart canvas').waitFor(),
      'reports-charts': () =>
        page.evaluate("document.querySelector('.report-heat').scrollIntoView(); scrollBy(0, -120)"),
      'reports-contacts': async () => {
        await tile('transferRate').getByRole('button').click();
        await page.locator('.ant-drawer tbody tr.ant-table-row').nth(99).waitFor();
      },
    });
    await button('Load more').click();
    await page.locator('.ant-drawer tbody tr.ant-table-row').nth(199).waitFor();
    assert.match((await save(button('Export CSV'))).toString(), /Transferred to Pharmacy.*Demo data/);
    await page.locator('.ant-drawer-close').click();
    assert.match(await page.locator('.report [role=status]').innerText(), /^Demo data/);
  });

  it('filters, defines and exports the figures', async () => {
    const { page } = pages;
    const offered = await tile('offered').innerText();
    await choose('Department', 'Pharmacy');
    await tile('offered').filter({ hasNotText: offered }).waitFor();
    await page.locator('[data-metric=serviceLevel] dt button').focus();
    await page.getByRole('tooltip').getByText('offered − short abandons').waitFor();
    await page.locator('[data-metric=serviceLevel] dt button').blur();
    await button('Export').click();
    assert.is((await save(page.getByRole('menuitem', { name: 'PDF' }))).subarray(0, 4).toString(), '%PDF');
    // The 16th of 30 bars stands between margins of 48 and 64 pixels.
    const { width } = (await page.locator('.report .chart').boundingBox())!;
    await page
      .locator('.report .chart canvas')
      .click({ position: { x: 48 + ((width - 112) * 15.5) / 30, y: 160 } });
    await page
      .locator('.ant-drawer-title')
      .getByText(/^Offered · 20/)
      .waitFor();
    await page.locator('.ant-drawer-close').click();
    await choose('Agent', '王芳 (1001)');
    await choose('Channel', 'SMS');
    await choose('Department', 'Emergency');
    await page.getByText('There are no contacts in this period').waitFor();
    assert.equal(pages.errors, []);
  });

  it('schedules a report, and shows why it could not be sent', async () => {
    const { page, panel } = pages;
    await page.getByRole('link', { name: 'Scheduled e-mail' }).click();
    await page.getByText('ask an operator to add an e-mail channel').waitFor();
    // Nothing listens on this port.
    await addMailServer(panel, 9);
    await inspect({
      'reports-schedule': async () => {
        await page.locator('a[href="#/reports/schedules"]').click();
        await page.locator('.ant-btn-primary').click();
        await page.locator('#name').fill('门诊周报');
        await page.locator('#to').fill('head@hospital.example,');
      },
    });
    await page.locator('#to').fill('nobody,');
    await button('Save').click();
    await page.getByText('Enter 1 to 20 e-mail addresses.').first().waitFor();
    await page.locator('#to').press('Backspace');
    await button('Save').click();
    await page.getByText('Next: 2027-01-18 08:00:00').waitFor();
    await button('Send now').click();
    assert.match(await page.locator('td [role=alert]').innerText(), /^Cannot connect/);
  });
});
