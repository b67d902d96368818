/** The phone book comes from a sheet, and an agent and the assistant use it. The site's own dial plan tries its numbers. */
import { writeLine } from '#appliance/business/patients/assistant/model/lines.js';
import type { AssistantContract } from '#cluster/contracts/assistant.js';
import { fillPbx } from '#test/support/browser/service-centre-forms.js';
import { clientOf } from '#test/support/business/business-node.js';
import { workbookOf } from '#test/support/panel/import-file.js';
import { assert } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { approve } from './set-up.js';
import type { Site } from './site.js';

/** A day of the week that it is not, in any time zone. */
const OTHER_DAY = '日一二三四五六'.charAt((new Date().getUTCDay() + 3) % 7);
const HEADINGS = ['科室名称', '分机号', '别名', '上班时间', '是否公开', '外线'];
const ROWS = [
  ['本部心内科病区', '6101', '心内科病房、Cardiac ward', '24小时', '是', ''],
  ['东院区心内科病区', '6201', '心内科病房', '24小时', '是', ''],
  ['病案室', '6301', '病历复印', `周${OTHER_DAY} 8:00-12:00`, '是', '010-6512 6301'],
  ['院长办公室', '6001', '', '', '否', ''],
  ['总值班', '139 0013 9000', '', '', '', ''],
];
const BAD_ROWS = [
  ['病案室', '6302', '', '', '', ''],
  ['医保办', '6303 6304', '', '', '', ''],
  ['设备科', '7401', '', '8点到5点', '', ''],
];

async function connectPbx(site: Site): Promise<void> {
  const { admin } = site;
  await admin.open('trunks');
  await fillPbx(admin, '10.0.0.30');
  await admin.saveWithApproval('/trunks', () => approve(site, '10.0.0.30'));
}

export async function reachWard(site: Site): Promise<void> {
  const { admin, agent, node, panel, listAudited } = site;
  const { page } = agent;
  const upload = async (rows: readonly string[][]): Promise<void> => {
    const file = {
      name: '电话表.xlsx',
      mimeType: 'application/octet-stream',
      buffer: await workbookOf(rows),
    };
    await admin.page.locator('input[type=file]:enabled').setInputFiles(file);
  };
  const ask = async (text: string) => {
    const turn = clientOf<AssistantContract>(node.business.callMethods);
    const { lines, next } = await turn('assistantTurn', {
      callId: text,
      language: 'zh',
      input: { kind: 'text', text },
    });
    return lines.map((line) => writeLine(line, 'zh')).join('') + JSON.stringify(next);
  };

  await connectPbx(site);
  await admin.open('phone-book');
  await admin.see('电话簿为空');
  await admin.click('导入');
  await upload([HEADINGS, ...ROWS, ...BAD_ROWS]);
  for (const text of ['第 4 行', '请填写一个分机号', '没有通往该号码的路由', '请写明星期'])
    await admin.see(text);
  assert.ok(await admin.page.getByRole('button', { name: '确认导入' }).isDisabled());
  await admin.inspect('phone-book-problems');
  await upload([HEADINGS, ...ROWS]);
  await admin.see('将新增 5 条');
  assert.equal(listAudited(/^phoneBook/), []);
  await admin.click('确认导入');
  await admin.submit('完成');

  await admin.click('导入');
  await upload([HEADINGS, ...ROWS]);
  await admin.see('均已存在');
  await admin.submit('取消');

  await admin.click('编辑', admin.row('院长办公室'));
  await admin.fill({ 号码: '7001' });
  await admin.click('保存');
  await admin.see('没有通往该号码的路由');
  await admin.fill({ 号码: '6002', 工作时间: '上午' });
  await admin.click('保存');
  await admin.see('请写明星期');
  await admin.fill({ 工作时间: '' });
  await admin.submit();
  await admin.row('院长办公室').getByText('6002').waitFor();
  await admin.inspect('phone-book');

  assert.match(await ask('帮我转东院区心内科病区'), '"extension":"6201"');
  assert.match(await ask('帮我转心内科病房'), '哪一个');
  assert.match(await ask('帮我转病案室'), /01065126301.*不在工作时间.*"ask"/);
  assert.not.match(await ask('帮我转院长办公室'), /6002|院长/);
  await admin.click('编辑', admin.row('东院区心内科病区'));
  await admin.field('对外公开').uncheck();
  await admin.submit();
  assert.not.match(await ask('帮我转东院区心内科病区'), '6201');
  await admin.click('删除', admin.row('总值班'));
  await admin.click('确定');
  await admin.row('总值班').waitFor({ state: 'detached' });
  assert.equal(
    listAudited(/^phoneBookEntry(Published|Deleted)/).map(({ subject }) => subject),
    ['本部心内科病区 6101', '东院区心内科病区 6201', '病案室 6301 01065126301', '总值班'],
  );

  await admin.click('添加条目');
  await admin.fill({ 名称: '院长办公室', 号码: '6003' });
  await admin.click('保存');
  await admin.see('已有同名条目');
  await admin.fill({ 名称: '设备科' });
  await admin.submit();
  await admin.row('设备科').getByText('6003').waitFor();

  await site.serve('ward-1', '+8613800130901');
  await page.locator('.my-phase-talking').waitFor();
  await page.keyboard.press('Alt+X');
  const search = page.locator('.directory input');
  const options = page.locator('.directory [role=option]');
  await search.fill('bas');
  await options.filter({ hasText: /病案室.*外线号码 01065126301.*已下班$/ }).waitFor();
  await search.fill('xnkbf');
  await options.filter({ hasText: '东院区心内科病区' }).waitFor();
  assert.is(await options.count(), 2);
  await agent.inspect('phone-book-transfer');
  await options.filter({ hasText: '东院区' }).getByText('直接转接').click();
  const sent = await waitFor('the transfer', () =>
    panel.commands.find(({ method }) => method === 'controlPhone'),
  );
  assert.equal(sent.params['command'], { action: 'transfer', callId: 'ward-1', to: { number: '6201' } });
  await site.hangUp();
}
