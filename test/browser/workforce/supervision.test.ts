/**
 * Browser tests of the supervisor console, the wall board and quality reviews, against an in-memory panel with a real
 * rqlited. The user guide's screenshots are left in artefacts/panel-shots.
 */
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { seededRng } from '#cluster/base/rng.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement } from '#cluster/store/store-port.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { ensureDemoAccount } from '#web-admin/auth/demo-accounts.js';
import type { RequestView } from '#web-admin/features/recording/recordings/schemas.js';
import type { SiteSnapshot, SnapshotCall } from '#web-admin/site-state/site-snapshot.js';
import { exampleAlarms, exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { findClipped } from '#test/support/browser/find-clipped.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { WALL_MS } from '#test/support/panel/open-panel.js';
import { addStaff, planCdr, staffDirectory } from '#test/support/panel/supervision-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { createApprover } from '#test/support/vault/test-approver.js';

const HOUR_MS = 3_600_000;
const DEADLINE_MS = 30_000;
const { agents: AGENTS, departments: DEPARTMENTS } = staffDirectory();

/** Plans a day of recorded calls with a morning peak. The panel's clock shows 16:00. */
function planDay(): Statement[] {
  const rng = seededRng('day');
  const callsPerHour = [3, 2, 2, 2, 3, 4, 9, 22, 48, 56, 46, 34, 18, 24, 38, 33];
  return callsPerHour.flatMap((count, hour) =>
    Array.from({ length: count }, (_, at) => {
      const { id, departments } = rng.pick(AGENTS);
      const department = rng.pick(departments);
      const isLate = department !== 'emergency' && rng.fraction() < count / 200;
      const callId = `c-${String(hour)}-${String(at)}`;
      const queuedWallMs = WALL_MS - (16 - hour) * HOUR_MS + rng.integer(0, HOUR_MS - 1);
      const waitMs = isLate ? rng.integer(21_000, 130_000) : rng.integer(2000, 10_000);
      const call = { callId, department, queuedWallMs, waitMs };
      if (isLate && rng.fraction() < 0.3) return planCdr(call);
      const talkedMs = rng.integer(40_000, 300_000);
      const part: Statement = [
        `INSERT INTO recording_parts (part_id, call_id, node, retention_class, started_wall_ms, ended_wall_ms,
          duration_ms, bytes, manifest_sha256) VALUES (?1, ?1, 'a', 'outpatient', ?2, ?2 + ?3, ?3, 1, '')`,
        callId,
        queuedWallMs + waitMs,
        talkedMs,
      ];
      return [...planCdr({ ...call, agent: id, talkedMs }), part];
    }).flat(),
  );
}

function callAt(extension: string, departmentId: string, number: string): SnapshotCall {
  return {
    callId: `live-${extension}`,
    node: 'a',
    state: 'talking',
    direction: 'inbound',
    dialled: '01065129000',
    departmentId,
    priority: 0,
    caller: { kind: 'trunk', number, trunkId: 'main', seatId: '' },
    other: { kind: 'seat', number: '', trunkId: '', seatId: `seat-${extension}` },
    openedWallMs: WALL_MS - 90_000,
    waitingSinceWallMs: null,
    position: null,
    ringingSeatIds: [],
    isMoved: false,
    emergency: null,
  };
}

spec('supervision in a browser', { deadlineMs: 240_000 }, (it, before) => {
  let pages: PagesBrowser;

  function liveState(): Partial<SiteSnapshot> {
    const { live } = pages.panel;
    const states = ['talking', 'ready', 'ready', 'talking', 'notReady', 'wrapUp'];
    const seats = live.siteSnapshot().seats.flatMap((seat, at) => {
      const state = states[at];
      const reason = state === 'notReady' ? '1' : null;
      return state === undefined
        ? []
        : { ...seat, state, reason, stateSinceWallMs: WALL_MS - ((at * 97 + 74) % 300) * 1000 };
    });
    const queues = exampleSnapshot(WALL_MS).queues.map((queue) => {
      const own = seats.filter(({ departmentIds }) => departmentIds.includes(queue.departmentId));
      const count = (wanted: string): number => own.filter(({ state }) => state === wanted).length;
      const waiting =
        queue.departmentId === 'appointments' ? { waiting: 3, oldestWallMs: WALL_MS - 48_000 } : {};
      return {
        ...queue,
        ...waiting,
        seatsIn: own.length,
        seatsReady: count('ready'),
        seatsTalking: count('talking'),
      };
    });
    const keywordAlert = { ruleId: 'emergency', phrase: '胸痛', sinceWallMs: WALL_MS - 8000 };
    const calls = [
      { ...callAt('8001', 'reception', '139****0214'), keywordAlert },
      callAt('8004', 'appointments', '138****7731'),
    ];
    return { atWallMs: WALL_MS, seats, queues, calls, helpRequests: live.helpRequests.visible };
  }

  const button = (name: string): Locator => pages.page.getByRole('button', { name });
  const tab = (at: number): Promise<void> => pages.page.getByRole('tab').nth(at).click();

  /** Checks a view's accessibility and takes its screenshot in both languages, ending in English. */
  async function inspect(name: string, route: string, prepare: () => Promise<unknown>): Promise<void> {
    for (const language of ['zh', 'en']) {
      await pages.goTo(route);
      await pages.setLanguage(language);
      await pages.show(liveState());
      await prepare();
      await pages.page.mouse.move(0, 0);
      const violations = await findViolations(pages.page);
      const file = `${name}${language === 'zh' ? '.zh-CN' : ''}.png`;
      await pages.page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', file) });
      assert.equal(violations, []);
    }
  }

  before(async (t) => {
    const { client: database } = await startRqlited(t);
    await applyMigrations(database, { nowWallMs: WALL_MS, deadlineMs: DEADLINE_MS });
    await database.execute(planDay(), DEADLINE_MS);
    pages = await PagesBrowser.open({
      roles: ['supervisor'],
      departments: DEPARTMENTS.map(({ id }) => id),
      displayName: '周敏',
      hasDemoLogin: true,
      database,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    await ensureDemoAccount(pages.panel.identity, 'supervisor');
    await addStaff(pages.panel, '1007');
    await seedPanel(pages.panel, 'reviews');
    await pages.page.clock.setSystemTime(WALL_MS);
  });

  it('acknowledges a request for help and forces a state', async () => {
    const { page, panel } = pages;
    panel.live.helpRequests.open('1004', ['appointments']);
    await inspect('supervisor', 'supervisor', () => page.locator('.chart canvas').waitFor());
    await pages.submit('**/agents/1004/help', () => button('Acknowledge').click());
    panel.answers.set('commandSeat', { outcome: 'readyOk' });
    await button('Set state 陈静').click();
    await page.getByRole('menuitem', { name: 'Ready', exact: true }).click();
    await page.getByText('陈静 has been set to “Ready”').waitFor();
    assert.equal(panel.store.entries.map(({ action, subject }) => `${action} ${subject}`).slice(-2), [
      'helpAcknowledged 1004',
      'agentStateForced 1005',
    ]);
  });

  it("fits today's figures on the wall board, even with ten queues and alarms", async () => {
    await inspect('wall-today', 'wall', () => pages.page.locator('.chart canvas').waitFor());
    const { queues = [] } = liveState();
    await pages.show({ ...liveState(), queues: [...queues, ...queues], alarms: exampleAlarms(6, WALL_MS) });
    await pages.page.locator('.queue').nth(9).waitFor();
    assert.equal(await findClipped(pages.page, 1366, 768), []);
  });

  it('samples calls, requests them in one grant and scores one', async () => {
    const { page, panel } = pages;
    await pages.goTo('quality', liveState());
    await button('Sample at random').click();
    await button('Request access (5)').click();
    await page.getByRole('dialog').getByLabel('Case').fill('QA-2027-03');
    await page.getByRole('dialog').locator('.ant-btn-primary').click();
    await page.getByRole('cell', { name: 'Requester to sign' }).nth(4).waitFor();

    const headers = panel.headers(await panel.logIn(['dutyManager']));
    const url = '/api/recording-requests';
    const [request] = (await panel.server.inject({ url, headers })).json<RequestView[]>();
    const payload = { decision: 'approve', approval: createApprover('manager').sign(request!.grant) };
    // This panel has no vault that could activate the browser's key.
    await page.evaluate(
      async ([path, body]) => {
        await fetch(path, {
          method: 'POST',
          headers: { 'content-type': 'application/json', 'x-wardline': '1' },
          body,
        });
      },
      [`${url}/${request!.requestId}/decision`, JSON.stringify({ ...payload, decision: 'sign' })] as const,
    );
    await panel.server.inject({
      method: 'POST',
      url: `${url}/${request!.requestId}/decision`,
      headers,
      payload,
    });

    const review = page.locator('a.ant-btn-primary').first();
    await inspect('quality-sample', 'quality', () => review.waitFor());
    await inspect('quality-review', 'quality', async () => {
      await review.click();
      for (const [row, rating] of [0, 0, 3, 0, 1, 0, 0].entries())
        await page.getByRole('radiogroup').nth(row).getByRole('radio').nth(rating).check();
    });
    assert.match(await page.locator('output').innerText(), /^85/);
    await button('Submit score').click();
    await page.getByText('Score saved').waitFor();
    await review.waitFor();
    assert.is(await page.locator('a.ant-btn-primary').count(), 4);
  });

  it('shows the trends and edits the form', async () => {
    const { page } = pages;
    await inspect('quality-scores', 'quality', () =>
      tab(1).then(() => page.locator('.chart canvas').waitFor()),
    );
    await inspect('quality-form', 'quality', () =>
      tab(2).then(() => page.locator('.quality-form').waitFor()),
    );
    // A busy browser handles the second click before its timers. That save must still have the new revision.
    await page.evaluate(`{
      const schedule = setTimeout;
      globalThis.setTimeout = (run, delayMs, ...rest) => schedule(run, delayMs === 0 ? 3000 : delayMs, ...rest);
    }`);
    for (const passMark of ['85', '90']) {
      await page.getByLabel('Pass mark').fill(passMark);
      const reloaded = page.waitForResponse(
        (one) => one.url().includes('/forms/') && one.request().method() === 'GET',
      );
      await button('Save').click();
      await page.getByText('Form saved').last().waitFor();
      await page.locator('.ant-btn-loading').waitFor({ state: 'detached' });
      assert.match(await (await reloaded).text(), `"passMark":${passMark}`);
    }
    await page.reload();
  });

  it('lets an agent ask for help with the keyboard', async () => {
    const { page, panel } = pages;
    const { seats } = panel.live.siteSnapshot();
    await pages.goTo('seat', { atWallMs: WALL_MS, seats });
    await button('Ask for help').waitFor();
    await Promise.all([page.waitForResponse('**/help-request'), page.keyboard.press('Alt+S')]);
    await pages.show({ atWallMs: WALL_MS, seats, helpRequests: panel.live.helpRequests.visible });
    await page.getByText('Waiting for a supervisor').waitFor();
    assert.match(await page.locator('.strip-warn').innerText(), 'Help requested: 赵敏');
  });
});
