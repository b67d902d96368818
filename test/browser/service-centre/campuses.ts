/** The campuses, and the timetable. */
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { writeProfile } from '#web-admin/features/patients/his/model/profile.js';
import { type } from '#test/support/browser/service-centre-forms.js';
import { SessionHis, sessionOn } from '#test/support/his/session-his.js';
import { assert, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { approve } from './set-up.js';
import type { Desk, Site } from './site.js';

const CALLER = demoPatient(1);

const see = ({ page }: Desk, selector: string, hasText: string | RegExp) =>
  page.locator(selector, { hasText }).first().waitFor();

export async function bookAtCampus(site: Site): Promise<void> {
  const { admin, agent, second, his, centre, node } = site;
  const { page } = agent;
  await admin.open('campuses');
  await see(admin, 'main', '尚未设置院区');
  await admin.click('添加院区');
  await type(admin, { 院区名称: '本部', 别名: '01,总院,', 地址: '人民路1号' });
  await admin.submit();
  await see(admin, 'main', '添加第二个院区后生效');
  await admin.click('添加院区');
  await type(admin, { 院区名称: '东院区', 别名: '总院,', 地址: '东湖大道88号' });
  await admin.click('保存');
  await see(admin, '.ant-form-item-explain-error', '“总院”已用于其他院区');
  await admin.page.getByRole('dialog').locator('.ant-select-selection-item-remove').click();
  await admin.submit();
  await see(admin, 'tr', /^02.*心内科.*按原文告知患者/);
  await see(admin, 'tr', /^院区不明口腔科 \(DENT\)/);
  await admin.inspect('campuses');
  await second.open('overview');
  await see(second, '.todo li', /待确认的院区2/);

  await site.serve('campus-1', `+86${CALLER.phones[0]!}`);
  await page.locator('.desk-week tr', { hasText: '高翔' }).locator('td button').first().click();
  await page.keyboard.type(CALLER.birthDate);
  await see(agent, '.desk-confirmation', '院区不明');
  const confirm = page.locator('.desk-confirmation').getByRole('button', { name: /预约$/ });
  assert.ok(await confirm.isDisabled());
  await page.getByLabel('我已核实院区并告知来电人').check();
  assert.ok(await confirm.isEnabled());

  await admin.row('东湖大道').getByRole('button').first().click();
  await type(admin, { 别名: '02,', 科室代码: 'DENT,' });
  await admin.submit();
  await see(admin, 'tr', /^东院区.*口腔科 \(DENT\).*心内科/);
  assert.is(await admin.page.getByText(/院区不明|按原文告知患者/).count(), 0);
  assert.is(site.listAudited(/^campusesChanged/).length, 3);

  await site.serve('campus-2', `+86${CALLER.phones[0]!}`);
  const search = page.locator('.desk-finder input[role=combobox]');
  await search.fill('东院区 xnk 明天');
  await page.locator('.desk-finder .ant-segmented-item-selected', { hasText: '东院区' }).waitFor();
  await page.locator('.desk-finder button[aria-pressed=true]', { hasText: '心内科' }).waitFor();
  await search.fill('');
  await page.locator('.desk-finder').getByText('东院区').first().click();
  await page.locator('.desk-week tr', { hasText: '陈明' }).waitFor({ state: 'detached' });
  await see(agent, '.desk-week', '高翔');
  const doctors = await page.locator('.desk-week tbody th button').allInnerTexts();
  assert.equal(doctors.map((text) => text.split(/\s/)[0]).toSorted(), ['沈悦', '王建国', '钱伟', '高翔']);
  await page.locator('.desk-week tr', { hasText: '沈悦' }).locator('td button').first().click();
  await page.keyboard.type(CALLER.birthDate);
  await see(agent, '.desk-confirmation', /东院区.*姓名、时间和院区/);
  await agent.inspect('desk-campus');
  await confirm.click();
  await see(agent, '.desk .ant-alert-success', '东院区');
  assert.equal(his.changes(), [`SRM^S01 ${CALLER.id}`]);
  const sms = await waitFor('the SMS', () => node.tick().then(() => centre.smsReceived().at(-1)), {
    deadlineMs: 30_000,
    intervalMs: 200,
  });
  assert.match(`${sms.to} ${sms.text}`, new RegExp(`${CALLER.phones[0]!} .*预约成功（东院区）`));

  await page
    .locator('.desk-appointments li', { hasText: '沈悦' })
    .getByRole('button', { name: /改\s?约/ })
    .click();
  await page.locator('.desk-week tr', { hasText: '王建国' }).waitFor({ state: 'detached' });
  await see(agent, '.desk-chosen', /沈悦/);
  await see(agent, '.desk-finder .ant-segmented-item-selected', '东院区');
  await page.locator('.desk-finder .ant-segmented-item').first().click();
  await agent.click('全部医生');
  await page.locator('.desk-week tr', { hasText: '本部' }).locator('td button').first().click();
  await see(agent, '.desk-confirmation .ant-alert-warning', '原预约在东院区');
  await site.hangUp();
}

function planSessions(): SessionHis['sessions'] {
  const days = [1, 2, 3, 4, 5, 6].map((ahead) => addDays(dayOf(Date.now(), 'Asia/Shanghai'), ahead));
  return days.flatMap((day, at) =>
    ['08:00-12:00', '13:30-17:00'].flatMap((period) =>
      Array.from({ length: 300 }, (_, index) =>
        sessionOn(day, {
          id: `${day} ${period} ${String(index)}`,
          period,
          ...(index >= 10 && {
            departmentCode: `D${String(Math.floor(index / 10)).padStart(2, '0')}`,
            departmentName: `专科${String(Math.floor(index / 10))}`,
          }),
          doctor: index === 0 ? '王建国' : `医生${String(index)}`,
          campus: index % 2 === 0 ? '东院区' : '本部',
          placesLeft: index === 0 && at === 1 ? 0 : 20,
          stopped: index === 0 && at === 2 ? '是' : '否',
        }),
      ),
    ),
  );
}

/** Run this file with node to see the figure for test/bench/results/tests.json. Each call waits for the HIS. */
async function measureOpening(site: Site): Promise<void> {
  const { timetable } = site.node.features.find((one) => one instanceof HisFeature)!.parts;
  const times: number[] = [];
  for (const call of ['a', 'b', 'c', 'd', 'e']) {
    await site.agent.page.getByText('共 300 位医生').waitFor({ state: 'detached' });
    timetable.forget(undefined);
    const startMs = performance.now();
    await site.serve(`timetable-${call}`, '+8613911110001');
    await see(site.agent, '.desk-finder', '共 300 位医生');
    times.push(Math.round(performance.now() - startMs));
    await site.hangUp();
  }
  console.log(`timetableOpenMs: ${times.toSorted((a, b) => a - b).join(', ')}`);
}

/** HL7 v2 lists no full or stopped session, so the hospital changes to its HIS's JSON service. */
export async function readTimetable(site: Site, t: TestContext): Promise<void> {
  const { admin, agent, chat } = site;
  const his = new SessionHis();
  his.sessions = planSessions();
  const config = await his.listen(t);
  await admin.open('interfaces');
  await admin.click('停用');
  await admin.click('确定');
  await admin.see('已停用');
  await admin.click('新增接口');
  await admin.page.getByRole('menuitem', { name: 'JSON 服务' }).click();
  await admin.fill({ 名称: '号源服务', '超时（毫秒）': '10000', '接口地址（URL）': config.url });
  const file = { name: 'his.json', mimeType: 'application/json', buffer: Buffer.from(writeProfile(config)) };
  await admin.page.locator('.ant-modal input[type=file]').setInputFiles(file);
  await see(admin, '.ant-modal .ant-card-head', '取消');
  await admin.saveWithApproval('/his/interfaces', () => approve(site));
  await admin.closed();

  await site.serve('timetable-1', '+8613911110001');
  await see(agent, '.desk-week tr', /王建国.*东院区.*上午 约满.*下午 约满.*上午 停诊.*下午 停诊/);
  await see(agent, '.desk-finder', '共 300 位医生');
  await agent.inspect('desk-timetable');
  await agent.page.locator('.desk-finder').getByTitle('10', { exact: true }).click();
  await see(agent, '.desk-week', '医生299');
  assert.is(await agent.page.locator('.desk-week td button').count(), 30 * 12);
  await site.hangUp();
  await measureOpening(site);

  const phone = await site.openPhone(t);
  await phone.page.goto(`${chat.url}chat/`);
  await phone.page.locator('textarea').fill('王建国医生周几出诊');
  await phone.click('发送');
  await phone.see(/有号.*东院区.*已约满.*停诊.*需要预约心内科吗/s);
}
