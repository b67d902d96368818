/** Tests the pages in a browser against an in-memory panel, with site snapshots supplied by each test. */
import { sumCounts } from '#appliance/business/telephony/queue-metrics/model/queue-metrics.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { EXAMPLE_DIRECTORY, exampleAlarms, exampleSeats } from '#test/support/browser/example-snapshot.js';
import { findClipped } from '#test/support/browser/find-clipped.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { CONTRACT } from '#test/support/panel/contract.js';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** Viewport sizes: a laptop used as a wall board, a full HD screen and a 4K screen. */
// The smallest is last, because the page is then redrawn at that size for the next case.
const SCREENS = [
  [3840, 2160],
  [1920, 1080],
  [1280, 720],
] as const;
/** The interval at which the page renews its session. It also spans several of the page's shorter polling intervals. */
const MINUTE_MS = 60_000;

/** Delays responses for `path` until the returned function is called. */
async function holdBack({ page }: PagesBrowser, path: string): Promise<() => void> {
  let release = (): void => undefined;
  const isFree = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(`**${path}`, async (route) => {
    await isFree;
    await route.fallback();
  });
  return release;
}

/** Reports these numbers of calls for the first half hours of the day, from the next load of the page. */
async function offerCalls({ page }: PagesBrowser, ...counts: readonly number[]): Promise<void> {
  const intervals = counts.map((offered) => ({ ...sumCounts([]), offered }));
  const fromWallMs = Date.parse('2026-01-03T00:00:00+08:00');
  const json = { fromWallMs, asOfWallMs: fromWallMs, departments: [], agents: [], intervals };
  await page.route('**/api/queue-metrics/today*', (route) => route.fulfill({ json }));
}

/**
 * Restarts the page on a clock that the test can move. A running page would keep its real timers, and would hold back live
 * updates until the new `performance.now()` has caught up with the old one.
 */
async function installClock({ page }: PagesBrowser): Promise<void> {
  await page.clock.install();
  await page.reload();
}

spec('wall board', { deadlineMs: 60_000 }, (it, before) => {
  let pages: PagesBrowser;

  before(async (t) => {
    pages = await PagesBrowser.open({ roles: ['wallBoard'] });
    t.defer(() => pages.close());
  });

  it('fits on every screen size regardless of the number of alarms', async () => {
    await pages.goTo('wall');
    await pages.page.locator('.wall .chart').waitFor();
    const wrong: unknown[] = [];
    for (const language of ['zh', 'en']) {
      await pages.setLanguage(language);
      for (const count of [0, 2, 6]) {
        const alarms = exampleAlarms(count, Date.now() - DAY_MS);
        await pages.show({ alarms: alarms.map((one) => ({ ...one, code: 'emergencyUnstaffed' })) });
        await pages.page
          .locator('.wall-alarm')
          .nth(Math.min(count, 3) - 1)
          .or(pages.page.locator('.site-light-good'))
          .waitFor();
        for (const [width, height] of SCREENS)
          for (const cut of await findClipped(pages.page, width, height))
            wrong.push({ language, count, width, cut });
      }
    }
    assert.equal(wrong, []);
    await pages.page.getByText('3 more alarms').waitFor();
    assert.equal(pages.errors, []);
  });

  it('shows which node serves it without covering other content', async () => {
    await pages.page.setViewportSize({ width: 1280, height: 720 });
    await pages.show({ node: 'b' });
    const strip = await pages.page.locator('.wall .strip').boundingBox();
    const time = await pages.page.locator('.wall-time').boundingBox();
    assert.ok(
      strip !== null && time !== null && strip.x + strip.width <= time.x,
      JSON.stringify([strip, time]),
    );
    assert.equal(await findClipped(pages.page, 1280, 720), []);
  });

  it('has no chart while only one half hour has had calls', async () => {
    await offerCalls(pages, 0, 7, 0);
    await pages.page.reload();
    await pages.show({});
    await pages.page.getByText('Today’s trend appears').waitFor();
    assert.is(await pages.page.locator('.chart canvas').count(), 0);
  });

  it("draws its chart at the screen's resolution", async (t) => {
    await offerCalls(pages, 7, 0, 3);
    await pages.page.reload();
    await pages.show({});
    // Drawing a 4K page without a GPU would slow down the later tests.
    t.defer(() => pages.page.setViewportSize({ width: 1280, height: 720 }));
    await pages.page.setViewportSize({ width: 3840, height: 2160 });
    const canvas = pages.page.locator('.chart canvas');
    await waitFor('one canvas pixel maps to one screen pixel', async () => {
      const drawn = await canvas.getAttribute('width');
      const box = await canvas.boundingBox();
      return Math.abs(Number(drawn) - (box?.width ?? 0)) < 5 || notYet([drawn, box?.width]);
    });
  });

  it('shows the site as one lamp, also for an alarm that only a newer release knows', async () => {
    const [alarm] = exampleAlarms(1, Date.now());
    await pages.show({ alarms: [{ ...alarm!, code: 'meteorite' }] });
    await pages.page.locator('.site-lamp', { hasText: 'Critical alarms: 1' }).waitFor();
    assert.not.match(await pages.page.locator('.wall').innerText(), /meteorite|10\.77/);
  });

  it('reloads automatically after a rendering error', async () => {
    const { page } = pages;
    await installClock(pages);
    await page.locator('.wall-stage').waitFor();
    await pages.show({ queues: null as never });
    await page.locator('.ant-alert-error').waitFor();
    await page.clock.fastForward(MINUTE_MS);
    await page.locator('.wall-stage').waitFor();
    assert.is(await page.locator('.ant-alert-error').count(), 0);
  });
});

spec('desktop pages', { deadlineMs: 60_000 }, (it, before) => {
  let pages: PagesBrowser;

  before(async (t) => {
    pages = await PagesBrowser.open({
      roles: ['agent', 'dutyManager', 'operations'],
      zone: 'America/New_York',
    });
    pages.panel.answers.set('directory', {
      ...EXAMPLE_DIRECTORY,
      agents: EXAMPLE_DIRECTORY.agents.map((one) =>
        one.id === '1001' ? { ...one, account: 'someone-0' } : one,
      ),
    });
    await pages.panel.live.refreshDirectory();
    t.defer(() => pages.close());
  });

  it('keep the wall board visible when the chart fails to load, and load the chart on retry', async () => {
    const { page } = pages;
    await offerCalls(pages, ...Array<number>(32).fill(3));
    await page.route('**/today-chart-*.js', (route) => route.abort());
    // The page would reload by itself once its node passes a health check.
    await page.route('**/healthz', (route) => route.abort());
    await pages.goTo('wall');
    await page.getByText('趋势图', { exact: false }).waitFor();
    await page.locator('.queue').first().waitFor();
    assert.ok(await page.getByRole('alert').getByText('趋势图').isVisible());
    await page.unroute('**/today-chart-*.js');
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: /重\s*试/ }).click()]);
    await pages.show({});
    await page.locator('.chart canvas').waitFor();
    await page.unroute('**/healthz');
  });

  it("show times with their date, in the hospital's time zone", async (t) => {
    const { page } = pages;
    const test = {
      number: '01065129120',
      trunkId: 'main',
      outcome: null,
      status: null,
      returnedMs: null,
      atWallMs: Date.UTC(2026, 0, 2, 20),
      failuresInARow: 0,
      isOverdue: false,
    };
    await pages.goTo('trunks', { tests: [test] });
    await page.getByText('2026-01-03 04:00:00').waitFor();
    // At this size the board is not scaled, so the pointer's position needs no correction.
    await page.setViewportSize({ width: 1600, height: 900 });
    t.defer(() => page.setViewportSize({ width: 1280, height: 720 }));
    await pages.goTo('wall');
    const chart = page.locator('.chart');
    await chart.locator('canvas').waitFor();
    await waitFor("the chart tooltip shows the hour in the hospital's time zone", async () => {
      await chart.hover();
      const tooltip = await chart.innerText();
      // The pointer is in the middle of the hospital's day.
      return /^1[12]:[03]0/.test(tooltip) || notYet(tooltip);
    });
  });

  it('set the tab title and mark it while an emergency call is waiting', async () => {
    const isNamed = (wanted: string): Promise<unknown> =>
      waitFor(`the tab title is "${wanted}"`, async () => {
        const title = await pages.page.title();
        return title === wanted || notYet(title);
      });
    await pages.goTo('supervisor');
    await isNamed('监控台 · Wardline');
    await pages.show({ emergencies: { waiting: 1, talking: 0, oldestWallMs: Date.now() } });
    await isNamed('● 监控台 · Wardline');
  });

  it('offer to take responsibility for an emergency whose callback failed, and hide the symptom field', async () => {
    const { page } = pages;
    const sinceWallMs = Date.now() - MINUTE_MS;
    const call = {
      callId: 'k-1',
      node: 'a',
      state: 'callback',
      direction: 'inbound',
      dialled: '',
      departmentId: 'emergency',
      priority: 0,
      openedWallMs: sinceWallMs,
      waitingSinceWallMs: null,
      other: null,
      position: null,
      ringingSeatIds: [],
      isMoved: false,
      callback: 'givenUp' as const,
      caller: { kind: 'trunk' as const, number: '13800138000', trunkId: 'main', seatId: '' },
      emergency: { trigger: 'lost', sinceWallMs, isExternal: false },
    };
    await pages.goTo('supervisor', { calls: [call] });
    await page.getByText('未能回拨，需人工处理').waitFor();
    await page.getByRole('button', { name: '13800138000' }).click();
    await page.getByRole('button', { name: '人工处理' }).waitFor();
    assert.is(await page.getByLabel('主诉').count(), 0);
  });

  it('show the recording state on the seat page, with the button that applies', async () => {
    const seats = exampleSeats({ 8001: '1001' });
    const party = { number: '', trunkId: '', seatId: '' };
    const call = {
      callId: 'c-1',
      node: 'a',
      state: 'talking',
      direction: 'inbound',
      dialled: '01065129000',
      departmentId: 'reception',
      priority: 0,
      openedWallMs: Date.now(),
      waitingSinceWallMs: null,
      position: null,
      ringingSeatIds: [],
      isMoved: false,
      caller: { ...party, kind: 'trunk' as const, number: '13800138000' },
      other: { ...party, kind: 'seat' as const, seatId: 'seat-8001' },
      emergency: null,
    };
    await pages.goTo('seat', { seats, calls: [{ ...call, recording: 'recording' }] });
    await pages.page.getByText('录音中').waitFor();
    await pages.page.getByRole('button', { name: '暂停录音' }).waitFor();
    await pages.show({ seats, calls: [{ ...call, recording: 'paused' }] });
    await pages.page.getByRole('button', { name: '恢复录音' }).waitFor();
    assert.is(await pages.page.getByRole('button', { name: '暂停录音' }).count(), 0);
  });

  it('let an agent log in at a phone where the previous agent is still logged in', async () => {
    await pages.goTo('seat', { seats: exampleSeats({ 8002: '1002' }) });
    await pages.page.getByLabel('分机', { exact: true }).click();
    await pages.page.locator('.ant-select-item-option').nth(2).waitFor();
    const offered = await pages.page.locator('.ant-select-item-option').allInnerTexts();
    assert.is(offered.length, 3);
    assert.match(offered[1] ?? '', /8002.*李娜/);
  });

  it('renew the session only while the agent is logged in at a phone and has the seat page open', async () => {
    const { page } = pages;
    await installClock(pages);
    let renewals = 0;
    page.on('request', (request) => {
      if (request.url().endsWith('/api/session/renew')) renewals += 1;
    });
    await pages.goTo('seat', { seats: exampleSeats({}) });
    await page.getByText('选择分机并签入').waitFor();
    await page.clock.fastForward(MINUTE_MS);
    assert.is(renewals, 0);
    await pages.show({ seats: exampleSeats({ 8001: '1001' }) });
    await page.locator('.my-state').waitFor();
    await page.clock.fastForward(MINUTE_MS);
    await waitFor('the session is renewed', () => renewals === 1 || notYet(renewals));
    await page.evaluate('location.hash = "/nodes"');
    await page.locator('.site-nodes').waitFor();
    await page.clock.fastForward(MINUTE_MS);
    assert.is(renewals, 1);
  });

  it('keep incomplete JSON in the routing editor across a background refresh', async () => {
    const { page, panel } = pages;
    panel.answers.set('routing', { config: exampleRouting, version: 1, refused: null });
    panel.answers.set('routingVersions', []);
    await pages.goTo('routing');
    await page.getByRole('tab', { name: 'JSON' }).click();
    const text = page.getByLabel('路由配置（JSON）');
    await text.fill('{"departments": [');
    const asked = page.waitForResponse('**/api/directory');
    await pages.show({ directoryRevision: 'changed' });
    await asked;
    await page.waitForTimeout(200);
    assert.is(await text.inputValue(), '{"departments": [');
  });

  it('export the calls that match the form, and clear the previous results during a search', async () => {
    const { page, panel } = pages;
    panel.records.push({
      callId: 'c1',
      node: 'a',
      direction: 'inbound',
      caller: '13900000000',
      dialled: '010',
      divertedFrom: null,
      department: 'reception',
      isEmergency: false,
      openedWallMs: Date.now(),
      endedWallMs: null,
      waitedMs: 0,
      talkedMs: null,
      endReason: null,
      mos: null,
      disposition: null,
      agent: null,
    } as never);
    await pages.goTo('contacts');
    await page.getByText('13900000000').waitFor();
    await page.getByLabel('号码').fill('777');
    panel.filters.length = 0;
    await page.getByRole('button', { name: 'CSV' }).click();
    await waitFor(
      'the export is requested with the number from the form',
      () => panel.filters[0]?.number === '777' || notYet(panel.filters),
    );
    const release = await holdBack(pages, '/api/contacts/search');
    await page.getByRole('button', { name: /查\s*询/ }).click();
    await page.getByText('13900000000').waitFor({ state: 'detached' });
    release();
    await page.getByText('13900000000').waitFor();
  });

  it('ignore a second click on an approval decision', async () => {
    const { page, panel } = pages;
    const cookie = await panel.logIn(['operations']);
    await panel.server.inject({
      method: 'POST',
      url: '/api/approvals',
      headers: panel.headers(cookie),
      payload: { kind: 'general', subject: 'x', reason: 'y', hours: 1 },
    });
    let decisions = 0;
    page.on('request', (request) => {
      if (request.url().endsWith('/decision')) decisions += 1;
    });
    await pages.goTo('approvals');
    const release = await holdBack(pages, '/decision');
    const approve = page.getByRole('button', { name: /同\s*意/ });
    await approve.click();
    await approve.click({ force: true });
    assert.ok(await page.getByRole('button', { name: /拒\s*绝/ }).isDisabled());
    release();
    await page.getByText('已同意').waitFor();
    assert.is(decisions, 1);
  });
});

spec('unreachable node', { deadlineMs: 60_000 }, (it) => {
  it('is reported until a retry succeeds', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['securityAdministrator'] });
    t.defer(() => pages.close());
    const { page } = pages;
    let requests = 0;
    page.on('request', (request) => (requests += Number(request.url().endsWith('/api/accounts'))));
    // The page's own retry may come before the click.
    const release = await holdBack(pages, '/api/accounts');
    await page.route('**/api/accounts', (route) => route.abort(), { times: 1 });
    await pages.goTo('people');
    const alert = page.getByRole('alert').filter({ hasText: 'NO_ANSWER' });
    await alert.getByRole('button').click();
    await waitFor('the request is repeated', () => requests > 1);
    assert.ok(await alert.isVisible());
    release();
    await page.getByText('someone-0').waitFor();
    assert.is(await alert.count(), 0);
  });

  it('is asked again without a click, as is an unavailable store', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['securityAdministrator'] });
    t.defer(() => pages.close());
    const { page } = pages;
    const error = { code: 'STORE_UNAVAILABLE', message: '', action: '', retryable: true };
    // The route that was added last answers first.
    const release = await holdBack(pages, '/api/accounts');
    await page.route('**/api/accounts', (route) => route.fulfill({ status: 503, json: { error } }), {
      times: 1,
    });
    await page.route('**/api/accounts', (route) => route.abort(), { times: 1 });
    await pages.goTo('people');
    const alert = page.getByRole('alert').filter({ hasText: error.code });
    await alert.waitFor();
    release();
    await page.getByText('someone-0').waitFor();
    assert.is(await alert.count(), 0);
  });
});

spec('API reference page', { deadlineMs: 180_000 }, (it) => {
  it('is given every route, and shows the fields of one under the content security policy', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['auditor'] });
    t.defer(() => pages.close());
    const { page } = pages;
    // Swagger UI is a 2 MB script, which starts slowly on a busy machine.
    await page.goto('https://panel.example/healthz');
    const { paths, ...rest } = await page.evaluate(async () => {
      const response = await fetch('/api/json');
      return (await response.json()) as { paths: Record<string, object> };
    });
    assert.is(Object.values(paths).flatMap(Object.keys).length, Object.keys(CONTRACT).length);
    // Swagger UI renders only the visible part of a long list, and scrolling through it takes a minute.
    const json = { ...rest, paths: { '/api/seat': paths['/api/seat'] } };
    await page.route('**/api/json', (route) => route.fulfill({ json }));
    await page.goto('https://panel.example/api');
    const seat = page.locator('.opblock-post', { has: page.locator('[data-path="/api/seat"]') });
    await seat.locator('.opblock-summary-control').click();
    await seat.getByText('"outcome"').waitFor();
    await seat.getByRole('tab', { name: 'Schema' }).first().click();
    await seat.getByRole('button', { name: 'Expand all' }).first().click();
    for (const word of ['kind', 'pin', 'reason'])
      await seat.getByText(word, { exact: true }).first().waitFor();
    assert.equal(pages.errors, []);
  });
});
