/** Sets up an alert channel in a browser on a whole site, then stalls the primary site's panels and cuts its power. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { isEverythingInSync, makeTestBox } from '#test/support/box/test-box.js';
import { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const DR_PANEL = 'https://10.78.0.1:8443/';
const SLOW = { deadlineMs: 90_000, intervalMs: 500 };
const RECEIVER = `require('node:http').createServer((request, response) =>
  request.on('data', (body) => console.log(String(body))).on('end', () => response.end())).listen(8080)`;

/** Returns `<node> <event> <code>` for each webhook that arrives at the hospital's information system. */
function receiveWebhooks(t: TestContext, box: Box): readonly string[] {
  const received: string[] = [];
  const child = spawn('ip', [
    'netns',
    'exec',
    getSpace(box.plan, 'his').namespace,
    process.execPath,
    '-e',
    RECEIVER,
  ]);
  t.defer(() => void child.kill());
  createInterface(child.stdout).on('line', (line) => {
    const { node, event, code } = JSON.parse(line) as { node: string; event: string; code: string };
    received.push(`${node} ${event} ${code}`);
  });
  return received;
}

async function addChannel(browser: PanelBrowser): Promise<void> {
  const { page } = browser;
  await browser.goTo('alerts');
  await page.getByRole('tab', { name: '通知渠道' }).click();
  await page.getByRole('button', { name: '新增渠道' }).click();
  const save = page.getByRole('button', { name: /保\s*存/ });
  await page.getByLabel('名称').fill('值班平台');
  await save.click();
  await page.getByText('请填写发件人邮箱地址。').first().waitFor();
  await browser.screenshot('alert-channel-form');
  await page.getByRole('dialog').getByText('Webhook', { exact: true }).click();
  await page.getByLabel('Webhook 地址').fill('http://10.77.0.30:8080/alerts');
  await page.getByLabel('签名密钥').fill('a secret of this test');
  await save.click();
  await page.getByRole('button', { name: '发送测试' }).click();
  await page.getByText('对方已接收').nth(2).waitFor();
  await browser.screenshot('alert-channels');
}

spec('alerts on a whole site', { deadlineMs: 280_000 }, (it) => {
  it('tells stalled panels from a power cut, which the DR node reports alone', async (t) => {
    const { box } = makeTestBox({ hasDemoLogin: true });
    t.defer(() => box.stop());
    await box.start();
    await waitFor('all nodes are in sync', () => isEverythingInSync(box), SLOW);
    const received = receiveWebhooks(t, box);
    const browser = await PanelBrowser.open(box);
    t.defer(() => browser.close());
    const { page } = browser;
    page.setDefaultTimeout(45_000);
    const read = (path: string) => page.evaluate((url) => fetch(url).then((answer) => answer.text()), path);
    await page.goto(DR_PANEL);
    const isLoggedIn = async () => {
      await page
        .locator('.demo-accounts button')
        .first()
        .click({ timeout: 1000 })
        .catch(() => undefined);
      return page.locator('.site-light').isVisible();
    };
    await waitFor('the DR node accepts the demo login', isLoggedIn, SLOW);
    await addChannel(browser);
    assert.equal(
      received.filter((one) => one.includes('test')).sort(),
      ['a', 'b', 'd'].map((id) => `${id} test alertTest`),
    );

    await browser.goTo('recovery/replicas');
    await page.getByRole('button', { name: '立即校验' }).click();
    await page.getByText('在所有副本上一致').waitFor();
    await browser.screenshot('dr-status');
    const metrics = await read('/metrics');
    for (const name of [
      'raft_applied_index ',
      'rpo_seconds{data="store"}',
      'rpo_seconds{data="recordings"}',
      'vault_up{',
    ])
      assert.match(metrics, `\nwardline_${name}`);

    for (const id of ['a', 'b']) void box.freezeService(id, 'admin', 60_000).catch(() => undefined);
    await waitFor(
      'both panels are missed',
      async () => {
        const live = await read('/api/live');
        assert.not.match(live, /primarySiteDown|nodeOffline|addressUnassigned/);
        return live.match(/"code":"panelUnreachable"/g)?.length === 2;
      },
      SLOW,
    );

    await Promise.all([box.kill('a'), box.kill('b')]);
    await waitFor('the DR node reports', () => received.includes('d raised primarySiteDown'), SLOW);
    await browser.goTo('overview');
    await page.locator('.alarms summary').first().click();
    await page.getByRole('button', { name: '确认告警' }).first().click();
    await page.getByLabel('备注').fill('UPS 故障，已通知电工');
    await page.getByRole('dialog').getByRole('button', { name: '确认告警' }).click();
    await page.getByText('“UPS 故障，已通知电工”').waitFor();
    await browser.screenshot('alert-acknowledged');
    await browser.setDisplay({ language: 'en', theme: 'light', width: 1440, height: 900 });
    await browser.goTo('alerts');
    await page.getByText('Acknowledged by').waitFor();
    await browser.screenshot('alert-history');
    await browser.goTo('recovery/replicas');
    await page.getByText('This node cannot reach').waitFor();
    await browser.screenshot('dr-status-site-down');
    assert.equal(
      received.filter((one) => one.includes('primarySiteDown')),
      ['d raised primarySiteDown'],
    );
  });
});
