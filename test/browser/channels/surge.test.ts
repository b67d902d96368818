/** The surge plan's page and its banner on the wall board, in a browser against an in-memory panel. */
import type { Surge, SurgeStatus } from '#cluster/contracts/surge.js';
import type { SurgePlan } from '#cluster/schema/surge.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findClipped } from '#test/support/browser/find-clipped.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { assert, spec } from '#test/support/spec.js';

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

function surgeOf(hoursAgo: number, more: Partial<Surge>): Surge {
  const startedWallMs = Date.now() - hoursAgo * HOUR_MS;
  return {
    id: String(hoursAgo),
    cause: 'wait',
    waitSeconds: 245,
    trunkPercent: 91,
    startedWallMs,
    untilWallMs: startedWallMs,
    endedWallMs: startedWallMs + 1.4 * HOUR_MS,
    startedBy: null,
    endedBy: null,
    ...more,
  };
}

const STATUS: SurgeStatus = {
  load: { waitSeconds: 204, trunkPercent: 72 },
  surges: [
    surgeOf(0.3, { endedWallMs: null }),
    surgeOf(25.1, { cause: 'trunks' }),
    surgeOf(70.7, { cause: 'manual', startedBy: '李娜', endedBy: '李娜' }),
  ],
  agents: [
    { name: '周敏', sms: 'delivered', call: 'answered', isComing: true },
    { name: '吴强', sms: null, call: 'noAnswer', isComing: null },
  ],
};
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
    pages = await PagesBrowser.open({ roles: ['dutyManager'], width: 1366, height: 768 });
    t.defer(() => pages.close());
    pages.page.setDefaultTimeout(30_000);
    const { answers, live } = pages.panel;
    answers.set('surgePlan', { version: 3, plan: PLAN });
    answers.set('surgeStatus', STATUS);
    answers.set('directory', { ...EXAMPLE_DIRECTORY, trunks: [BACKUP] });
    await live.refreshDirectory();
    await pages.goTo('surge');
    await pages.setLanguage('en');
    await pages.show({});
  });

  it("shows the reserve agents' answers, and extends and ends the plan", async () => {
    const { page } = pages;
    await page.getByRole('row', { name: /周敏.*Delivered.*Coming/ }).waitFor();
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
    const [saved] = sent('putSurgePlan');
    assert.is(saved?.['version'], 3);
    assert.equal(saved?.['plan'], JSON.parse(JSON.stringify({ ...PLAN, callbackAfterSeconds: undefined })));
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
