/** Browser tests of the task list, on its page and in the workspace. The screenshots are left in artefacts/panel-shots. */
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import type { TaskList } from '#appliance/business/patients/tasks/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { callbackOf, planMessage, planMissedCall, planTicket } from '#test/support/tickets/plan-calls.js';

const DEADLINE_MS = 30_000;
const CALLERS = Array.from({ length: 7 }, (_, at) => ({
  callId: `m${String(at)}`,
  number: `+86139001${String(39_217 + at * 1371)}`,
  wallMs: Date.now() - (at + 1) * 37 * 60_000 - at * 7000,
  department: ['reception', 'appointments', 'pharmacy'][at % 3]!,
  endReason: ['abandoned', 'abandoned', 'maxWait', 'closed'][at % 4]!,
}));
const OLDEST = CALLERS[6]!;

spec('tasks in a browser', { deadlineMs: 240_000 }, (it, before) => {
  let pages: PagesBrowser;
  let store: StorePort;
  let report: Awaited<ReturnType<typeof prepareScreenPop>>['show'];

  const button = (name: string): Locator => pages.page.getByRole('button', { name, exact: true }).last();
  const read = async (sql: string): Promise<unknown[]> =>
    (await store.query([sql], 'weak', DEADLINE_MS)).flatMap((row) => Object.values(row));

  async function show(...reported: Parameters<typeof report>): Promise<void> {
    await report(...reported);
    const { seats, calls } = pages.panel.live.siteSnapshot();
    await pages.show({ seats, calls });
  }

  async function inspect(file: string): Promise<void> {
    await pages.page.mouse.move(0, 0);
    const violations = await findViolations(pages.page);
    await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', `${file}.png`) });
    assert.equal(violations, []);
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
    const rebooking = { ticketId: 'rebook', createdWallMs: Date.now() - 600_000, subject: '停诊改约' };
    await store.execute(
      [
        ...CALLERS.slice(0, 5).map(planMissedCall),
        ...CALLERS.slice(5).flatMap(planMessage),
        planTicket(rebooking),
      ],
      DEADLINE_MS,
    );
    pages = await PagesBrowser.open({
      roles: ['agent'],
      departments: ['reception', 'appointments', 'pharmacy'],
      width: 1366,
      height: 768,
      database: store,
      clock: new FakeClock({ wallMs: Date.now() }),
    });
    t.defer(() => pages.close());
    report = (await prepareScreenPop(pages.panel)).show;
    const agents = EXAMPLE_DIRECTORY.agents.map((one) =>
      one.id === '1001' ? { ...one, account: 'someone-0' } : one,
    );
    const answers = {
      directory: { ...EXAMPLE_DIRECTORY, departments: exampleRouting.departments, agents },
      callLists: {
        lists: [
          { kind: 'callList', id: 'l', name: '明日门诊提醒', due: 23, isQuiet: false },
          { kind: 'followUp', id: 'due', due: 4, isQuiet: false },
        ],
        task: null,
      },
      queue: [callbackOf(OLDEST)],
      holdCallback: { isHeld: true },
      endCallback: { isEnded: true },
      controlPhone: { outcome: 'done' },
    };
    for (const [method, answer] of Object.entries(answers)) pages.panel.answers.set(method, answer);
    await report([]);
  });

  it('shows every kind in one table, with a filter for each', async () => {
    const { page } = pages;
    for (const language of ['zh', 'en']) {
      await pages.goTo('tasks');
      await pages.setLanguage(language);
      await pages.show({});
      await page.locator('.ant-table-row').nth(9).waitFor();
      await inspect(language === 'zh' ? 'tasks.zh-CN' : 'tasks');
    }
    assert.equal(await page.locator('.ant-segmented-item').allInnerTexts(), [
      'All',
      'Call list 23',
      'Follow-up call 4',
      'Ticket 1',
      'Voicemail 2',
      'Missed call 5',
      'Handled',
    ]);
    await page.getByText('Voicemail 2').click();
    await page.locator('.ant-table-row').nth(2).waitFor({ state: 'detached' });
  });

  it('returns a voicemail from the idle workspace with three clicks', async () => {
    const { page, panel } = pages;
    const card = page.getByRole('group', { name: '我已领取' });
    await pages.goTo('seat');
    await page.evaluate("localStorage.setItem('wardline.theme', 'light')");
    await pages.setLanguage('zh');
    await show([]);
    await page.getByRole('link', { name: '35 位待呼叫' }).waitFor();
    await inspect('tasks-idle');

    await button('下一个').click();
    await card.getByText('无权播放，请值班主任或合规专员授权').waitFor();
    await pages.submit('**/call', () => card.getByRole('button', { name: '呼叫' }).click());
    assert.match(
      JSON.stringify(panel.commands.findLast(({ method }) => method === 'controlPhone')),
      `${OLDEST.number}"},"recordAs":"${OLDEST.department}`,
    );
    const talking = (callId: string) => [seatOf('8001', { state: 'talking', callId })];
    await show([callOf('other', talkingAt('8001'))], talking('other'));
    await card.waitFor({ state: 'hidden' });
    const caller = { kind: 'seat', seatId: 'seat-8001' };
    const other = { kind: 'trunk', trunkId: 't', number: OLDEST.number };
    await show(
      [callOf('own', { direction: 'outbound', departmentId: undefined, caller, other })],
      talking('own'),
    );
    await card.waitFor();
    await inspect('tasks-call');

    // The call stays in view on other pages, and the task remembers it.
    await page.getByRole('link', { name: '任务', exact: true }).click();
    await page.getByRole('heading', { name: '任务', level: 1 }).waitFor();
    await page.getByRole('button', { name: '转为急救' }).waitFor();
    assert.ok(await card.getByRole('button', { name: '呼叫' }).isDisabled());
    await inspect('tasks-call-bar');
    await pages.submit('**/api/seat/phone', () => page.getByRole('button', { name: '挂断' }).click());
    assert.match(
      JSON.stringify(panel.commands.findLast(({ method }) => method === 'controlPhone')),
      'hangUp',
    );
    await show([]);
    await page.getByRole('button', { name: '挂断' }).waitFor({ state: 'detached' });
    await page.getByRole('link', { name: '我的坐席' }).click();
    await page.locator('.workspace').waitFor();
    panel.answers.set('queue', []);
    await pages.submit('**/result', () => card.getByRole('button', { name: '已处理' }).click());

    await show([]);
    assert.equal(await read("SELECT call_id FROM call_steps WHERE kind = 'voicemailHandled'"), [
      OLDEST.callId,
    ]);
    assert.equal(await read("SELECT contact_id FROM tickets WHERE status = 'closed'"), [OLDEST.callId]);
    assert.ok(panel.commands.some(({ method }) => method === 'endCallback'));
    await button('下一个').waitFor();
  });

  it('asks before it calls a patient whom it cannot reserve', async () => {
    const { page, panel } = pages;
    await page.route('**/api/tasks/take', async (route) => {
      const { tasks } = await page.evaluate<TaskList>("fetch('/api/tasks').then((answer) => answer.json())");
      await route.fulfill({ json: { task: { ...tasks[0], state: 'unreserved' } } });
    });
    const countCalls = () => panel.commands.filter(({ method }) => method === 'controlPhone').length;
    const calls = countCalls();
    await button('下一个').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('同事可能也会呼叫该患者').waitFor();
    await page.screenshot({
      path: join(projectRoot, 'artefacts/panel-shots/tasks-unreserved.png'),
      animations: 'disabled',
    });
    assert.is(countCalls(), calls);
    await pages.submit('**/call', () => dialog.getByRole('button', { name: /呼\s?叫/ }).click());
    assert.is(countCalls(), calls + 1);
    await page.unroute('**/api/tasks/take');
    await store.execute([['DELETE FROM task_claims']], DEADLINE_MS);
  });

  it('asks before a task is finished without a call', async () => {
    const { page } = pages;
    await pages.goTo('tasks');
    await pages.setLanguage('en');
    await pages.show({});
    await page.getByRole('row', { name: /6072/ }).getByRole('button', { name: 'Take' }).click();
    await button('Handled').click();
    await page.getByText('Finish this task without calling?').waitFor();
    assert.is((await read("SELECT 1 FROM call_steps WHERE kind = 'voicemailHandled'")).length, 1);
    await pages.submit('**/result', () => button('OK').click());
    await page.locator('.ant-segmented').getByText('Handled').click();
    await page.getByRole('row', { name: /6072.*Handled by/ }).waitFor();
  });

  it('finds missed callers by department, and dismisses them together', async () => {
    const { page } = pages;
    await page.locator('.ant-segmented').getByText('All').first().click();
    const chooseDepartment = async (name: string): Promise<void> => {
      await page.getByRole('combobox', { name: 'Department' }).click();
      await pages.submit('**/search', () => page.locator('.ant-select-item').getByText(name).click());
    };
    await chooseDepartment('Appointments');
    await page.locator('.ant-table-row').nth(2).waitFor({ state: 'detached' });
    await page.getByRole('checkbox', { name: 'Select this page' }).check();
    await page.getByRole('group', { name: 'Bulk actions' }).getByRole('button', { name: 'Dismiss' }).click();
    await button('Confirm (2)').click();
    await page.getByText('No patient is waiting for a call.').waitFor();
    await page.getByLabel('Whole phone number').fill('139-0013-9217');
    await page.keyboard.press('Enter');
    await chooseDepartment('All departments');
    await page.getByRole('checkbox', { name: /9217$/ }).waitFor();
    assert.equal(
      await read("SELECT call_id FROM call_steps WHERE kind = 'missedCallDismissed' ORDER BY call_id"),
      ['m1', 'm4'],
    );
  });
});
