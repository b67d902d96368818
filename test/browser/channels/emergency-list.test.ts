/** The list of emergencies in a browser, on a real store. The guide's screenshots are left in artefacts/panel-shots. */
import { join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import type { NewEmergency } from '#cluster/schema/emergencies.js';
import { planOpenEmergency } from '#cluster/store/emergency-rows.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';

spec('the list of emergencies in a browser', { deadlineMs: 240_000 }, (it, before) => {
  let pages: PagesBrowser;
  let store: StorePort;
  let count = 0;

  const button = (name: string) => pages.page.getByRole('button', { name, exact: true }).first();
  const see = (text: string) => pages.page.getByText(text).first().waitFor();

  async function add(entries: readonly Partial<NewEmergency>[]): Promise<void> {
    const statements = entries.flatMap((entry) => {
      count += 1;
      const usual = {
        id: `e${String(count)}`,
        channel: 'call',
        reason: 'emergency',
        department: 'emergency',
      } as const;
      return planOpenEmergency(dataKey, { ...usual, wallMs: Date.now() - 400_000 / count, ...entry });
    });
    await store.execute(statements, 30_000);
  }

  async function inspect(name: string): Promise<void> {
    await pages.page.mouse.move(0, 0);
    const violations = await findViolations(pages.page);
    await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', `${name}.png`) });
    assert.equal(violations, []);
  }

  /** Sends the page what the panel derives from the list. */
  async function showDerived(): Promise<void> {
    const { tasks, live, clock } = pages.panel;
    await tasks.find(({ name }) => name === 'open-emergencies')!.run();
    await clock.advance(1000);
    const alarms = (await live.snapshot()).alarms.filter(({ code }) => code === 'emergencyOpen');
    await pages.show({
      emergencies: live.siteSnapshot().emergencies,
      alarms: alarms.map((alarm) => ({ params: {}, ...alarm, alarmId: alarm.code })),
    });
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    store = (await startRqlited(t)).client;
    await resetStore(store);
    pages = await PagesBrowser.open({
      roles: ['supervisor'],
      departments: ['emergency'],
      displayName: '孙静',
      database: store,
      clock: new FakeClock({ wallMs: Date.now() }),
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
  });

  it('leads from the banner to an entry, which is taken and closed with an outcome', async () => {
    await add([
      { phone: '+8613800138000' },
      { phone: '+8613900139217', reason: 'rejected' },
      { channel: 'chat', reason: 'unopened', text: '我父亲突然胸口很痛，喘不上气，我们在门诊楼三层。' },
      { channel: 'sms', phone: '+8613700137555', text: '孩子抽搐了' },
      { department: 'pharmacy' },
    ]);
    await pages.goTo('overview');
    await pages.setLanguage('zh');
    await showDerived();
    await see('4 个急救事件尚未处理完毕');
    await inspect('emergencies-banner.zh-CN');
    await pages.page.getByRole('link', { name: '查看急救事件' }).click();
    await button('认领').click();
    await pages.page.getByRole('cell', { name: '孙静' }).waitFor();
    await button('登记结果').click();
    await button('保存').click();
    await see('请选择处理结果。');
    await pages.page.getByLabel('已转交医生或急救中心').check();
    await pages.page.getByLabel('备注（选填）').fill('已通知急诊科王医生');
    await pages.page.getByText('请选择处理结果。').waitFor({ state: 'detached' });
    await inspect('emergencies-outcome.zh-CN');
    await button('保存').click();
    await see('最近关闭');
    await inspect('emergencies.zh-CN');
    await pages.setLanguage('en');
    await showDerived();
    await see('Passed to a doctor');
    await inspect('emergencies');
  });

  it('tells staff to get a waiting caller answered, and keeps the hang-up behind a question', async () => {
    const { page } = pages;
    const entry = { id: 'w', contactId: 'w', channel: 'call', reason: 'emergency', department: 'emergency' };
    const rest = { state: 'waiting', phone: '', text: '', count: 1, ownerName: null, mayEndCall: true };
    const open = [{ ...entry, ...rest, createdWallMs: Date.now() }];
    await page.route('**/api/emergencies?*', (route) =>
      route.fulfill({ json: { open, groups: [], closed: [] } }),
    );
    await see('Have it answered now');
    await inspect('emergencies-waiting');
    assert.is(await button('End nuisance call').count(), 0);
    await button('Not a patient?').click();
    await see('Nobody is talking to this caller');
    await button('Cancel').click();
    await page.unroute('**/api/emergencies?*');
  });

  it('pages through a flood, and closes its group and a selection', async () => {
    const closeAsNuisance = async (name: string): Promise<void> => {
      await button(name).click();
      await pages.page.getByLabel('Nuisance').check();
      await button('Save').click();
      await button(name).waitFor({ state: 'detached' });
    };
    await add(Array.from({ length: 60 }, () => ({})));
    await see('10 more are open');
    await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/emergencies-flood.png') });
    await button('Show the next ones').click();
    await pages.page.getByText('Back to the oldest').click();
    await closeAsNuisance('Close the group');
    await pages.page.getByRole('checkbox').first().check();
    await closeAsNuisance('Record one outcome for all (50)');
    assert.equal(
      await store.query(
        ["SELECT COUNT(*) AS count FROM emergencies WHERE outcome = 'nuisance'"],
        'weak',
        30_000,
      ),
      [{ count: 60 }],
    );
    assert.equal(pages.errors, []);
  });
});
