import { SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { PanelBrowser, readFirstCode } from '#test/support/browser/panel-browser.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

story(
  'the first administrator enrols in a browser, sees a queued call and opens every page',
  async (site, t) => {
    const browser = await PanelBrowser.open(site.box);
    t.defer(() => browser.close());
    const { page } = browser;
    await page.goto(`https://${SERVICE_ADDRESSES.b}:8443/`);
    await page.getByRole('button', { name: '使用一次性初始化码创建账号' }).click();
    await browser.createFirstAccount(await readFirstCode(site.box, site.otherNode));

    await site.dial(MAIN_NUMBER, '13800130501');
    await browser.goTo('supervisor');
    const queues = page.locator('table', { has: page.getByRole('columnheader', { name: '最长等待' }) });
    const waiting = queues.locator('tr', { hasText: '总机' }).locator('td').nth(1);
    await waitFor(
      'the console shows the queued call',
      async () => {
        const count = await waiting.innerText();
        return count === '1' || notYet(count);
      },
      { deadlineMs: 10_000 },
    );

    for (const route of [
      'recovery',
      'nodes',
      'routing',
      'phones',
      'trunks',
      'prompts',
      'backups',
      'people',
      'settings',
    ]) {
      await browser.goTo(route);
    }
    assert.equal(browser.errors, []);
  },
);
