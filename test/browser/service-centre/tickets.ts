/** A complaint and a repair go through a ward, whose handlers use a phone's screen. */
import {
  addDepartment,
  choose,
  closeTicket,
  fillAccount,
  openTicket,
  replyToTicket,
} from '#test/support/browser/service-centre-forms.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { assert, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { saveAccount } from './set-up.js';
import { PHONE, type Desk, type Site } from './site.js';

const WARD = '心内科病区';
const COMPLAINT = '夜间按铃无人应答';

async function setUpWard({ admin }: Site, webhookUrl: string): Promise<void> {
  await admin.open('departments');
  await addDepartment(admin, WARD);

  await admin.open('alerts');
  await admin.page.getByText('通知渠道', { exact: true }).first().click();
  await admin.click('新增渠道');
  await admin.page.locator('.ant-modal').getByText('企业微信').click();
  await admin.fill({ 名称: '心内科工作群', 'Webhook 地址': webhookUrl });
  await choose(admin, '仅通知某科室的工单', WARD);
  await admin.submit();
  await admin.see(`${WARD}的工单`);

  await admin.open('tickets');
  await admin.see('尚未设置投诉管理科室');
  await admin.click('设置投诉管理科室');
  await choose(admin, '投诉管理科室', '总机');
  await admin.click('添加字段', admin.page.locator('.ticket-type').last());
  await admin.fill({ 字段名称: '故障类别', '选项（不填则为文字）': '水电、空调、' });
  await admin.field('必填').check();
  await admin.inspect('ticket-types');
  await admin.submit();
  await admin.page.getByText('尚未设置投诉管理科室').waitFor({ state: 'detached' });
}

async function hireHandler(site: Site, name: string, displayName: string): Promise<Desk> {
  const { admin } = site;
  const handler = await site.openDesk(name, PHONE);
  await admin.open('people');
  await fillAccount(admin, { name, displayName, role: '科室经办人', department: WARD });
  await saveAccount(site, handler);
  return handler;
}

async function takeComplaint({ agent }: Site): Promise<void> {
  await agent.open('tickets');
  await agent.click('新建工单');
  await agent.fill({
    标题: COMPLAINT,
    问题描述: '患者王秀英的家属反映，3 床夜间按铃二十分钟无人应答。',
    联系电话: '13800130901',
  });
  await choose(agent, '类型', '投诉');
  await choose(agent, '投诉来源', '12345 热线');
  await choose(agent, '投诉原因', '服务态度');
  await choose(agent, '涉及科室', WARD);
  await agent.fill({ 转办单号: 'RX20270104001' });
  await agent.inspect('ticket-complaint');
  await agent.submit();
  await openTicket(agent, COMPLAINT);
  await agent.click('我来受理');
  await agent.see('状态 → 处理中');
  await agent.click('派给科室');
  await agent.see('该科室还没有经办人');
  await agent.fill({ 办理要求: '请核实当晚值班情况，两个工作日内答复。' });
  await agent.submit('派给科室');
  await agent.see('请核实当晚值班情况');
}

async function answerComplaint(handler: Desk): Promise<void> {
  const { page } = handler;
  await handler.see(COMPLAINT);
  await handler.inspect('handler-list');
  await openTicket(handler, COMPLAINT);
  await handler.click('我来受理');
  await handler.see('处理人 → 周护士长');
  await handler.click('分派');
  await choose(handler, '处理人', '吴护士');
  await handler.submit();
  await handler.see('处理人 → 吴护士');
  await handler.click('查看完整号码');
  await page.locator('a[href$="13800130901"][href^="tel:"]').waitFor();
  await handler.inspect('handler-ticket');
  await replyToTicket(handler, '当晚护士在抢救另一位患者。已向家属致歉，并增加夜班人手。');
  assert.is(await page.locator('.ticket-actions button').count(), 0);
  assert.is(await page.evaluate('globalThis.streamUrl'), undefined);
}

async function callBack({ agent, panel }: Site): Promise<void> {
  await agent.open('tasks');
  await agent.page.reload();
  await agent.update();
  await agent.see('已办结，回访后关闭');
  await agent.click('打开工单');
  await agent.see('已向家属致歉');
  await agent.inspect('ticket-replied');
  await agent.click('电话回访');
  await agent.see('拨打回访电话');
  assert.match(
    JSON.stringify(panel.commands.findLast(({ method }) => method === 'controlPhone')),
    '13800130901',
  );
  await closeTicket(agent, '4');
}

async function returnRepair({ agent }: Site, handler: Desk): Promise<void> {
  await agent.open('tickets');
  await agent.click('新建工单');
  await agent.fill({ 标题: '空调漏水' });
  await choose(agent, '类型', '报修', true);
  await choose(agent, '科室', WARD);
  await agent.fill({ 报修地点: '住院楼 7 层' });
  await choose(agent, '故障类别', '空调');
  await agent.submit();
  await handler.open('tickets');
  await handler.page.reload();
  await openTicket(handler, '空调漏水');
  await handler.see('住院楼 7 层');
  await handler.click('退回');
  await handler.fill({ 退回原因: '应由后勤维修。' });
  await handler.submit('退回');
  await handler.see('暂无工单');
}

async function importAndCount({ admin }: Site): Promise<void> {
  const { page } = admin;
  const upload = (cause: string) =>
    page.locator('.ant-modal input[type=file]').setInputFiles({
      name: '12345.csv',
      mimeType: 'text/csv',
      buffer: Buffer.from(`标题,类型,科室,来源,原因\n重复扣费,投诉,总机,12345 热线,${cause}`),
    });
  await admin.open('tickets');
  await admin.click('导入');
  await admin.see('每行创建一条工单');
  await upload('乱收费');
  await admin.see(/“乱收费”/);
  await upload('收费');
  await admin.click('确认导入');
  await admin.see('导入完成');
  await admin.submit('完成');
  await admin.see('重复扣费');
  await admin.field('关键词、工单号、电话或患者编号').fill('夜班 致歉');
  await page.keyboard.press('Enter');
  await admin.see(COMPLAINT);
  await admin.see('共 1 条');
  await page.locator('.ant-segmented-item', { hasText: '统计' }).click();
  await admin.row('12345 热线').getByText('2', { exact: true }).waitFor();
  // The tickets are of one month, except on its first days.
  await page.locator('.ticket-totals :is(canvas, .ant-statistic)').first().waitFor();
  await admin.inspect('ticket-totals');
  const [file] = await Promise.all([page.waitForEvent('download'), admin.click('导出')]);
  assert.is(file.suggestedFilename(), '工单.xlsx');
  await admin.click('收费');
  await admin.see('重复扣费');
  await admin.see('共 1 条');
}

export async function handleTickets(site: Site, t: TestContext): Promise<void> {
  const { alerts, clock, tasks, store } = site.panel;
  const robot = await serveHttp(t, () => ({ body: { errcode: 0 } }));
  await setUpWard(site, robot.url);
  await takeComplaint(site);

  await tasks.find(({ name }) => name === 'ticket-alarms')!.run();
  await alerts.start();
  // The notice's debounce begins only once the store has answered, so the clock must keep moving until then.
  await waitFor('the robot has a message', () => clock.advance(500).then(() => robot.received.length > 0), {
    deadlineMs: 30_000,
    intervalMs: 100,
  });
  alerts.stop();
  const texts = robot.received.map(({ body }) => body.toString());
  assert.is(texts.length, 1);
  assert.match(texts[0]!, new RegExp(`${WARD}有新工单，最新一条为 #1000\\d\\d`));
  assert.not.match(texts[0]!, /王秀英|按铃|0901|RX2027/);

  await (await hireHandler(site, 'wu.lan', '吴护士')).page.close();
  const handler = await hireHandler(site, 'zhou.hong', '周护士长');
  const earlier = store.entries.length;
  await answerComplaint(handler);
  await callBack(site);
  await returnRepair(site, handler);
  assert.equal(
    store.entries.slice(earlier).filter(({ outcome }) => outcome === 'refused'),
    [],
  );
  await importAndCount(site);
}
