/**
 * The staff of the reference hospital connect their HIS and SMS provider in the Chinese panel, as docs/administrator/connect-his.md
 * describes, and then work with them. Each test continues the one before.
 */
import { CLOUD_ACCOUNT, CLOUD_SIGNATURE, CLOUD_TEMPLATES } from '#ops/tooling/lab/sms/cloud-account.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { writeProfile } from '#web-admin/features/patients/his/model/profile.js';
import { HOST, openReferenceScene } from '#test/support/browser/reference-scene.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { assert, spec } from '#test/support/spec.js';

/** Patients by their index. Only the first one ever calls. */
const [CALLER, CONFIRMS, DECLINES, SILENT, DISCHARGED] = [1, 2, 3, 4, 5];
const TEMPLATES = [
  'reminder',
  'confirmed',
  'cancelled',
  'appointment-change',
  'clinic-cancellation',
  'rebooking',
  'follow-up',
];
const REMINDED = '确认请回复1，取消请回复2';

let scene: Awaited<ReturnType<typeof openReferenceScene>>;

const field = (label: string) =>
  scene.page.getByLabel(label, { exact: true }).filter({ visible: true }).last();
const see = (text: string | RegExp) => scene.page.getByText(text).first().waitFor();
const seeRow = (hasText: RegExp) => scene.page.locator('tr', { hasText }).first().waitFor();
const openTab = (name: string) => scene.page.getByRole('tab', { name }).last().click();
const closed = () => scene.page.locator('.ant-modal').waitFor({ state: 'detached' });

/** A button with two characters has a space between them. */
function click(name: string): Promise<void> {
  const hasText = new RegExp(`^${Array.from(name).join(String.raw`\s?`)}$`);
  return scene.page.locator('button:visible', { hasText }).last().click();
}

async function fill(values: Readonly<Record<string, string>>): Promise<void> {
  for (const [label, value] of Object.entries(values)) await field(label).fill(value);
}

async function choose(label: string, option: string): Promise<void> {
  await field(label).click();
  await scene.page.locator('.ant-select-item-option:visible', { hasText: option }).click();
  await field(label).blur();
}

async function saveWithApproval(path: string): Promise<void> {
  const save = async (): Promise<string> => {
    const answered = scene.page.waitForResponse(
      (one) => one.request().method() === 'POST' && one.url().endsWith(path),
    );
    return (await Promise.all([answered, click('保存')]))[0].text();
  };
  assert.match(await save(), 'PANEL_APPROVAL_REQUIRED');
  await approvePending(scene.pages.panel);
  assert.not.match(await save(), '"error"');
}

async function addInterface(kind: string, { id, name }: { id: string; name: string }): Promise<void> {
  await click('新增接口');
  await scene.page.getByRole('menuitem', { name: kind }).click();
  // The default would be too short on a busy machine.
  await fill({ 名称: name, ID: id, '超时（毫秒）': '10000' });
}

async function importAndSave(config: object, lastOperation: string): Promise<void> {
  const file = {
    name: 'profile.json',
    mimeType: 'application/json',
    buffer: Buffer.from(writeProfile(config)),
  };
  await scene.page.locator('.ant-modal input[type=file]').setInputFiles(file);
  await scene.page.locator('.ant-modal .ant-card-head', { hasText: lastOperation }).waitFor();
  await click('测试连接');
  await see('节点 a：测试通过');
  await saveWithApproval('/his/interfaces');
  await closed();
}

spec('the reference hospital', { deadlineMs: 90_000 }, (it, before) => {
  before({ deadlineMs: 120_000 }, async (t) => {
    scene = await openReferenceScene(t);
    for (const patient of [CONFIRMS, DECLINES, SILENT]) await scene.bookAtCounter(patient, '陈明');
  });

  it('connects the views and the booking service', async () => {
    const { views, service } = scene.interfaces;
    const { name, port, username } = views.database;
    await addInterface('数据库视图', views);
    await choose('数据库类型', 'PostgreSQL');
    await fill({
      '数据库名（Oracle 为服务名）': name,
      数据库主机: HOST,
      端口: String(port),
      只读账号: username,
      '密码（可选）': views.secrets.password,
    });
    await field('TLS').uncheck();
    await fill({ 查询语句: views.operations[0]!.template!, 测试患者的电话号码: scene.numberOf(CALLER) });
    await click('取样预览');
    await seeRow(/sfzh/);
    await importAndSave(views, '按时段查询出院记录');
    await seeRow(/^预约挂号.*缺少/);

    await addInterface('集成平台', service);
    await fill({ '接口地址（URL）': service.url, '密码（可选）': service.secrets.password });
    await importAndSave(service, '患者建档');
    await scene.poll();
    for (const feature of ['来电弹屏', '预约挂号', '就诊提醒和停诊通知', '随访'])
      await seeRow(new RegExp(`${feature}.*由 HIS .*支持`));
    await scene.shoot('interfaces');
  });

  it('connects the SMS provider', async () => {
    const { page } = scene;
    await scene.pages.goTo('sms');
    await openTab('设置');
    await field('启用').click();
    await page.getByText('阿里云', { exact: true }).click();
    await fill({
      短信签名: CLOUD_SIGNATURE,
      '账号或密钥 ID': CLOUD_ACCOUNT.account,
      密码或密钥: CLOUD_ACCOUNT.secret,
      地址: scene.cloudUrl,
    });
    await page.getByLabel('网关回调').pressSequentially(`${HOST},`);
    for (const { id, name, text, providerId } of CLOUD_TEMPLATES.filter((one) =>
      TEMPLATES.includes(one.id),
    )) {
      const rows = page.getByLabel('服务商模板代码');
      const count = await rows.count();
      await click('添加模板');
      await rows.nth(count).waitFor();
      await fill({ 编号: id, 名称: name, 内容: text, 服务商模板代码: providerId });
    }
    await saveWithApproval('/sms/settings');
    await see('5 秒内在所有节点生效');
    await click('生成回调地址');
    await click('确定');
    scene.enterCallback(await page.getByRole('dialog').getByText('/api/sms/callback?token=').innerText());
    await click('知道了');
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
    await page.locator('.desk input:focus').pressSequentially(birthDate);
    await page.locator('.desk-finder input').fill('陈明');
    const session = page.locator('.desk-slots [aria-selected=true]', { hasText: '陈明' });
    for (const text of ['08:00-12:00', '¥37', '余 17 号']) assert.match(await session.innerText(), text);
    await scene.shoot('sessions');
    await page.keyboard.press('Enter');
    await page.locator('.desk-confirmation button:focus').click();
    await page.locator('.desk .ant-alert-success', { hasText: '08:30-09:00' }).waitFor();
    await scene.untilSms(CALLER, `${scene.tomorrow.written} 08:30-09:00的门诊预约成功（就诊序号4）`);
    assert.equal(scene.listRequests(), [`BOOK ${id}`]);
  });

  it('reminds patients who have never called, and writes their replies to the HIS', async () => {
    await scene.workAs('dutyManager', 'clinics');
    await choose('负责全部门诊科室的科室', '总机');
    await click('保存');
    await see('已保存，立即生效');
    await scene.pages.goTo('reminders');
    await click('新建提醒任务');
    await fill({ 名称: '门诊预约提醒' });
    await click('保存并预览');
    await click('开始');
    await click('确定');
    for (const patient of [CONFIRMS, DECLINES, SILENT])
      await scene.untilSms(patient, `您预约了${scene.tomorrow.written} 08:00-08:30`);
    await scene.untilShown(/^短信\s*0\s*0\s*0\s*4/);

    await scene.reply(CONFIRMS, '1');
    await scene.untilSms(CONFIRMS, '已收到您的确认');
    await scene.reply(DECLINES, '2');
    await scene.untilSms(DECLINES, '已取消');
    await scene.untilShown(/患者取消预约.*已回写 HIS/, () => click('刷新'));
    await scene.untilShown(/确认就诊.*已回写 HIS/, () => click('刷新'));
    assert.equal(
      await scene.his.sql('SELECT state FROM appointment ORDER BY id'),
      [1, 9, 0, 0].map((state) => ({ state })),
    );
    await scene.poll();
    await scene.shoot('reminders');
  });

  it('tells the remaining patients of a cancelled clinic', async () => {
    await scene.pages.goTo('clinic-cancellations');
    await click('发布停诊');
    await fill({ 日期: scene.tomorrow.day });
    await scene.page.keyboard.press('Tab');
    await choose('医生', '心内科 陈明');
    await field('同时通知 HIS 中已取消的预约（1）').uncheck();
    await click('通知患者（3）');
    for (const patient of [CALLER, CONFIRMS, SILENT]) await scene.untilSms(patient, '门诊停诊');
    await scene.reply(SILENT, '2');
    await scene.untilSms(SILENT, '已收到改约申请');
    await scene.untilShown(/需要改约（已建工单）/);
    await scene.shoot('cancellation');
  });

  it('follows up a discharge with a link that the provider accepts', async () => {
    const { page } = scene;
    const plan = page.locator('tr', { hasText: '心力衰竭' });
    await scene.pages.goTo('follow-up');
    await plan.getByRole('button', { name: /编\s?辑/ }).click();
    await choose('负责科室', '总机');
    await field('随访时间（第几天）').pressSequentially('0,');
    await field('随访时间（第几天）').blur();
    await click('保存');
    await closed();
    await openTab('设置');
    await fill({ 患者访问的地址: 'https://m.hospital.example' });
    await click('保存');
    await see('短信服务商不接受变量中的链接');
    await scene.shoot('link-refused');
    await choose('短信模板', '随访邀请');
    await saveWithApproval('/follow-up/settings');
    await scene.workAs('clinician', 'follow-up');
    await plan.getByRole('button', { name: /查\s?看/ }).click();
    await click('审核通过');
    await seeRow(/心力衰竭.*第 1 版/);

    await scene.his.feedEncounters({ kind: 'discharge', from: DISCHARGED, count: 1 });
    const { family, given, birthDate } = demoPatient(DISCHARGED);
    const phone = await scene.openLink(await scene.pollUntilSms(DISCHARGED, 'https://'));
    await phone.getByLabel('出生日期').fill(birthDate);
    await phone.getByRole('button', { name: '继续' }).click();
    await phone.getByLabel('比出院时加重').check();
    await phone.getByRole('button', { name: '继续' }).click();
    await phone.getByText('体重').waitFor();
    await openTab('随访患者');
    await page
      .locator('tr', { hasText: family + given })
      .getByRole('button', { name: /详\s?情/ })
      .click();
    await see('比出院时加重');
    await see('查看工单');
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
