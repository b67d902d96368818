/** An operator connects the reference hospital's SMS provider in a browser, against a real business process. */
import { readSmsSettings } from '#appliance/business/channels/sms/index.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { CLOUD_ACCOUNT, CLOUD_QUEUES, CLOUD_SIGNATURE } from '#ops/tooling/lab/sms/cloud-account.js';
import { CloudSmsProvider } from '#ops/tooling/lab/sms/cloud-sms-provider.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { SmsScene } from '#test/support/business/sms-scene.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const NUMBER = '13800138000';

spec('the SMS page', { deadlineMs: 120_000 }, (it) => {
  it('connects a cloud provider, and shows the receipt and the reply of a test', async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    const node = new BusinessNode(t, database, createAdapter);
    const cloud = new CloudSmsProvider(node.clock);
    t.defer(() => cloud.close());
    const pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 1000, database });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    for (const name of ['reloadSettings', 'sendSmsNow'])
      panel.answers.set(name, node.business.panelMethods[name]);
    const field = (label: string) => page.getByLabel(label, { exact: true }).last();
    const click = (name: RegExp) => page.getByRole('button', { name }).last().click();
    await pages.goTo('sms');
    await pages.setLanguage('zh');
    await pages.show({});

    await page.getByRole('tab', { name: '设置' }).last().click();
    await field('启用').click();
    await page.getByText('阿里云', { exact: true }).click();
    await field('短信签名').fill(CLOUD_SIGNATURE);
    await field('账号或密钥 ID').fill(CLOUD_ACCOUNT.account);
    await field('密码或密钥').fill(CLOUD_ACCOUNT.secret);
    await field('地址').fill(`http://${HOST}:${await cloud.listen(HOST, 0)}`);
    await page.getByLabel('主动拉取回复和回执').click();
    await page.getByLabel('上行消息队列').fill(CLOUD_QUEUES.replyQueue);
    await page.getByLabel('状态报告队列').fill(CLOUD_QUEUES.receiptQueue);
    await field('服务商模板代码').fill('SMS_1001');
    await click(/保\s?存$/);
    await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
    await approvePending(panel);
    await click(/保\s?存$/);
    await page.getByText('5 秒内在所有节点生效').waitFor();
    assert.equal((await readSmsSettings(node.admin)).abilities, ['receipts', 'replies']);
    await click(/给我发测试短信/);
    for (const [label, value] of Object.entries({
      手机号码: NUMBER,
      date: '明天',
      time: '9点',
      department: '内科',
    }))
      await page.getByRole('dialog').getByLabel(label).fill(value);
    await click(/发\s?送$/);
    await waitFor(
      'the receipt is shown',
      () => node.tick().then(() => page.getByText('回执：已送达手机').isVisible()),
      { deadlineMs: 30_000, intervalMs: 200 },
    );
    await cloud.smsReply({ from: NUMBER, text: '收到' });
    await page.getByText('收到回复：收到').waitFor();
    await page.getByRole('dialog').getByRole('button').click();
    await page.getByRole('tab', { name: '连接能力' }).click();
    await page.getByText('请添加模板 identity-code').waitFor();
  });

  it("shows that messages do not arrive, and saves an HTTP gateway's own names", async (t) => {
    const { client: database } = await startRqlited(t);
    const { url } = await serveHttp(t, () => ({ status: 402 }));
    const scene = await SmsScene.open(t, database, { kind: 'http', url: `${url}/?to={number}&text={text}` });
    await scene.queue([NUMBER]);
    await waitFor('the alarm', async () => {
      scene.skip(60_000);
      await scene.tick();
      return (await scene.a.panel('status')).sms?.health === 'degraded';
    });
    const pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 1300, database });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    for (const name of ['reloadSettings', 'status'])
      panel.answers.set(name, scene.a.business.panelMethods[name]);
    await pages.goTo('sms');
    await pages.setLanguage('zh');
    await pages.show({});
    await page.getByText('短信送达异常').first().waitFor();
    await page.getByRole('tab', { name: '设置' }).last().click();
    await page.getByLabel('回复：号码参数名').fill('mobile');
    const save = () => page.getByRole('button', { name: /保\s?存$/ }).click();
    await save();
    await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
    const showApprovals = async () => {
      await panel.clock.advance(1000);
      await pages.show({ approvals: panel.live.siteSnapshot().approvals });
    };
    await showApprovals();
    await page.getByText('本页有更改正在等待审批').click();
    await page.getByRole('button', { name: /撤\s?回/ }).waitFor();
    await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/sms-waiting.png` });
    await approvePending(panel);
    await showApprovals();
    await page.getByText('本页有更改正在等待审批').waitFor({ state: 'detached' });
    assert.is((await readSmsSettings(scene.a.admin)).settings.gateway.replyFromName, 'mobile');

    // The approval has saved a new version, so the next save from the open form must not conflict with it.
    await page.getByLabel('每秒').fill('7');
    await save();
    await page.getByText('5 秒内在所有节点生效').waitFor();
    await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/sms-http.png`, fullPage: true });
    assert.is((await readSmsSettings(scene.a.admin)).settings.gateway.replyFromName, 'mobile');
  });
});
