/**
 * Starts each template in Chinese, on the site that the wizard leaves. The staff supply what the form says is missing, with the
 * reference hospital's HIS and SMS provider. Each test continues the one before.
 */
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { ChinesePage } from '#test/support/browser/chinese-page.js';
import { chooseTemplate } from '#test/support/browser/choose-template.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { connectHis, connectSms } from '#test/support/browser/reference-forms.js';
import { openReferenceScene } from '#test/support/browser/reference-scene.js';
import { setPublicAddress } from '#test/support/browser/set-public-address.js';
import { openWizardSite, planWizardConfigs } from '#test/support/fakes/wizard-site.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { exportSheets } from '#test/support/service-month/export-sheets.js';
import { assert, spec } from '#test/support/spec.js';

const CARRIER = '10.0.0.9';
const LISTED = 7;

let scene: Awaited<ReturnType<typeof openReferenceScene>>;
let ui: ChinesePage;

const approve = () => approvePending(scene.pages.panel);
const missing = () => scene.page.locator('.ant-alert', { hasText: '此计划尚不能启动' });
const running = (name: string) => ui.row(name).getByRole('switch', { checked: true }).waitFor();

async function become(role: string, route = 'programmes'): Promise<void> {
  await scene.pages.panel.live.refreshDirectory();
  await scene.pages.changeUser([role], ['reception']);
  await scene.pages.goTo(route);
}

/** Returns the text of each link that a template's form offers, and its address. */
async function listRemedies(template: string): Promise<Map<string, string>> {
  await chooseTemplate(scene.page, template);
  for (const text of ['问卷链接没有访问地址', '请值班主任分配']) await ui.see(text);
  await scene.shoot(`missing-${template}`);
  assert.equal(await findViolations(scene.page), []);
  const links = new Map<string, string>();
  for (const link of await missing().getByRole('link').all())
    links.set(await link.innerText(), (await link.getAttribute('href')) ?? '');
  await scene.page.keyboard.press('Escape');
  await ui.closed();
  return links;
}

spec('programmes on a new site', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 120_000 }, async (t) => {
    scene = await openReferenceScene(t);
    ui = new ChinesePage(scene.page);
    await scene.page.setViewportSize({ width: 1366, height: 768 });
    const site = await openWizardSite(t, CARRIER);
    const { panel } = scene.pages;
    const directory = panel.answers.get('directory') as object;
    site.serve(panel);
    panel.answers.set('directory', () => ({
      ...directory,
      departments: site.config.routing.status().config.departments,
      trunks: planWizardConfigs(CARRIER).telephony.trunks,
      hospital: site.config.settings.status().config.hospital,
    }));
  });

  it('name all that is missing before anything is typed, and link to it', async () => {
    await become('supervisor');
    const forSupervisor = await listRemedies('住院满意度');
    assert.is(forSupervisor.size, 5, [...forSupervisor.keys()].join());
    await become('dutyManager');
    assert.equal(
      [...(await listRemedies('高血压季度随访')).values()],
      ['departments/his/clinics', 'interfaces', 'call-settings', 'questionnaire-settings', 'sms'].map(
        (path) => `#/${path}`,
      ),
    );
  });

  it('lack nothing once the staff have filled in those pages', async () => {
    await become('operations', 'interfaces');
    await connectHis(ui, scene.interfaces, approve);
    await scene.pages.goTo('sms');
    await connectSms(ui, scene.cloudUrl, approve);
    await become('dutyManager', 'call-settings');
    await ui.fill({ '医院名称（中文）': '示范医院', '医院名称（英文）': 'Example Hospital' });
    await Promise.all([scene.page.waitForResponse(/settings.*activate/), ui.click('校验并启用')]);
    await scene.pages.goTo('departments/his/clinics');
    await ui.choose('负责全部门诊科室的科室', '总机');
    await ui.click('保存');
    await ui.see('已保存，立即生效');
    await setPublicAddress(scene.pages, 'https://m.hospital.example');
    await scene.pages.goTo('questionnaire-settings');
    const settings = scene.page.locator('#delivery');
    await settings.getByLabel('通过短信发送链接').first().check();
    await ui.choose('短信模板', '随访邀请');
    await ui.saveWithApproval('/programme-settings', approve, settings);
    await scene.poll();
  });

  it('start from each template, and reach the patient of a list', async () => {
    const { page } = scene;
    await become('supervisor');
    for (const name of ['门诊满意度', '住院满意度']) {
      await chooseTemplate(page, name);
      await ui.choose('低分受理科室', '总机');
      assert.is(await missing().count(), 0);
      await ui.submit('保存并启动');
      await running(name);
    }
    await chooseTemplate(page, '高血压季度随访');
    await ui.submit('保存并送审');
    await become('clinician');
    await ui.click('查看', ui.row('高血压'));
    await ui.click('审核通过');
    await running('高血压');

    await become('supervisor');
    await ui.click('导入名单');
    const { id, family, given } = demoPatient(LISTED);
    await page.locator('input[type=file]:enabled').setInputFiles({
      name: 'a.csv',
      mimeType: 'text/csv',
      buffer: Buffer.from(`患者编号,姓名\n${id},${family}${given}`),
    });
    await ui.click('确认导入');
    await ui.see('导入完成');
    await ui.submit('完成');
    await scene.untilSms(LISTED, 'https://m.hospital.example/f/');

    await chooseTemplate(page, '高血压季度随访');
    await ui.see('询问相同的题目：高血压季度随访');
    await scene.shoot('overlap');
    await page.keyboard.press('Escape');
    await ui.closed();
  });

  it('show the answers of an imported list in the results and the export on the same day', async () => {
    const { page } = scene;
    await chooseTemplate(page, '门诊满意度');
    await ui.fill({ 名称: '今日名单' });
    await ui.choose('低分受理科室', '总机');
    await ui.choose('何时加入', '名单');
    await page.locator('.ant-select-selection-item[title="1"] .ant-select-selection-item-remove').click();
    await ui.field('第几天联系').pressSequentially('0,');
    await ui.submit('保存并启动');
    await ui.click('导入名单', ui.row('今日名单'));
    const patients = [10, 11, 12, 13, 14, 15, 16];
    const rows = patients.map(demoPatient).map(({ id, family, given }) => `${id},${family}${given}`);
    await page.locator('input[type=file]:enabled').setInputFiles({
      name: 'b.csv',
      mimeType: 'text/csv',
      buffer: Buffer.from(['患者编号,姓名', ...rows].join('\n')),
    });
    await ui.click('确认导入');
    await ui.submit('完成');
    for (const patient of patients) {
      const phone = await scene.openLink(await scene.untilSms(patient, 'https://m.hospital.example/f/'));
      await phone.getByLabel(patient === 10 ? '很不满意' : '非常满意').check();
      await phone.getByRole('button', { name: '继续' }).click();
      await phone.getByText('沟通和解释').waitFor();
      await phone.close();
    }
    await scene.poll();
    await page.getByRole('link', { name: '今日名单' }).click();
    await ui.see('平均 4.43 · 答复数 7');
    assert.equal(
      (await exportSheets(ui, '导出 Excel'))
        .get('分布')!
        .slice(-2)
        .map((row) => row.slice(1)),
      [
        ['很不满意', '1'],
        ['非常满意', '6'],
      ],
    );
  });

  it("let a nurse end a patient's follow-up from the task list, and enrol the patient again", async () => {
    await become('agent', 'tasks');
    await ui.see(/满意度低分(?! Low)/);
    await ui.click('随访患者');
    for (const [action, status] of [
      ['终止随访', '人工终止'],
      ['重新加入', '随访中'],
    ] as const) {
      await ui.click('详情', ui.row('高血压季度随访'));
      await ui.click(action);
      await scene.page.locator('.ant-popconfirm .ant-btn-primary:visible').click();
      await ui.row('高血压季度随访').getByText(status).waitFor();
    }
  });
});
