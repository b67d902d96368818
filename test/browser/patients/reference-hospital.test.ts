/**
 * The staff of the reference hospital connect their HIS and SMS provider in the Chinese panel, as docs/administrator/his-interfaces.md
 * describes, and then work with them. Each test continues the one before.
 */
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { chooseTemplate } from '#test/support/browser/choose-template.js';
import { ChinesePage } from '#test/support/browser/chinese-page.js';
import { connectHis, connectSms, seeHisFeatures } from '#test/support/browser/reference-forms.js';
import { openReferenceScene } from '#test/support/browser/reference-scene.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { setPublicAddress } from '#test/support/browser/set-public-address.js';
import { assert, spec } from '#test/support/spec.js';

/** Patients by their index. Only the first one ever calls. */
const [CALLER, CONFIRMS, DECLINES, SILENT, DISCHARGED] = [1, 2, 3, 4, 5];
const REMINDED = '确认请回复1，取消请回复2';

let scene: Awaited<ReturnType<typeof openReferenceScene>>;
let ui: ChinesePage;

const approve = () => approvePending(scene.pages.panel);

spec('the reference hospital', { deadlineMs: 90_000 }, (it, before) => {
  before({ deadlineMs: 120_000 }, async (t) => {
    scene = await openReferenceScene(t);
    ui = new ChinesePage(scene.page);
    for (const patient of [CONFIRMS, DECLINES, SILENT]) await scene.bookAtCounter(patient, '陈明');
  });

  it('connects the views and the booking service', async () => {
    await connectHis(ui, scene.interfaces, approve);
    await scene.poll();
    await seeHisFeatures(ui);
    await scene.shoot('interfaces');
  });

  it('connects the SMS provider', async () => {
    await scene.pages.goTo('sms');
    await connectSms(ui, scene.cloudUrl, approve);
    await scene.poll();
    assert.equal(scene.cloud.smsReceived(), []);
  });

  it("shows a caller's card, and books a session at the time that the HIS assigns", async () => {
    const { page } = scene;
    const { family, given, birthDate, id } = demoPatient(CALLER);
    await scene.workAs('agent', 'seat');
    await scene.showCall(CALLER, 'ringing');
    await page.locator('.patient-card', { hasText: family + given }).waitFor();
    await scene.showCall(CALLER, 'talking');
    await page.locator('button[aria-keyshortcuts="Alt+A"]').click();
    await page.locator('.desk-finder input').fill('陈明');
    const session = page.locator('.desk-chosen', { hasText: '陈明' });
    for (const text of ['08:00-12:00', '¥37', '余 17 号']) assert.match(await session.innerText(), text);
    await scene.shoot('sessions');
    await page.keyboard.press('Enter');
    await page.locator('.desk-identity input:focus').pressSequentially(birthDate);
    await page.locator('.desk-confirmation button:focus').click();
    await page.locator('.desk .ant-alert-success', { hasText: '08:30-09:00' }).waitFor();
    await scene.untilSms(CALLER, `${scene.tomorrow.written} 08:30-09:00的门诊预约成功（就诊序号4）`);
    assert.equal(scene.listRequests(), [`BOOK ${id}`]);
  });

  it('reminds patients who have never called, and writes their replies to the HIS', async () => {
    await scene.workAs('dutyManager', 'departments/his/clinics');
    await ui.choose('负责全部门诊科室的科室', '总机');
    await ui.click('保存');
    await ui.see('已保存，立即生效');
    await scene.pages.goTo('programmes');
    await chooseTemplate(scene.page, '就诊提醒');
    await ui.fill({ 名称: '门诊预约提醒' });
    await ui.click('保存并预览');
    await ui.click('开始');
    await ui.click('确定');
    for (const patient of [CONFIRMS, DECLINES, SILENT])
      await scene.untilSms(patient, `您预约了${scene.tomorrow.written} 08:00-08:30`);
    await scene.untilShown(/^短信\s*0\s*0\s*0\s*4/);

    await scene.reply(CONFIRMS, '1');
    await scene.untilSms(CONFIRMS, '已收到您的确认');
    await scene.reply(DECLINES, '2');
    await scene.untilSms(DECLINES, '已取消');
    await scene.untilShown(/患者取消预约.*已回写 HIS/, () => ui.click('刷新'));
    await scene.untilShown(/确认就诊.*已回写 HIS/, () => ui.click('刷新'));
    assert.equal(
      await scene.his.sql('SELECT state FROM appointment ORDER BY id'),
      [1, 9, 0, 0].map((state) => ({ state })),
    );
    await scene.poll();
    await scene.shoot('reminders');
  });

  it('tells the remaining patients of a cancelled clinic', async () => {
    await scene.pages.goTo('programmes');
    await ui.click('发布停诊');
    await ui.fill({ 日期: scene.tomorrow.day });
    await scene.page.keyboard.press('Tab');
    await ui.choose('医生', '心内科 陈明');
    await ui.field('同时通知 HIS 中已取消的预约（1）').uncheck();
    await ui.click('通知患者（3）');
    for (const patient of [CALLER, CONFIRMS, SILENT]) await scene.untilSms(patient, '门诊停诊');
    await scene.reply(SILENT, '2');
    await scene.untilSms(SILENT, '已收到改约申请');
    await scene.untilShown(/需要改约（已建工单）/);
    await scene.shoot('cancellation');
  });

  it('follows up a discharge with a link that the provider accepts', async () => {
    const { page } = scene;
    const plan = page.locator('tr', { hasText: '心力衰竭' });
    await setPublicAddress(scene.pages, 'https://m.hospital.example');
    await scene.pages.goTo('programmes');
    await chooseTemplate(page, '心力衰竭出院随访');
    await ui.choose('负责科室', '总机');
    await ui.field('第几天联系').pressSequentially('0,');
    await ui.field('第几天联系').blur();
    await ui.submit('保存并送审');
    await scene.pages.goTo('questionnaire-settings');
    const settings = page.locator('#delivery');
    await settings.getByLabel('通过短信发送链接').first().check();
    await ui.click('保存', settings);
    await ui.see('短信服务商不接受变量中的链接');
    await scene.shoot('link-refused');
    await ui.choose('短信模板', '随访邀请');
    await ui.saveWithApproval('/programme-settings', approve, settings);
    await scene.workAs('clinician', 'programmes');
    await plan.getByRole('button', { name: /查\s?看/ }).click();
    await ui.click('审核通过');
    await plan.getByRole('switch', { checked: true }).waitFor();

    await scene.his.feedEncounters({ kind: 'discharge', from: DISCHARGED, count: 1 });
    const { family, given, birthDate } = demoPatient(DISCHARGED);
    const phone = await scene.openLink(await scene.pollUntilSms(DISCHARGED, 'https://'));
    await phone.getByLabel('出生日期').fill(birthDate);
    await phone.getByRole('button', { name: '继续' }).click();
    await phone.getByLabel('比出院时加重').check();
    await phone.getByRole('button', { name: '继续' }).click();
    await phone.getByText('体重').waitFor();
    await page.getByRole('link', { name: '随访患者' }).click();
    await page
      .locator('tr', { hasText: family + given })
      .getByRole('button', { name: /详\s?情/ })
      .click();
    await ui.see('比出院时加重');
    await ui.see('查看工单');
  });

  it('loses and repeats nothing when the polling node fails with half of the changes stored', async () => {
    const [booked, discharged] = [
      [10, 11, 12],
      [13, 14],
    ];
    const sent = scene.cloud.smsReceived().length;
    for (const patient of booked) await scene.bookAtCounter(patient, '林华');
    await scene.his.feedEncounters({ kind: 'discharge', from: 13, count: 2 });
    await scene.failDuringPoll();
    for (const patient of booked) await scene.pollUntilSms(patient, REMINDED);
    for (const patient of discharged) await scene.pollUntilSms(patient, 'https://');

    await scene.recover();
    // A repeated message would go out before this one.
    await scene.bookAtCounter(15, '林华');
    await scene.pollUntilSms(15, REMINDED);
    const messages = scene.cloud.smsReceived();
    assert.equal(
      messages
        .slice(sent)
        .map(({ to }) => to)
        .toSorted(),
      [...booked, ...discharged, 15].map(scene.numberOf),
    );
    assert.is(new Set(messages.map(({ to, text }) => to + text)).size, messages.length);
    assert.equal(scene.listRequests(), ['BOOK P0000001', 'CONFIRM P0000002', 'CANCEL P0000003']);
    assert.equal(await scene.listUnsent(), []);
  });
});
