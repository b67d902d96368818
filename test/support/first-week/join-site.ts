/** Takes a new machine from its console into the site. */
import { ChinesePage } from '../browser/chinese-page.js';
import type { Container } from '../containers/container.js';
import { MachineConsole } from '../containers/machine-console.js';
import { ANSWERS } from '../containers/operator.js';
import { assert, type TestContext } from '../spec.js';
import type { Hospital } from './hospital.js';

/** The wizard waits for every service, and an admission restarts them on every node. */
const INSTALLATION_MS = 600_000;

export async function openWizard(
  { newPage }: Hospital,
  t: TestContext,
  machine: Container,
  choice: string,
): Promise<ChinesePage> {
  const terminal = new MachineConsole(t, machine);
  const { url, code } = await terminal.claim();
  await terminal.choose('Log out');
  const wizard = new ChinesePage(await newPage(`wizard-${machine.name}`));
  await wizard.page.goto(url);
  await wizard.fill({ 安装代码: code });
  await wizard.click('下一步');
  await wizard.page.getByRole('button', { name: choice }).click();
  return wizard;
}

/** Waits for the button that follows the installation. */
export function untilInstalled({ page }: ChinesePage, name: string): Promise<void> {
  return page.getByRole('button', { name }).waitFor({ timeout: INSTALLATION_MS });
}

/** The PIN is stored, because the server room is empty at night. */
export async function enterKeys(wizard: ChinesePage): Promise<void> {
  const { custodians, pin } = ANSWERS.keys;
  await wizard.fill({
    '#custodian1': custodians[0]!,
    '#custodian2': custodians[1]!,
    '#pin': pin,
    '#pinAgain': pin,
  });
  await wizard.page.check('#isPinStored');
}

export async function passCeremonyRecord(wizard: ChinesePage): Promise<void> {
  await wizard.see('密钥已生成');
  await wizard.see(`保管人 ${ANSWERS.keys.custodians[0]!} 签字`);
  await wizard.click('下一步');
  await wizard.page.getByLabel('我已记录').check();
}

export async function finishWizard(wizard: ChinesePage): Promise<void> {
  await untilInstalled(wizard, '完成');
  await wizard.click('完成');
  await wizard.see('安装已完成');
  await wizard.page.close();
}

/** Starts in the operator's dialog for a join token, and ends in the one that admits the machine. */
export async function applyToJoin(
  hospital: Hospital,
  t: TestContext,
  machine: Container,
): Promise<ChinesePage> {
  const { operator, notes } = hospital;
  await operator.submit('生成加入令牌');
  const token = await operator.page.getByText(/^wl1-/).innerText();
  const wizard = await openWizard(hospital, t, machine, '加入站点');
  await wizard.fill({ 加入令牌: token, 加入密钥: notes.joinKey });
  await wizard.click('加入');
  await operator.see(await wizard.page.locator('.setup-words').innerText());
  await operator.click('准入');
  return wizard;
}

export async function admit({ operator }: Hospital): Promise<void> {
  await operator.submit('准入');
  await operator.page
    .getByRole('status')
    .getByText(/执行中|失败/)
    .waitFor();
  assert.is(await operator.readResult('nodes', '[role=status]'), '通过');
}
