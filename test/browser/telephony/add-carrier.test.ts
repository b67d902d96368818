/** Adding a carrier and routing a number to it, in Chinese, on the real configuration of a new site. */
import { deviceMethods, type DeviceParts } from '#appliance/call-control/api/device-methods.js';
import { ChinesePage } from '#test/support/browser/chinese-page.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { openWizardSite, planWizardConfigs } from '#test/support/fakes/wizard-site.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

spec('a new carrier', { deadlineMs: 120_000 }, (it) => {
  it('needs its address and its number once, and is offered a test and its routes', async (t) => {
    const site = await openWizardSite(t);
    const { config } = site;
    const pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 768 });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const { answers } = panel;
    const ui = new ChinesePage(page);
    const routing = () => config.routing.status().config;
    const methods = deviceMethods({
      runtimeConfig: config,
      site: planWizardConfigs().site,
    } as unknown as DeviceParts);
    const tested = new Set<string>();
    await config.devices.accepted.poll();
    site.serve(panel);
    answers.set('devices', methods.devices);
    answers.set('changeDevices', async (...args: Parameters<typeof methods.changeDevices>) => {
      const changed = await methods.changeDevices(...args);
      await config.devices.accepted.poll();
      return changed;
    });
    answers.set('directory', () => ({ ...EXAMPLE_DIRECTORY, ...routing(), trunks: config.telephony.trunks }));
    answers.set('testLine', ({ id, stage }: { id: string; stage: string }) => {
      tested.add(id);
      return [{ step: stage === 'call' ? 'callOut' : stage, state: 'passed' }];
    });
    for (const node of ['', 'b ', 'd ']) {
      answers.set(`${node}deviceStatus`, { version: 1, contacts: {}, channels: {} });
      answers.set(`${node}blockedAudio`, []);
      answers.set(`${node}awaitDevices`, true);
    }
    await panel.live.refreshDirectory();
    const shoot = (name: string) =>
      page.screenshot({
        path: `${projectRoot}/artefacts/panel-shots/carrier-${name}.png`,
        animations: 'disabled',
      });
    const add = async (fields: Record<string, string>, place: string): Promise<void> => {
      await ui.click('新增中继');
      await ui.fill(fields);
      await shoot('form');
      await ui.saveWithApproval('/trunks', () => approvePending(panel));
      await ui.see('还没有呼入路由');
      assert.is(tested.size, config.telephony.trunks.length - 1);
      await ui.click('开始测试');
      await ui.see('连通性');
      await shoot('saved');
      await ui.click('添加呼入路由');
      await ui.choose('科室', '总机');
      await ui.click('保存并生效');
      await page.getByText('还没有呼入路由').waitFor({ state: 'detached' });
      await ui.click(place);
      await ui.click('确定');
      await page.getByText('还没有呼出路由').waitFor({ state: 'detached' });
      await page.locator('.ant-modal-close').click();
      await ui.closed();
    };

    await pages.goTo('trunks');
    await add({ '#name': '中国电信', '#host': '10.0.0.20', '#callerId': '010-6512 9100' }, '添加标准路由');
    await add({ '#host': '10.0.0.21', '#user': '+861065129200', '#password': 'secret' }, '最后使用');

    assert.equal(
      config.telephony.trunks.map(({ id, allowedSources, callerId }) => [id, allowedSources, callerId]),
      [
        ['trunk-1', ['10.0.0.20'], '+861065129100'],
        ['trunk-2', ['10.0.0.21'], '+861065129200'],
      ],
    );
    assert.equal([...tested], ['trunk-1', 'trunk-2']);
    assert.equal(
      routing()
        .numbers.slice(-2)
        .map(({ number, departmentId }) => `${number} ${departmentId}`),
      ['+861065129100 reception', '+861065129200 reception'],
    );
    assert.equal(routing().outbound.find(({ number }) => number === '+86*')?.trunkIds, [
      'trunk-1',
      'trunk-2',
    ]);

    await site.change('Routing', { outbound: [] });
    await page.reload();
    await pages.show({});
    await ui.row(/中国电信.*无呼出路由/).waitFor();
    assert.equal(await findViolations(page), []);
    await page.getByRole('button', { name: '编辑 trunk-1' }).click();
    await ui.fill({ '#host': '10.0.0.30' });
    await ui.saveWithApproval('/trunks/trunk-1', () => approvePending(panel));
    assert.equal(config.telephony.trunks[0]?.allowedSources, ['10.0.0.30']);
  });
});
