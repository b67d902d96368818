/** Departments and holidays in Chinese, on the real configuration of a new site. Screenshots are left in artefacts/panel-shots. */
import type { Dialog } from 'playwright-core';
import { findOpen } from '#appliance/call-control/routing/model/decide-route.js';
import { listDays, weekdayOf } from '#cluster/base/calendar.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { openWizardSite } from '#test/support/fakes/wizard-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const YEAR = String(new Date().getFullYear() + 2);
const CLINICS = ['内科', '外科', '儿科', '妇科', '眼科', '口腔科', '体检中心'];

let pages: PagesBrowser;
let site: Awaited<ReturnType<typeof openWizardSite>>;
/** The version that node B keeps, because it rejects later ones. */
let versionOfB: number | undefined;
const flaws: unknown[] = [];

const routing = () => site.config.routing.status().config;
const dialog = () => pages.page.getByRole('dialog');
const tick = () => pages.page.locator('.anticon-check-circle');
const see = (text: string) => pages.page.getByText(text).first().waitFor();
const click = (name: string) => pages.page.getByRole('button', { name, exact: true }).click();
const edit = (name: string) => pages.page.getByRole('region', { name }).getByRole('button').first().click();

/** Starts without the messages of an earlier step. */
async function open(route: string): Promise<void> {
  await pages.page.goto('about:blank');
  await pages.goTo(route);
}

async function inspect(name: string): Promise<void> {
  await pages.page.screenshot({
    path: `${projectRoot}/artefacts/panel-shots/${name}.png`,
    animations: 'disabled',
  });
  flaws.push(...(await findViolations(pages.page)));
}

async function choose(label: string, option: string): Promise<void> {
  await dialog().getByLabel(label, { exact: true }).click();
  await pages.page.locator('.ant-select-item-option:visible', { hasText: option }).first().click();
  await dialog().locator('.ant-modal-title').click();
}

async function save(): Promise<void> {
  await click('保存并生效');
  await dialog().waitFor({ state: 'detached' });
}

/** Asks the rules by which call control routes calls at this moment. */
function listOpen(date: string): readonly string[] {
  const live = site.node.control.dialPlan.routing;
  return live.departments.flatMap(
    ({ id }) => findOpen(live, id, { date, weekday: weekdayOf(date) + 1, minutes: 600 })?.id ?? [],
  );
}

async function declineToLeave(leave: () => Promise<unknown>): Promise<void> {
  const { page } = pages;
  const url = page.url();
  const answered = page.waitForEvent('dialog').then(async (question: Dialog) => {
    await question.dismiss();
    return question.message();
  });
  await leave();
  assert.match(await answered, '尚未生效');
  await waitFor('the page has stayed', async () => (await page.evaluate('location.href')) === url);
}

spec('departments and the calendar', { deadlineMs: 120_000 }, (it, before) => {
  before(async (t) => {
    const database = await openTestStore(t);
    await resetStore(database);
    site = await openWizardSite(t);
    const departments = [
      ...routing().departments,
      ...CLINICS.map((zh, at) => ({ id: `clinic-${String(at)}`, names: { zh, en: `Clinic ${String(at)}` } })),
    ];
    await site.change('Routing', { departments });
    pages = await PagesBrowser.open({
      roles: ['dutyManager'],
      database,
      width: 1366,
      height: 768,
      peer: async (nodeId) => ({ ...(await pages.panel.live.snapshot()), nodeId }),
    });
    t.defer(() => pages.close());
    const { panel } = pages;
    site.serve(panel);
    for (const node of ['b', 'd'])
      for (const kind of ['routing', 'settings'] as const)
        panel.answers.set(`${node} ${kind}`, {
          get version() {
            return (node === 'b' ? versionOfB : undefined) ?? site.config[kind].status().version;
          },
        });
    panel.answers.set('directory', () => ({
      ...EXAMPLE_DIRECTORY,
      departments: routing().departments.map(({ id, names }) => ({ id, names })),
    }));
    await panel.live.refreshDirectory();
    panel.live.start();
    panel.live.stop();
    await panel.clock.advance(1);
  });

  it('closes 8 departments for an 8-day holiday with one range, live when it says so', async () => {
    const { page } = pages;
    await open('departments');
    await see('体检中心');
    await inspect('departments');
    await page.keyboard.press('Control+k');
    await page.locator('.finder input:focus').fill('节假日');
    await page.locator('.finder-title', { hasText: '节假日日历' }).first().click();
    await click('新增放假或调休');
    await dialog().getByLabel('名称').fill('国庆中秋');
    for (const [label, typed, key, day] of [
      ['开始日期', '/2/12', 'Enter', '02-12'],
      ['结束日期', '年2月15日', 'Tab', '02-15'],
      ['开始日期', '/10/1', undefined, '10-01'],
      ['结束日期', '.10.8', 'Enter', '10-08'],
    ] as const) {
      const input = dialog().getByLabel(label);
      await input.clear();
      await input.pressSequentially(`${YEAR}${typed}`);
      await (key === undefined ? dialog().getByLabel('名称').click() : input.press(key));
      await input.and(page.locator(`[value="${YEAR}-${day}"]`)).waitFor();
    }
    await see('8 个科室休息');
    await inspect('calendar-entry');
    assert.is(await tick().count(), 0);
    await Promise.all([see('已在所有节点生效'), tick().waitFor(), click('保存并生效')]);
    for (const date of listDays([`${YEAR}-10-01`, `${YEAR}-10-08`]))
      assert.equal(listOpen(date), ['emergency']);
    for (const day of ['09-30', '10-09']) assert.is(listOpen(`${YEAR}-${day}`).length, 9);
    assert.is(routing().calendar?.length, 1);
    assert.is(pages.panel.store.entries.at(-1)?.action, 'routingActivated');
  });

  it('adds the national holidays, without a tick while one node lacks them', async () => {
    versionOfB = site.config.routing.status().version;
    await open('calendar');
    await click('添加 2027 年法定节假日');
    await see('2027-02-05 – 2027-02-13');
    await see('没有科室的工作时间会改变');
    await dialog().getByLabel('指定科室').check();
    await see('8 个科室休息');
    await inspect('calendar-national');
    await Promise.all([see('节点 B 尚未确认'), save()]);
    assert.is(await tick().count(), 0);
    versionOfB = undefined;
    assert.equal(listOpen('2027-02-08'), ['emergency']);
    await inspect('calendar');
  });

  it('sets up a department on one page, which says what is missing', async () => {
    const { page, panel } = pages;
    await open('departments');
    await click('新增科室');
    await dialog().getByLabel('中文名称').fill('皮肤科');
    await inspect('department-form');
    await save();
    for (const gap of ['只能经转接到达', '还没有坐席或分机', '只能听到提示音']) await see(gap);
    await inspect('department');
    const { id, recording } = routing().departments.at(-1)!;
    assert.is(recording?.mode, 'always', "as most of the site's departments");
    await edit('号码');
    await dialog().getByLabel('被叫号码').fill('01065129055');
    await save();
    await edit('工作时间与基本信息');
    await choose('非工作时间转至', '总机');
    await dialog().getByLabel('工作时间', { exact: true }).fill('8:00～12:00 下午2:00-5:30');
    const onCall = dialog().getByLabel('值班医生号码');
    await onCall.pressSequentially('010-65129700');
    await onCall.blur();
    await waitFor('the form has the digits', async () => (await onCall.inputValue()) === '01065129700');
    // The site has no trunk yet, so it could not dial this number.
    await onCall.clear();
    await save();
    const { hours } = routing().departments.at(-1)!;
    assert.equal(
      hours?.weekly.map(({ from, to }) => `${from}-${to}`),
      ['08:00-12:00', '14:00-17:30'],
    );
    assert.is(await page.getByText(/只能经转接到达|只能听到提示音/).count(), 0);
    await edit('队列');
    await dialog().getByLabel('振铃超时').fill('25');
    await save();
    await edit('人员');
    await choose('坐席', EXAMPLE_DIRECTORY.agents[0]!.name);
    await save();
    await page.getByRole('region', { name: '门诊与病区' }).getByRole('link').click();
    await page.getByLabel('负责全部门诊科室的科室').fill('皮肤科');
    await page.locator('.ant-select-item-option:visible', { hasText: '皮肤科' }).click();
    await page.getByLabel('负责全部门诊科室的科室').blur();
    await pages.submit('**/api/clinic-map', () => page.getByRole('button', { name: /^保\s?存$/ }).click());
    await open(`departments/${id}`);
    await see('全部门诊和病区');
    assert.is(routing().numbers.find(({ number }) => number === '+861065129055')?.departmentId, id);
    assert.is(routing().departments.at(-1)?.closedTo, 'reception');
    assert.is(site.node.control.acd.state.settings.departments[id]?.ringMs, 25_000);
    const changes = panel.commands.filter(({ method }) => method === 'changeStaff');
    assert.equal(
      changes.map((one) => JSON.stringify(one).includes(id)),
      [true],
    );
  });

  it('warns before leaving a changed form, or a saved version that is not live', async () => {
    const { page } = pages;
    await open('departments');
    await page.getByRole('link', { name: '眼科' }).click();
    await edit('队列');
    await dialog().getByLabel('振铃超时').fill('40');
    await declineToLeave(() => page.evaluate('history.back()'));
    assert.is(await dialog().getByLabel('振铃超时').inputValue(), '40');

    await open('routing');
    await click('编辑 number-861065129000');
    await dialog().getByLabel('优先级').fill('3');
    await click('应用');
    await click('仅保存，先试运行');
    await see('尚未启用');
    assert.is(await tick().count(), 0);
    await inspect('routing-not-live');
    const toSettings = () => page.locator('.page-tabs').getByRole('link', { name: '设置' }).click();
    await declineToLeave(toSettings);
    await click('保存并生效');
    await click('确定');
    await page.locator('.draft-bar').waitFor({ state: 'detached' });
    assert.ok(routing().numbers.some(({ priority }) => priority === 3));
    page.once('dialog', (question) => void question.dismiss());
    await toSettings();
    await page.getByRole('link', { name: /^节假日日历/ }).click();
    await see('国庆中秋');
  });

  it("keeps the input of a department's form after a conflict, and takes in the colleague's change", async () => {
    const { page } = pages;
    versionOfB = undefined;
    await open('departments');
    await page.getByRole('link', { name: '眼科' }).click();
    await edit('工作时间与基本信息');
    await dialog().getByLabel('英文名称').fill('Eyes');
    const departments = routing().departments.map((one) =>
      one.names.zh === '眼科' ? { ...one, closedTo: 'clinic-0' } : one,
    );
    await site.change('Routing', { departments });
    await click('保存并生效');
    await dialog().getByText('您填写的内容已保留').waitFor();
    await save();
    const { names, closedTo } = routing().departments.find((one) => one.names.zh === '眼科')!;
    assert.equal([names.en, closedTo], ['Eyes', 'clinic-0']);
    assert.match(String(pages.errors.pop()), '409');
  });

  it('has no error or accessibility violation in these views', () => {
    assert.equal([flaws, pages.errors], [[], []]);
  });
});
