/** From three new machines to a service centre whose programmes run. Each step needs the ones before. */
import { addDays } from '#cluster/base/calendar.js';
import { chooseTemplate } from '../browser/choose-template.js';
import {
  addDepartment,
  choose,
  confirmAccount,
  fillAccount,
  fillPbx,
  readCheckCode,
  saveNewAccount,
  type,
} from '../browser/service-centre-forms.js';
import { ROUTER_ADDRESS } from '../containers/container-site.js';
import { closeLineTest, importSheet } from '../first-week/actions.js';
import { steps as firstWeek } from '../first-week/set-up.js';
import type { StaffMember } from '../first-week/staff-member.js';
import { PBX_ADDRESS, WARD, type Centre, type CentreSteps } from './centre.js';

const UNNEEDED = ['enters the duty mobile', 'sets the backup target', 'saves the recovery kit'];
const PUBLIC_URL = 'https://m.hospital.example';
const PHONE_BOOK = [
  ['科室名称', '分机号', '别名', '上班时间', '是否公开'],
  ['本部心内科病区', '6101', '心内科病房', '24小时', '是'],
  ['东院区心内科病区', '6201', '心内科病房', '24小时', '是'],
];
const CAMPUSES = [
  { 院区名称: '本部', 地址: '人民路1号', 科室代码: '*,' },
  { 院区名称: '东院区', 地址: '东湖大道88号' },
];

async function hire(
  { operator, manager }: Centre,
  owner: StaffMember,
  account: Readonly<Record<'displayName' | 'role' | 'department', string>>,
): Promise<void> {
  await operator.open('people');
  await fillAccount(operator, { ...account, name: owner.name });
  await owner.activate(await saveNewAccount(operator));
  const checkCode = await readCheckCode(owner);
  await owner.page.goto('about:blank');
  for (const founder of [manager, operator]) {
    await founder.open('approvals');
    await confirmAccount(founder, checkCode);
  }
}

/** The programme asks on the day of the discharge, so that its work falls into a failure. */
async function fillProgramme(
  user: StaffMember,
  template: string,
  removedTags: readonly string[],
): Promise<void> {
  await user.open('programmes');
  await chooseTemplate(user.page, template);
  await choose(user, '负责科室', '总机');
  for (const tag of removedTags)
    await user.page
      .locator(`.ant-select-selection-item[title="${tag}"] .ant-select-selection-item-remove`)
      .click();
  await type(user, { 第几天联系: '0,' });
}

const isRunning = (user: StaffMember, name: string) =>
  user.row(name).getByRole('switch', { checked: true }).waitFor();

export const steps: CentreSteps = {
  ...Object.fromEntries(Object.entries(firstWeek).filter(([name]) => !UNNEEDED.includes(name))),

  'names the hospital, its campuses and a ward': async ({ operator }) => {
    await operator.open('call-settings');
    await operator.fill({ '医院名称（中文）': '示范医院', '医院名称（英文）': 'Example Hospital' });
    await Promise.all([operator.page.waitForResponse(/settings.*activate/), operator.click('校验并启用')]);
    await operator.open('campuses');
    for (const campus of CAMPUSES) {
      await operator.click('添加院区');
      await type(operator, campus);
      await operator.submit();
    }
    await operator.row('东湖大道').waitFor();
    await operator.open('departments');
    await addDepartment(operator, WARD);
  },

  'makes the service centre the complaints office': async ({ manager }) => {
    await manager.open('tickets');
    await manager.click('类型与字段');
    await choose(manager, '投诉管理科室', '总机');
    await manager.submit();
  },

  "connects the wards' PBX": async ({ operator, manager }) => {
    await operator.open('trunks');
    await fillPbx(operator, PBX_ADDRESS);
    await operator.field('仅用于病区分机，不承载急救呼叫').check();
    await operator.choose('灾备切换方式', '运营商溢出');
    await operator.saveWithApproval('/trunks', manager.approve);
    await closeLineTest(operator);
  },

  'imports the phone book': async ({ operator }) => {
    await operator.open('phone-book');
    await importSheet(operator, '导入', PHONE_BOOK);
  },

  'sets the public address behind a reverse proxy': async ({ operator, manager }) => {
    await operator.open('web-chat');
    await operator.fill({ 反向代理: ROUTER_ADDRESS });
    await operator.saveWithApproval('/chat/settings', manager.approve);
    await operator.open('public-address');
    await operator.fill({ '#address_publicUrl': PUBLIC_URL });
    await operator.page.keyboard.press('Tab');
    await operator.saveWithApproval('/public-address', manager.approve, operator.page.locator('#address'));
  },

  'sends links by SMS': async ({ operator, manager }) => {
    await manager.open('questionnaire-settings');
    const settings = manager.page.locator('#delivery');
    await settings.getByLabel('通过短信发送链接').first().check();
    await manager.choose('#delivery_templateId', '随访邀请');
    await manager.saveWithApproval('/programme-settings', operator.approve, settings);
  },

  'hires a clinician': (centre) =>
    hire(centre, centre.clinician, { displayName: '林华', role: '医师', department: '总机' }),

  "hires the ward's handler": (centre) =>
    hire(centre, centre.handler, { displayName: '周护士长', role: '科室经办人', department: WARD }),

  'starts inpatient satisfaction by link': async ({ manager }) => {
    await fillProgramme(manager, '住院满意度', ['2', '自动外呼']);
    await choose(manager, '低分受理科室', '总机');
    await manager.submit('保存并启动');
    await isRunning(manager, '住院满意度');
  },

  'writes the follow-up by automatic call, and a quarterly one': async ({ manager }) => {
    await fillProgramme(manager, '心力衰竭出院随访', ['3', '14', '30', '短信链接']);
    await manager.submit('保存并送审');
    await chooseTemplate(manager.page, '高血压季度随访');
    await choose(manager, '负责科室', '总机');
    await manager.submit('保存并送审');
  },

  'has the clinician approve both': async ({ clinician }) => {
    await clinician.open('programmes');
    for (const name of ['心力衰竭', '高血压']) {
      await clinician.click('查看', clinician.row(name));
      await clinician.submit('审核通过');
      await isRunning(clinician, name);
    }
    await clinician.page.goto('about:blank');
  },

  // The login's one-time code shows that the panel follows the clock.
  'begins the month in the next morning': async ({ clock, manager }) => {
    await clock.skipTo(addDays(clock.today, 1), 9);
    await manager.open('programmes');
    await manager.page.goto('about:blank');
  },
};
