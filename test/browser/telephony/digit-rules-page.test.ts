/** The digit rules in the trunk form, tried by a real dial plan. Screenshots are left in artefacts/panel-shots. */
import { deviceMethods } from '#appliance/call-control/api/device-methods.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { DeviceChange } from '#cluster/schema/devices.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

spec('digit rules in the panel', { deadlineMs: 120_000 }, (it) => {
  it('are tried before they are saved, with a long pasted list', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 768 });
    t.defer(() => pages.close());
    const {
      page,
      panel: { answers },
    } = pages;
    const { control, telephony } = new FakeCallNode('a', new FakeClock());
    const { emergencyExternal, requireEncryption } = telephony;
    const trunk = { ...telephony.trunks[0], numberFormat: 'national', revision: '1', hasPassword: false };
    answers.set('devices', {
      version: 1,
      phones: [],
      trunks: [trunk],
      options: { emergencyExternal, requireEncryption, revision: '1' },
    });
    for (const node of ['', 'b ', 'd '])
      answers.set(`${node}deviceStatus`, { version: 1, contacts: {}, channels: {} });
    answers.set('tryNumber', deviceMethods({ control, runtimeConfig: { telephony } } as never).tryNumber);
    answers.set('directory', { ...(answers.get('directory') as object), trunks: [trunk] });
    await pages.panel.live.refreshDirectory();
    let saved: DeviceChange | undefined;
    answers.set('changeDevices', ({ change }: { change: DeviceChange }) => {
      saved = change;
      return { version: 2, phones: [] };
    });
    const attempt = async (number: string, expected: string): Promise<void> => {
      await page.getByLabel('号码试算').fill(number);
      await page.getByRole('button', { name: /^试\s?算$/ }).click();
      await page.getByText(expected).first().waitFor();
    };

    await pages.goTo('trunks');
    await page.getByRole('button', { name: '编辑 main' }).click();
    await page.getByText('号码变换', { exact: true }).click();
    await page.getByLabel('外地手机加 0').click();
    const prefixes = Array.from({ length: 8000 }, (_, index) => String(1_390_000 + index));
    await page.getByLabel('本地手机号段').fill(prefixes.join('，'));
    await page.getByLabel('出局字冠').fill('9');
    await page.getByLabel('短号').fill('66XXXX');
    await page.getByRole('button', { name: '添加规则' }).click();
    await page.getByLabel('匹配号码').fill('021*');
    await page.getByLabel('删除前缀').fill('3');
    await attempt('661234', '请填写要删除的数字本身');
    await page.getByLabel('删除前缀').fill('');
    await page.getByLabel('添加前缀').fill('17951');
    await attempt('661234', '坐席拨打：送出 661234');
    await attempt('021-61234567', '呼出路由不允许呼叫 1795102161234567');
    await attempt('13700000043', '来自 HIS 或名单：送出 9013700000043');
    await page.getByText('作为呼入被叫').scrollIntoViewIfNeeded();
    await page.screenshot({
      path: `${projectRoot}/artefacts/panel-shots/digit-rules.png`,
      animations: 'disabled',
    });

    await page.getByRole('button', { name: /^保\s?存$/ }).click();
    const change = await waitFor('the trunk is saved', () => saved);
    assert.ok(change.kind === 'changeTrunk');
    assert.equal(change.trunk.localMobilePrefixes, prefixes);
    assert.equal(change.trunk.digitRules, [{ of: 'outgoing', match: '021*', remove: '', add: '17951' }]);
  });
});
