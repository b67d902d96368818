/** From three new machines to a connected hospital. Each step needs the ones before. */
import { LAB_LINE, LINE_CARRIER } from '#ops/tooling/lab/box-plan.js';
import { imsTrunk } from '#ops/tooling/lab/reference-carrier.js';
import { connectHis, connectSms, seeHisFeatures } from '../browser/reference-forms.js';
import { CARRIER_ADDRESS } from '../containers/container-site.js';
import { MachineConsole } from '../containers/machine-console.js';
import { ANSWERS, DR_NODE, PARTNER } from '../containers/operator.js';
import { S3_KEYS, SeaweedFs } from '../interop/seaweedfs.js';
import { assert } from '../spec.js';
import { closeLineTest, importSheet } from './actions.js';
import { DAY_AGENT, DUTY_MOBILE, EMERGENCY_PHONES, NIGHT_AGENT, type Steps } from './hospital.js';
import {
  admit,
  applyToJoin,
  enterKeys,
  finishWizard,
  openWizard,
  passCeremonyRecord,
  untilInstalled,
} from './join-site.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, sipPasswordOf } from './phone-network.js';
import { PANEL, PASSWORD, type StaffMember } from './staff-member.js';

const IMS = imsTrunk(LINE_CARRIER, 5060);
const NAMES = ['赵', '钱', '孙', '周', '郑', '冯'].flatMap((family) =>
  ['小红', '小兰', '小梅', '小军', '小平'].map((given) => family + given),
);
const AGENTS = [
  ['员工工号', '姓名', '科室', '分机号'],
  ...NAMES.slice(0, -1).map((name, at) => [`${2001 + at}`, name, '总机', `${8101 + at}`]),
  [NIGHT_AGENT.id, NAMES.at(-1)!, '急诊', NIGHT_AGENT.extension],
];
const PHONES = [
  ['分机号', '科室', '接听急救来电', '首选节点', '加密', 'SIP 密码'],
  ...[
    [EMERGENCY_PHONES[0]!, '急诊', '是', 'A'],
    [EMERGENCY_PHONES[1]!, '急诊', '是', 'B'],
    [DAY_AGENT.extension, '总机', '否', 'A'],
  ].map((row) => [...row, '否', sipPasswordOf(row[0]!)]),
];
const SLIP_CODE = /\w{4}(?:-\w{4})+/;

/** Turns the members of a request into the fields of its form. */
const byName = (values: object): Record<string, string> =>
  Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (name === 'kind' ? [] : [[`#${name}`, String(value)]])),
  );

async function readSlip({ page }: StaffMember, agentId: string, pattern: RegExp): Promise<string> {
  return pattern.exec(
    await page.locator('.ant-modal .slips li', { hasText: `用户名 ${agentId}` }).innerText(),
  )![0];
}

/** The carrier sends a call that the cable cannot deliver to the gateway, which also tries the DR site. */
async function enterCommonTrunkFields(user: StaffMember): Promise<void> {
  for (const section of ['主叫号码策略', '号码变换', '更多设置'])
    await user.page.locator('.ant-collapse-header', { hasText: section }).click();
  await user.choose('灾备切换方式', '运营商溢出');
  await user.fill({ 本地手机号段: IMS.localMobilePrefixes.join(' ') });
}

export const steps: Steps = {
  'sets up the first server': async (hospital, t) => {
    const { serviceAddress, timeServer } = ANSWERS;
    const wizard = await openWizard(hospital, t, hospital.getMachine('a'), '新建站点');
    for (const page of [
      { serviceAddress, timeServer, phoneNetworks: '10.77.0.0/24' },
      { mainNumber: MAIN_NUMBER, emergencyNumber: EMERGENCY_NUMBER, trunkHost: LINE_CARRIER },
      { name: hospital.operator.name, password: PASSWORD, passwordAgain: PASSWORD },
    ]) {
      await wizard.fill(byName(page));
      await wizard.click('下一步');
    }
    await enterKeys(wizard);
    await wizard.click('下一步');
    await wizard.click('安装');
    // The call through the carrier fails, because only the panel can set up its cable.
    await untilInstalled(wizard, '跳过并继续');
    assert.is(await wizard.page.locator('.ant-steps-item-error').count(), 1);
    await wizard.click('跳过并继续');
    await passCeremonyRecord(wizard);
    for (const id of ['joinKey', 'recoveryCode', 'founders'] as const)
      hospital.notes[id] = await wizard.page.locator(`section#${id} code`).first().innerText();
    await finishWizard(wizard);
  },

  'enrols the IT person and the duty manager': async ({ operator, manager, notes }) => {
    await operator.open('overview');
    await manager.page.goto(PANEL);
    await manager.click('我有初始管理员代码');
    await manager.fill({
      初始管理员代码: notes.founders,
      用户名: manager.name,
      姓名: '陈洁',
      密码: PASSWORD,
    });
    await manager.click('创建账号');
    await manager.enterCode();
    await manager.see('接听第一位患者之前');
  },

  'adds the second server': async (hospital, t) => {
    await hospital.operator.open('nodes');
    await hospital.operator.click('生成加入令牌');
    await hospital.operator.fill(byName(PARTNER));
    const wizard = await applyToJoin(hospital, t, hospital.getMachine('b'));
    await admit(hospital);
    await finishWizard(wizard);
  },

  'adds the DR node': async (hospital, t) => {
    await hospital.operator.open('nodes');
    await hospital.operator.click('生成加入令牌');
    await hospital.operator.choose('主机用途', '灾备节点');
    await hospital.operator.fill(byName(DR_NODE));
    const wizard = await applyToJoin(hospital, t, hospital.getMachine('d'));
    await admit(hospital);
    await untilInstalled(wizard, '生成密钥');
    await enterKeys(wizard);
    await wizard.click('生成密钥');
    await passCeremonyRecord(wizard);
    await finishWizard(wizard);
  },

  "enters the IMS account on the carrier's cable": async ({ operator }) => {
    const { user, domain, login, password } = IMS;
    await operator.open('trunks');
    await operator.page.getByRole('button', { name: '编辑 main' }).click();
    await operator.choose('#kind', '账号注册');
    await operator.fill(byName({ user, domain, login, password }));
    await operator.field('运营商专线').check();
    await operator.fill({ '#line_port': LAB_LINE.port, 本端专线地址: LAB_LINE.address });
    await enterCommonTrunkFields(operator);
    await operator.choose('转接呼叫的主叫号码', 'Diversion');
    await operator.choose('号码格式', '国内格式');
    await operator.field('外地手机加 0').check();
    await operator.click('保存');
    await closeLineTest(operator);
    await operator.see('持有地址');
  },

  'adds the E1 gateway as its backup': async ({ operator, manager }) => {
    await operator.open('trunks');
    await operator.click('新增中继');
    await operator.page.getByText('E1 网关', { exact: true }).click();
    await operator.fill(byName({ host: CARRIER_ADDRESS, callerId: IMS.callerId }));
    await enterCommonTrunkFields(operator);
    await operator.choose('#backupFor', 'main');
    await operator.saveWithApproval('/trunks', manager.approve);
    await closeLineTest(operator);
    await operator.see(`${CARRIER_ADDRESS}:5060`);
  },

  'enters the duty mobile': async ({ operator }) => {
    await operator.open('trunks');
    await operator.click('网络与策略');
    await operator.fill({ 外部急救号码: `+86${DUTY_MOBILE}` });
    await operator.choose('所用中继（按顺序）', 'main');
    await operator.submit();
    await operator.open('trunks');
    await operator.click('网络与策略');
    assert.match(await operator.field('外部急救号码').inputValue(), DUTY_MOBILE);
  },

  'imports the phones': async ({ operator, phones }) => {
    await operator.open('phones');
    await importSheet(operator, '导入', PHONES);
    for (const [extension = ''] of PHONES.slice(1)) await phones.addPhone(extension);
  },

  'imports 30 agents': async ({ operator, notes }) => {
    await operator.open('people');
    await importSheet(operator, '导入坐席', AGENTS);
    notes.enrolmentCode = await readSlip(operator, DAY_AGENT.id, SLIP_CODE);
    for (const { id } of [DAY_AGENT, NIGHT_AGENT])
      notes.pins.set(id, await readSlip(operator, id, /(?<=签入密码\s)\d+/));
  },

  'confirms them, and one activates the account': async ({ manager, agent, notes }) => {
    await manager.open('people');
    await manager.see('有 30 名坐席等待您确认');
    await manager.click('批量确认');
    await manager.click('生成确认条');
    const code = await readSlip(manager, DAY_AGENT.id, SLIP_CODE);
    await agent.activate(notes.enrolmentCode);
    await agent.click('输入确认码');
    await agent.fill({ 确认码: code });
    await agent.submit('确认');
    await agent.page.getByText('您可以接听来电').waitFor({ state: 'detached' });
  },

  'connects the HIS': async ({ operator, manager, interfaces }) => {
    await operator.open('interfaces');
    await connectHis(operator, interfaces, manager.approve);
    await seeHisFeatures(operator);
  },

  'gives the clinics to the reception': async ({ manager }) => {
    await manager.open('departments/his/clinics');
    await manager.choose('负责全部门诊科室的科室', '总机');
    await manager.click('保存');
    await manager.see('已保存，立即生效');
  },

  'connects the SMS provider': async ({ operator, manager, cloudUrl }) => {
    await operator.open('sms');
    await connectSms(operator, cloudUrl, manager.approve);
  },

  'sets the backup target': async ({ suite, site, operator, manager }) => {
    const server = await SeaweedFs.open(suite);
    await server.createLockedBucket('backups');
    const endpoint = site.publish(suite, Number(new URL(server.endpoint).port));
    await operator.open('backups');
    await operator.click('设置备份目标');
    await operator.page.getByLabel('S3（对象锁定）').check();
    await operator.fill(byName({ endpoint, bucket: 'backups', ...S3_KEYS }));
    await operator.saveWithApproval('/backup-target', manager.approve);
  },

  'saves the recovery kit': async ({ getMachine }, t) => {
    const terminal = new MachineConsole(t, getMachine('a'));
    await terminal.logIn();
    await terminal.choose('Key vault');
    await terminal.choose('Save the recovery kit');
    await terminal.answer(/Insert a USB stick/);
    for (const prompt of [/Enter the passphrase/, /Repeat the passphrase/])
      await terminal.answer(prompt, 'a passphrase for the kit');
    await terminal.read(/Saved as /);
  },
};
