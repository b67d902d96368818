/** An operator maps a HIS in the browser, with the business process and a real store. */
import { readFileSync } from 'node:fs';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { storedInterfaces } from '#appliance/business/patients/connectors/interfaces/stored-interfaces.js';
import { writeProfile } from '#web-admin/features/patients/his/model/profile.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { serveHttp, soapConfig, sqlConfig } from '#test/support/business/web-adapters.js';
import { PUSH_TOKEN, pushConfig, v3Appointment, v3Message } from '#test/support/his/pushed-messages.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const PHONE = '13911110001';

spec('mapping a HIS in the panel', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let node: BusinessNode;
  const click = (name: string | RegExp) => pages.page.getByRole('button', { name }).last().click();
  const field = (label: string) => pages.page.getByRole('dialog').getByLabel(label, { exact: true });
  const shoot = (name: string) =>
    pages.page.screenshot({
      path: `${projectRoot}/artefacts/panel-shots/mapping-${name}.png`,
      animations: 'disabled',
    });

  async function choose(menu: string, name: string): Promise<void> {
    await click(menu);
    await pages.page.getByRole('menuitem', { name }).click();
  }

  async function save(): Promise<void> {
    await pages.page.locator('.ant-modal-footer .ant-btn-primary:not(.ant-btn-loading)').click();
    await pages.page.getByRole('dialog').waitFor({ state: 'detached' });
  }

  async function saveWithApproval(): Promise<void> {
    const answered = pages.page.waitForResponse(
      (one) => one.request().method() === 'POST' && one.url().endsWith('/his/interfaces'),
    );
    await click(/Save|保\s?存/);
    assert.match(await (await answered).text(), 'PANEL_APPROVAL_REQUIRED');
    await approvePending(pages.panel);
    await save();
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    const { client: store } = await startRqlited(t);
    await resetStore(store);
    node = new BusinessNode(t, store, async (config, context) =>
      config.kind === 'http' ? createAdapter(config, context) : {},
    );
    pages = await PagesBrowser.open({ roles: ['operations'], height: 1500 });
    t.defer(() => pages.close());
    for (const method of [
      'interfaces',
      'checkInterface',
      'putInterface',
      'sampleInterface',
      'inputCounts',
      'reviews',
    ])
      pages.panel.answers.set(method, node.business.panelMethods[method]);
    await pages.goTo('interfaces');
  });

  it('takes a JSON service from a masked sample to a card', async (t) => {
    const { page } = pages;
    const data = [{ patientId: 'P1', name: '测甲', phone: PHONE }, { name: '测乙' }];
    const { url } = await serveHttp(t, () => ({ body: { code: 200, msg: '成功', data } }));
    await pages.setLanguage('zh');
    await choose('新增接口', 'JSON 服务');
    await field('名称').fill('门诊系统');
    await field('接口地址（URL）').fill(url);
    await choose('新增服务', '按电话号码查询患者');
    await field('URL 路径和查询参数（可选）').fill('/patients?phone={{phone}}');
    await field('记录列表的路径').fill('$.data[*]');
    await field('测试患者的电话号码').fill(PHONE);
    await click('取样预览');
    await page.getByText('此操作须经另一人批准').waitFor();
    await approvePending(pages.panel);
    await click('取样预览');
    await page.getByRole('cell', { name: '$.patientId' }).waitFor();
    assert.not.match(await page.content(), '测甲');
    await field('患者 ID').click();
    await page.getByTitle('$.patientId').click();
    await field('电话号码').fill('$.phone');
    await field('姓名（可选）').fill('$.name');
    await page.getByLabel('粘贴一份示例响应').fill(JSON.stringify({ code: 200, data }));
    await click('取样预览');
    await page.locator('.sample-records').getByText('姓名 某某').waitFor();
    await page.getByText('无法读取：患者 ID').waitFor();
    await page.getByLabel('粘贴一份示例响应').clear();
    assert.not.match(await page.content(), '测甲');
    await shoot('sample-zh');
    await saveWithApproval();
    assert.is(
      (await node.panel('patientCards', { number: PHONE, refresh: true })).cards[0]?.patient.name,
      '测甲',
    );
    await page.getByRole('row', { name: /来电弹屏.*由 门诊系统 支持/ }).waitFor();
    await page.getByRole('row', { name: /就诊提醒.*缺少：按时段查询全部预约.*接收预约/ }).waitFor();
    await page.getByText('按电话号码查询患者 · 患者 ID (1)').waitFor();
    await shoot('features-zh');
    assert.equal(await findViolations(page), []);
  });

  it('offers a total and cancellation by deletion for a polled list', async () => {
    await choose('新增接口', 'JSON 服务');
    await choose('新增服务', '按时段查询全部预约');
    await field('总条数的路径（可选）').fill('$.total');
    await pages.page.getByRole('switch', { name: 'HIS 以删除记录的方式取消' }).check();
    await shoot('polled-list-zh');
    assert.equal(await findViolations(pages.page), []);
    await pages.page.reload();
  });

  it('imports a profile for pushed events, tries a message, and exports it without the token', async () => {
    const { page } = pages;
    await pages.setLanguage('en');
    await choose('Add interface', 'Pushed events');
    await field('Name').fill('Platform');
    await field('Allowed senders').fill('10.20.0.5,');
    await field('Accept only TLS').click();
    await field("The sender's token").fill(PUSH_TOKEN);
    const buffer = Buffer.from(writeProfile(pushConfig(2580)));
    await page
      .locator('.ant-modal input[type=file]')
      .setInputFiles({ name: 'profile.json', mimeType: 'application/json', buffer });
    await page
      .getByLabel('Paste a whole message')
      .first()
      .fill(v3Message(10, v3Appointment('A1', 'active', '2027-01-02 08:00-08:30')));
    await page.getByRole('button', { name: 'Try with a sample' }).first().click();
    await page.getByText('End 2027-01-02 08:30').waitFor();
    await page.getByText('SMS after booking 您1月2日 08:00-08:30').waitFor();
    await shoot('push-en');
    const [download] = await Promise.all([page.waitForEvent('download'), click('Export the profile')]);
    const exported = readFileSync(await download.path(), 'utf8');
    assert.match(exported, '//actAppointment');
    assert.not.match(exported, PUSH_TOKEN);
    await saveWithApproval();
    await page.getByRole('row', { name: /Reminders.*Supported by Platform/ }).waitFor();
  });

  it('saves database views and a SOAP service unchanged, which needs no approval', async () => {
    const { page } = pages;
    const views = sqlConfig(
      { engine: 'mysql', host: '10.20.0.6', port: 3306, timeZone: 'UTC', sessionTimeZone: 'Asia/Shanghai' },
      { id: 'views', name: 'Views' },
    );
    const configs = [views, soapConfig('http://10.20.0.7', { id: 'bookings', name: 'Bookings' })];
    for (const config of configs)
      await node.panel('putInterface', { config: { ...config, uses: [] }, by: 'test' });
    const read = async (): Promise<unknown> =>
      JSON.parse(
        JSON.stringify((await node.panel('interfaces')).interfaces).replaceAll(',"translations":{}', ''),
      );
    const stored = await read();
    for (const { name, kind } of configs) {
      await page.reload();
      await page.locator('.ant-card-head', { hasText: name }).getByRole('button', { name: 'Edit' }).click();
      await field('Phone numbers').waitFor();
      await shoot(`${kind}-en`);
      await save();
    }
    assert.equal(await read(), stored);
  });

  it('leads from a to-do to the field that an inherited mapping lacks', async () => {
    const { page } = pages;
    const base = soapConfig('http://lis.example', { id: 'lis', name: 'Laboratory', uses: ['reports'] });
    const reports = {
      name: 'listReports',
      template: '<K>{{idNumber}}</K>',
      itemsPath: '//Row',
      fields: { id: 'Id', status: 'State', name: 'Name', time: 'Time' },
      statuses: { final: '1' },
    } as const;
    const settings = [{ ...base, operations: [base.operations[0]!, reports] }];
    await storedInterfaces.change(node.admin, 'test', (saved) => ({ ...saved, settings }));
    await page.reload();
    await pages.goTo('overview');
    await page.getByRole('link', { name: /HIS operations that are switched off/ }).click();
    await page.getByText('Switched off: List reports').waitFor();
    await shoot('switched-off');
    await click('Edit');
    await click('Save');
    await page.getByRole('dialog').getByText("Map the HIS's patient ID").first().waitFor();
    await shoot('missing-key');
    const marked = page.locator('.ant-form-item-has-error label');
    assert.equal(await marked.allTextContents(), ['Patient ID']);
  });
});
