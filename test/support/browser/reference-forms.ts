/** The forms with which the reference hospital connects its HIS and SMS provider (docs/administrator/his-interfaces.md). */
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import type { referenceInterfaces } from '#ops/tooling/lab/his/reference/interfaces.js';
import {
  CLOUD_ACCOUNT,
  CLOUD_QUEUES,
  CLOUD_SIGNATURE,
  CLOUD_TEMPLATES,
} from '#ops/tooling/lab/sms/cloud-account.js';
import { writeProfile } from '#web-admin/features/patients/his/model/profile.js';
import type { ChinesePage } from './chinese-page.js';

type Approve = () => Promise<unknown>;

const TEMPLATES = [
  'reminder',
  'correction',
  'confirmed',
  'cancelled',
  'appointment-change',
  'clinic-cancellation',
  'rebooking',
  'follow-up',
  'flu',
];

async function addInterface(ui: ChinesePage, kind: string, { name }: { name: string }): Promise<void> {
  await ui.click('新增接口');
  await ui.page.getByRole('menuitem', { name: kind }).click();
  // The default would be too short on a busy machine.
  await ui.fill({ 名称: name, '超时（毫秒）': '10000' });
}

async function importAndSave(
  ui: ChinesePage,
  config: object,
  lastOperation: string,
  approve: Approve,
): Promise<void> {
  const file = {
    name: 'profile.json',
    mimeType: 'application/json',
    buffer: Buffer.from(writeProfile(config)),
  };
  await ui.page.locator('.ant-modal input[type=file]').setInputFiles(file);
  await ui.page.locator('.ant-modal .ant-card-head', { hasText: lastOperation }).waitFor();
  await ui.click('测试连接');
  await ui.see('节点 a：测试通过');
  await ui.saveWithApproval('/his/interfaces', approve);
  await ui.closed();
}

/** Starts on the page of the HIS interfaces. */
export async function connectHis(
  ui: ChinesePage,
  { views, service }: ReturnType<typeof referenceInterfaces>,
  approve: Approve,
): Promise<void> {
  const { name, host, port, username } = views.database;
  await addInterface(ui, '数据库视图', views);
  await ui.choose('数据库类型', 'PostgreSQL');
  await ui.fill({
    '数据库名（Oracle 为服务名）': name,
    数据库主机: host,
    端口: String(port),
    只读账号: username,
    '密码（可选）': views.secrets.password,
  });
  await ui.field('TLS').uncheck();
  await ui.fill({ 查询语句: views.operations[0]!.template!, 测试患者的电话号码: demoPatient(1).phones[0]! });
  await ui.click('取样预览');
  await ui.see('此操作须经另一人批准');
  await approve();
  await ui.click('取样预览');
  await ui.row(/sfzh/).waitFor();
  await importAndSave(ui, views, '按时段查询出院记录', approve);
  await ui.row(/^预约挂号.*缺少/).waitFor();

  await addInterface(ui, '集成平台', service);
  await ui.fill({ '接口地址（URL）': service.url, '密码（可选）': service.secrets.password });
  await importAndSave(ui, service, '患者建档', approve);
}

export async function seeHisFeatures(ui: ChinesePage): Promise<void> {
  for (const feature of ['来电弹屏', '预约挂号', '就诊提醒和停诊通知', '随访'])
    await ui.row(new RegExp(`${feature}.*由 HIS .*支持`)).waitFor();
}

/** Starts on the SMS page. Replies and receipts are fetched. */
export async function connectSms(ui: ChinesePage, url: string, approve: Approve): Promise<void> {
  const { page } = ui;
  await ui.openTab('设置');
  await ui.field('启用').click();
  await page.getByText('阿里云', { exact: true }).click();
  await ui.fill({
    短信签名: CLOUD_SIGNATURE,
    '账号或密钥 ID': CLOUD_ACCOUNT.account,
    密码或密钥: CLOUD_ACCOUNT.secret,
    地址: url,
  });
  await page.getByLabel('主动拉取回复和回执').click();
  await page.getByLabel('上行消息队列').fill(CLOUD_QUEUES.replyQueue);
  await page.getByLabel('状态报告队列').fill(CLOUD_QUEUES.receiptQueue);
  for (const { id, name, text, providerId } of CLOUD_TEMPLATES.filter((one) => TEMPLATES.includes(one.id))) {
    const rows = page.getByLabel('服务商模板代码');
    const count = await rows.count();
    await ui.click('添加模板');
    await rows.nth(count).waitFor();
    if (['appointment-change', 'clinic-cancellation'].includes(id)) await ui.choose('用途', id);
    await ui.fill({ 名称: name, 内容: text, 服务商模板代码: providerId });
  }
  await ui.saveWithApproval('/sms/settings', approve);
  await ui.see('5 秒内在所有节点生效');
}
