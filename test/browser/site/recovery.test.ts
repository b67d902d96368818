/** The Recovery page, with a real store. WARDLINE_SCREENSHOTS=<folder> takes screenshots. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Operation } from '#ops/runner/plan.js';
import { exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { findBelowFold } from '#test/support/browser/find-clipped.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { measuredRun } from '#test/support/panel/measured-run.js';
import { WALL_MS } from '#test/support/panel/open-panel.js';
import { standbyStatus } from '#test/support/panel/standby-status.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

const SCREENSHOTS = process.env['WARDLINE_SCREENSHOTS'];

spec('the Recovery page', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let isStoreDown = false;
  const tile = (name: string) => pages.page.getByRole('region', { name });
  const button = (name: string) => pages.page.getByRole('button', { name, exact: true });
  const add = (operation: Operation) => {
    const { operationId, kind, state, term, revision } = operation;
    const record = JSON.stringify(operation);
    return pages.panel.seals.put('operations', {
      operation_id: operationId,
      kind,
      state,
      term,
      revision,
      record,
    });
  };
  const reload = () => pages.page.reload().then(() => pages.show({}));
  const inspect = async (name: string): Promise<void> => {
    assert.equal(await findViolations(pages.page), []);
    if (SCREENSHOTS !== undefined) await pages.page.screenshot({ path: `${SCREENSHOTS}/${name}.png` });
  };

  before(async (t) => {
    const { client } = await startRqlited(t);
    await resetStore(client);
    const down = () => Promise.reject(new Error('the store is down'));
    pages = await PagesBrowser.open({
      roles: ['dutyManager'],
      displayName: '孙静',
      database: {
        execute: (...given) => (isStoreDown ? down() : client.execute(...given)),
        query: (...given) => (isStoreDown ? down() : client.query(...given)),
      },
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    pages.panel.answers.set('d drStatus', standbyStatus());
  });

  it('says that a new site has proved nothing and has no targets', async () => {
    await pages.goTo('recovery');
    for (const name of ['RTO', 'RPO']) await tile(name).getByText('从未验证').waitFor();
    assert.match(await tile('RTO').innerText(), '尚未设定目标');
    await tile('下次演练').getByText('尚未安排测量 RTO 和 RPO 的定时演练').waitFor();
    assert.is(await button('申请强制切换').count(), 0);
    await inspect('recovery-new');
  });

  it('leads with the measured RTO against the target, and folds the steps of a passed drill', async () => {
    const { page } = pages;
    await add(measuredRun(WALL_MS - 2 * DAY_MS));
    await reload();
    await tile('RTO').getByText('36 秒').waitFor();
    assert.match(await tile('RTO').innerText(), '2027-01-13 16:00 经影子演练验证');
    for (const [seconds, verdict] of [
      ['30', '未达标'],
      ['120', '达标'],
    ] as const) {
      await tile('RTO').getByRole('button').click();
      await page.getByLabel('RTO 目标（秒）').fill(seconds);
      await button('保存').click();
      await tile('RTO').getByText(verdict, { exact: true }).waitFor();
    }
    await inspect('recovery');
    await page.locator('.drills').getByRole('button', { name: '通过' }).click();
    await page.getByRole('dialog').getByText('RTO 36.00 秒 · RPO 0.40 秒').waitFor();
    assert.is(await page.locator('.ant-steps, canvas').count(), 0);
    await inspect('recovery-drill');
  });

  it('leads with the present lag while it exceeds the target of the RPO', async () => {
    const { page, panel } = pages;
    const headers = panel.headers(await panel.logIn(['operations']));
    const status = (await panel.server.inject({ url: '/api/dr-status', headers })).json<object>();
    const json = { ...status, rpo: { storeMs: 200, recordingsMs: 1_371_000 } };
    await page.route('**/api/dr-status', (route) => route.fulfill({ json }));
    await reload();
    await tile('RPO').getByRole('button').click();
    await page.getByLabel('RPO 目标（秒）').fill('60');
    await button('保存').click();
    await tile('RPO').getByText('当前已超出目标').waitFor();
    assert.match(await tile('RPO').locator('.ant-statistic-content').innerText(), '22 分钟 51 秒');
    await inspect('recovery-lag');
    await page.unroute('**/api/dr-status');
  });

  it('withdraws the verdict after a failed drill, whose steps are open', async () => {
    await add(measuredRun(WALL_MS - DAY_MS, { state: 'failed', rtoMs: 5000 }));
    await reload();
    await tile('RTO').getByText('此后的演练或切换失败').waitFor();
    assert.match(await tile('RTO').innerText(), '36 秒');
    await pages.page.locator('.drills').getByRole('button', { name: '失败' }).click();
    await pages.page.getByRole('dialog').getByText('测量 RPO').waitFor();
  });

  for (const [when, time, polls] of [
    ['after the page has polled', '02:30', 2],
    ['at once', '03:15', 0],
  ] as const)
    it(`keeps the time that was typed for a drill, if it is saved ${when}`, async () => {
      const { page } = pages;
      await reload();
      const row = page.locator('.drills li').first();
      await row.getByRole('button', { name: '设置计划' }).click();
      await page.getByRole('dialog').getByText('每月').click();
      await page.locator('#drill-time').fill(time);
      for (let poll = 0; poll < polls; poll += 1) await page.waitForResponse('**/api/drills');
      await pages.submit('**/schedule', () => button('保存').click());
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await reload();
      assert.match(await row.getByText(/^每月/).innerText(), ` ${time} `);
    });

  it('promises no RTO once the site has no DR node', async () => {
    await reload();
    await tile('RTO').waitFor();
    await pages.show({ nodes: exampleSnapshot(0, {}).nodes.filter(({ location }) => location !== 'dr') });
    await pages.page.getByText('本站点没有灾备节点').waitFor();
    assert.is(await tile('RTO').count(), 0);
  });

  it('lets two people promote while nothing can be read from the store', async () => {
    const { page, panel } = pages;
    isStoreDown = true;
    panel.answers.set('d drStatus', standbyStatus(600_000));
    await reload();
    await tile('RTO').getByText('未知').waitFor();
    const box = await button('申请切换').boundingBox();
    assert.ok(box !== null && box.y + box.height < 768, 'the button is on the first screen');
    await inspect('recovery-site-down');
    await button('申请切换').click();
    await page.getByRole('dialog').getByRole('textbox').fill('机房断电');
    await button('提交').click();
    await button('撤回').waitFor();
    await pages.changeUser(['operations']);
    await pages.goTo('recovery');
    assert.equal(await findBelowFold(page, 'button:has-text("同意")'), []);
    await button('同意').click();
    await waitFor('the DR node is told to promote', () =>
      panel.commands.some(
        ({ method, params }) => method === 'startDrOperation' && params['action'] === 'promote',
      ),
    );
  });
});
