/** Imports and bulk actions on the Phones page, in Chinese. Screenshots are left in artefacts/panel-shots. */
import iconv from 'iconv-lite';
import type { RuntimeConfig } from '#appliance/call-control/config/open-config.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { serveRealDevices } from '#test/support/panel/real-devices.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const SHEET = `${projectRoot}/test/support/tabular/phones.xlsx`;

spec('the list of phones', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let config: RuntimeConfig;
  const button = (name: string) =>
    pages.page.getByRole('button', { name: new RegExp(`^${Array.from(name).join(' ?')}$`) }).first();
  const see = (text: string) => pages.page.getByText(text).first().waitFor();
  const fileInput = () => pages.page.locator('input[type=file]:enabled');
  const upload = (buffer: Buffer) =>
    fileInput().setInputFiles({ name: '话机.csv', mimeType: 'text/csv', buffer });
  const option = (name: string) =>
    pages.page.locator('.ant-select-item-option:visible').getByText(name).first().click();
  const imported = () => config.telephony.seats.filter(({ label }) => label?.startsWith('门诊楼'));

  async function inspect(name: string): Promise<void> {
    // A toast that fades during the check would have too little contrast.
    await pages.page.locator('.ant-message-notice').first().waitFor({ state: 'detached' });
    assert.equal(await findViolations(pages.page), []);
    await pages.page.screenshot({
      path: `${projectRoot}/artefacts/panel-shots/${name}.zh-CN.png`,
      animations: 'disabled',
    });
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 768 });
    t.defer(() => pages.close());
    config = await serveRealDevices(pages.panel, makeFolder(t));
    await pages.page.route('**/api/provisioning/requests', (route) => route.fulfill({ json: [] }));
    await pages.goTo('phones');
    await pages.setLanguage('zh');
    await pages.show({});
  });

  it('takes 30 phones from a Chinese sheet in one upload', async () => {
    await button('导入').click();
    await see('必填列：分机号');
    await fileInput().setInputFiles(SHEET);
    await see('将新增 30 条');
    await inspect('import');
    assert.equal(imported(), []);
    await button('确认导入').click();
    await see('导入完成');
    assert.equal(
      imported().map((one) => [one.extension, one.vendor, one.departments, one.allowExternalCalls]),
      Array.from({ length: 30 }, (_, at) => [
        String(8101 + at),
        at < 20 ? 'yealink' : 'fanvil',
        ['reception'],
        at < 29,
      ]),
    );
    await button('完成').click();
    await see('025ec012341e');
  });

  it('explains a repeated file, an old format and every bad cell, and keeps a mapping for the corrected file', async () => {
    await button('导入').click();
    await fileInput().setInputFiles(SHEET);
    await see('这 30 条记录均已存在');
    assert.ok(await button('确认导入').isDisabled());
    await upload(Buffer.from('d0cf11e0a1b11ae1', 'hex'));
    await see('请另存为不带密码的 .xlsx 文件');
    await upload(iconv.encode('小号,品牌,科室\n8201,华为,总机\n8202,亿联,天文科', 'gbk'));
    for (const text of ['缺少此必填列', '“华为”不在', '“天文科”不在']) await see(text);
    await inspect('import-problems');
    await pages.page.getByRole('combobox', { name: '“小号”导入为' }).click();
    await option('分机号');
    await see('发现 2 个问题');
    await upload(iconv.encode('小号,品牌,科室\n8201,方位,总机', 'gbk'));
    await see('将新增 1 条');
    await button('确认导入').click();
    await button('完成').click();
    assert.is(config.telephony.seats.at(-1)?.extension, '8201');
  });

  it('acts on the selected phones that the search shows, and names those that fail', async () => {
    const { page, panel } = pages;
    const confirm = async (count: number): Promise<void> => {
      await button(`确认（${count} 项）`).click();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    };
    await page.getByRole('checkbox', { name: '全选本页' }).check();
    await page.getByLabel('分机号、位置、科室或 MAC').fill('总机 门诊楼3');
    await button('设置科室').click();
    await page.getByRole('dialog').getByRole('combobox').click();
    await option('用药咨询');
    await page.locator('.ant-modal-title').click();
    await confirm(2);
    const sent = panel.commands.filter(({ method }) => method === 'changeStaff');
    assert.match(JSON.stringify(sent), /seat-8103","departments":\["pharmacy"\].*seat-8130/);
    assert.is(sent.length, 2);

    for (const node of ['b', 'd']) panel.answers.set(`${node} resyncPhone`, []);
    panel.answers.set('resyncPhone', ({ id }: { id: string }) =>
      id === 'seat-8103' ? [] : [{ target: '', status: 200, ms: 1 }],
    );
    await page.getByRole('checkbox', { name: '全选本页' }).check();
    await button('同步配置').click();
    await confirm(2);
    await see('8103 话机未在任何节点注册');
    await inspect('bulk');
    await button('删除').click();
    await confirm(1);
    assert.equal([imported().length, imported()[2]?.extension], [29, '8104']);
  });
});
