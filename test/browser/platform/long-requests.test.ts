/** Exports and slow requests in a browser, against an in-memory panel with a real rqlited. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { WALL_MS } from '#test/support/panel/open-panel.js';
import { overloadPanel } from '#test/support/panel/overload-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { CONTACTS, startLargeHistory, type LargeHistory } from '#test/support/reports/large-history.js';
import { planCall, setDirectory, STORE_MS } from '#test/support/reports/report-site.js';
import { scaledMs } from '#test/support/slowness.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

spec('long requests in a browser', { deadlineMs: 120_000 }, (it, before) => {
  let history: LargeHistory;
  let pages: PagesBrowser;

  before(async (t) => {
    history = await startLargeHistory(t);
    pages = await PagesBrowser.open({ roles: ['dutyManager'], database: history, width: 1366, height: 768 });
    t.defer(() => pages.close());
    await setDirectory(pages.panel);
    await pages.panel.server.ready();
    // One more contact is rolled up, so that the report has a figure to click on.
    await history.execute(
      planCall({ id: 'first', at: '2027-01-01T09:00:00+08:00', waitSeconds: 30 }),
      STORE_MS,
    );
    await pages.panel.tasks.find(({ name }) => name === 'report-roll-up')!.run();
    await pages.page.clock.setSystemTime(WALL_MS);
  });

  it('say that they are slow, and never that the node is down', async () => {
    const { page } = pages;
    const held = page.waitForRequest('**/api/risk');
    await page.route('**/api/risk', () => undefined);
    await pages.goTo('risk', { atWallMs: WALL_MS });
    assert.is((await held).headers()['x-wardline-read'], 'replica');
    await page.getByText('响应比平时慢').first().waitFor();
    await page.getByText('请求超时').waitFor({ timeout: scaledMs(30_000) });
    assert.is(await page.getByText('NO_ANSWER').count(), 0);
    await page.unroute('**/api/risk');
  });

  it('say in both languages that the node is busy, and are repeated until it has room', async () => {
    const { page, panel } = pages;
    for (const [language, busy] of [
      ['en', 'The system is busy'],
      ['zh', '系统繁忙'],
    ] as const) {
      await pages.goTo('overview', { atWallMs: WALL_MS });
      await pages.setLanguage(language);
      await pages.show({ atWallMs: WALL_MS });
      // Only a page that has started can show the strip.
      await page.locator('.site-nodes').waitFor();
      const end = await overloadPanel(panel);
      await pages.goTo('risk', { atWallMs: WALL_MS });
      const strip = page.getByRole('status').filter({ hasText: busy });
      await strip.waitFor();
      const served = page.waitForResponse(
        (response) => response.url().endsWith('/api/risk') && response.ok(),
      );
      await end();
      await served;
      await strip.waitFor({ state: 'detached' });
      assert.is(await page.getByText('PANEL_BUSY').count(), 0);
    }
  });

  it('show the progress of a 100,000-row export, which can be cancelled or left to finish', async () => {
    const { page, panel } = pages;
    const tray = page.getByRole('region', { name: '进行中的任务' });
    const exportButton = page.getByRole('button', { name: /CSV/ });
    let downloads = 0;
    page.on('download', () => (downloads += 1));
    await pages.goTo('reports', { atWallMs: WALL_MS });
    await page.locator('[data-metric=offered] dd button').click();
    const resume = history.pause();
    await exportButton.click();
    await tray.getByText('500 / 100,001').waitFor();
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/job-tray.zh-CN.png') });
    await tray.getByRole('button', { name: '取消任务' }).click();
    await tray.waitFor({ state: 'detached' });
    await waitFor(
      'the node has cancelled the job',
      () =>
        panel.store.entries.some(({ action }) => action === 'jobCancelled') || notYet(panel.store.entries),
    );

    await exportButton.click();
    await tray.getByText('500 / 100,001').waitFor();
    const [answer] = await Promise.all([
      page.waitForResponse('**/api/risk'),
      pages.goTo('risk', { atWallMs: WALL_MS }),
    ]);
    assert.is(answer.status(), 200);
    assert.is(
      answer.request().headers()['x-wardline-read'],
      undefined,
      'reads follow the leader after a change',
    );
    assert.equal(await findViolations(page), []);
    const saved = page.waitForEvent('download', { timeout: scaledMs(90_000) });
    resume();
    const file = await readFile(await (await saved).path(), 'utf8');
    assert.equal([new Set(file.match(/call-\d+/g)).size, downloads], [CONTACTS, 1]);
  });
});
