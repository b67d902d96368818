/** The surge plan's page and its banner on the wall board, in a browser against an in-memory panel. */
import type { Route } from 'playwright-core';
import { outboundIdOf } from '#appliance/business/channels/dialer/outbound-calls.js';
import { smsIdOf } from '#appliance/business/channels/sms/sms-rows.js';
import { readSurgePlan } from '#appliance/business/channels/surge/index.js';
import { keyOf } from '#appliance/business/channels/surge/model/notices.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { SurgePlan } from '#cluster/schema/surge.js';
import { serviceContextOf } from '#web-admin/http/service-context.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findClipped } from '#test/support/browser/find-clipped.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { storeSettings } from '#test/support/panel/store-settings.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const HOUR_MS = 3_600_000;
const PLAN: SurgePlan = {
  isAutomatic: true,
  waitSeconds: 180,
  waitingMin: 5,
  trunkPercent: 85,
  startAfterSeconds: 60,
  endAfterSeconds: 600,
  agents: [
    { name: '周敏', number: '13700000001', way: 'both' },
    { name: '吴强', number: '13700000002', way: 'call' },
  ],
  message: '医院服务中心来电激增，请尽快到岗签入，支援接听。',
  trunkIds: ['backup'],
  callbackAfterSeconds: 15,
  announcement: 'surge',
};

function planSurge(hoursAgo: number, cause: string, by: string | null, isRunning = false): Statement {
  const startedWallMs = Math.floor(Date.now() - hoursAgo * HOUR_MS);
  const endedWallMs = isRunning ? null : startedWallMs + HOUR_MS;
  const sql = `INSERT INTO surges (id, cause, wait_seconds, trunk_percent, started_wall_ms, until_wall_ms, ended_wall_ms,
    started_by, ended_by) VALUES (?1, ?2, 245, 91, ?3, ?3, ?4, ?5, ?5)`;
  return [sql, String(hoursAgo), cause, startedWallMs, endedWallMs, by];
}

const NOTICE = keyOf('0.3', PLAN.agents[0]!);
const ROWS: readonly Statement[] = [
  planSurge(70.7, 'manual', '李娜'),
  planSurge(25.1, 'trunks', null),
  planSurge(0.3, 'wait', null, true),
  [
    "INSERT INTO sms_messages (id, number_hash, state, created_wall_ms, sealed) VALUES (?, '', 'delivered', 0, '')",
    smsIdOf(NOTICE),
  ],
  [
    `INSERT INTO outbound_calls (id, purpose, priority, state, pressed_key, created_wall_ms, expires_wall_ms, sealed)
      VALUES (?, 'surge', 0, 'answered', '1', 0, 0, '')`,
    outboundIdOf(NOTICE),
  ],
];
const BACKUP = {
  id: 'backup',
  kind: 'static',
  host: '10.77.0.20',
  port: 5070,
  transport: 'udp',
  callsMax: 30,
  callerId: '+861065129000',
  drWay: 'overflow',
  isEmergencyTrunk: true,
  backupFor: 'main',
};

spec('the surge plan in the panel', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  const sent = (name: string) =>
    pages.panel.commands.filter(({ method }) => method === name).map(({ params }) => params);

  before({ deadlineMs: 120_000 }, async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    await database.execute(ROWS, 10_000);
    pages = await PagesBrowser.open({ roles: ['dutyManager'], width: 1366, height: 768, database });
    t.defer(() => pages.close());
    const { answers, live } = pages.panel;
    await storeSettings(pages.panel, 'surge', PLAN);
    answers.set('surgeLoad', { load: { waitSeconds: 204, trunkPercent: 72 } });
    answers.set('directory', { ...EXAMPLE_DIRECTORY, trunks: [BACKUP] });
    await live.refreshDirectory();
    await pages.goTo('surge');
    await pages.setLanguage('en');
    await pages.show({});
  });

  it("shows the reserve agents' answers, and extends and ends the plan", async () => {
    const { page } = pages;
    for (const [language, name, file] of [
      ['zh', /周敏.*已送达/, 'surge.zh-CN.png'],
      ['en', /周敏.*Delivered.*Coming/, 'surge.png'],
    ] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByRole('row', { name }).waitFor();
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/${file}` });
    }
    assert.equal(await findViolations(page), []);
    for (const name of ['Extend', 'End now']) {
      await page.getByRole('button', { name }).click();
      await page.getByRole('dialog').getByRole('button', { name }).click();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    }
    assert.equal([sent('startSurge')[0]?.['minutes'], sent('endSurge').length], [120, 1]);
  });

  it('shows a wrong number at its field, and saves the corrected plan', async () => {
    const { page } = pages;
    await page.getByRole('tab', { name: 'Plan' }).click();
    await page.getByLabel('Offer a callback after').clear();
    assert.equal(await findViolations(page), []);
    const number = page.getByLabel('Phone number').last();
    await number.fill('137');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.locator('.ant-form-item-explain-error', { hasText: 'whole telephone number' }).waitFor();
    await number.fill('13700000002');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('The surge plan is saved.').waitFor();
    const { callbackAfterSeconds, ...plan } = PLAN;
    assert.equal(await readSurgePlan(serviceContextOf(pages.panel.parts, 'UTC')), {
      version: 2,
      settings: plan,
    });
  });

  it("keeps the input and says what to do after another user's save, although it has reloaded the plan", async () => {
    const { page, panel } = pages;
    const readPlan = async () => (await readSurgePlan(serviceContextOf(panel.parts, 'UTC'))).settings;
    const others = { ...PLAN, waitSeconds: 240 };
    const size = page.viewportSize()!;
    for (const [language, tab, message] of [
      ['zh', '预案', /您的修改未保存.*刷新页面/],
      ['en', 'Plan', /your change was not saved.*reload the page/],
    ] as const) {
      await storeSettings(panel, 'surge', PLAN);
      await pages.setLanguage(language);
      await page.getByRole('tab', { name: tab }).click();
      const waiting = page.locator('#surge_waitingMin');
      const save = async (text: string): Promise<void> => {
        await waiting.fill(text);
        await pages.submit('**/api/surge/plan', () => page.locator('form#surge [type=submit]').click());
      };
      await save('6');
      // The other user saves between this form's second save and the reload that follows it.
      let requests = 0;
      const intervene = async (route: Route): Promise<void> => {
        requests += 1;
        if (requests === 2) {
          assert.is((await readPlan()).waitingMin, 7);
          await storeSettings(panel, 'surge', others);
        }
        await route.fallback();
      };
      await page.route('**/api/surge/plan', intervene, { times: 2 });
      await save('7');
      await page.setViewportSize({ ...size, height: 300 });
      await waiting.fill('8');
      // The end of the form, where the message appears, is below the window.
      await pages.submit('**/api/surge/plan', () => waiting.press('Enter'));
      const box = await page.getByText(message).boundingBox();
      assert.ok(box !== null && box.y + box.height <= 300, JSON.stringify(box));
      await page.setViewportSize(size);
      assert.equal([await waiting.inputValue(), await readPlan()], ['8', others]);
    }
    // Otherwise the page would ask before the next test leaves it.
    await page.reload();
    await page.getByRole('tab', { name: 'Plan' }).waitFor();
  });

  it('shows a banner on the wall board', async () => {
    const alarm = {
      alarmId: 'surge',
      code: 'business.surgeRunning',
      severity: 'warning',
      params: {},
    } as const;
    await pages.goTo('wall', { alarms: [alarm] });
    await pages.page.getByText('Surge plan running').waitFor();
    assert.equal(await findClipped(pages.page, 1280, 720), []);
    await pages.show({});
    await pages.page.getByText('Surge plan running').waitFor({ state: 'detached' });
  });
});
