/** The pages in a browser, with whatever news of the site a test wants them to have. */
import { exampleRouting } from '../../firmware-config/defaults/example-routing.js';
import { EXAMPLE_DIRECTORY, exampleAlarms, exampleSeats } from '../support/browser/example-picture.js';
import { findCut } from '../support/browser/find-cut.js';
import { PagesBrowser } from '../support/browser/pages-browser.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** A laptop that stands in for a screen, and two screens. */
const SCREENS = [
  [1280, 720],
  [1920, 1080],
  [3840, 2160],
] as const;
/** What the panel says of the site every ten seconds, the session every minute. */
const MINUTE_MS = 60_000;

/** The next answer waits until somebody lets it go. */
async function holdBack({ page }: PagesBrowser, path: string): Promise<() => void> {
  let letGo = (): void => undefined;
  const isFree = new Promise<void>((resolve) => {
    letGo = resolve;
  });
  await page.route(`**${path}`, async (route) => {
    await isFree;
    await route.fallback();
  });
  return letGo;
}

spec('the wall board', { deadlineMs: 60_000 }, (it, before) => {
  let pages: PagesBrowser;

  before(async (t) => {
    pages = await PagesBrowser.open({ roles: ['wallBoard'] });
    t.defer(() => pages.close());
  });

  it('shows all of itself on every screen, however many alarms there are', async () => {
    await pages.goTo('wall');
    await pages.page.locator('.wall .chart').waitFor();
    const wrong: unknown[] = [];
    for (const language of ['zh', 'en']) {
      await pages.speak(language);
      for (const count of [0, 2, 6]) {
        await pages.show({ alarms: exampleAlarms(count, Date.now() - DAY_MS) });
        await pages.page
          .locator('.wall-alarm')
          .nth(Math.min(count, 3) - 1)
          .or(pages.page.locator('.calm'))
          .waitFor();
        for (const [width, height] of SCREENS)
          for (const cut of await findCut(pages.page, width, height))
            wrong.push({ language, count, width, cut });
      }
    }
    assert.equal(wrong, []);
    await pages.page.getByText('3 more alarms').waitFor();
    assert.equal(pages.errors, []);
  });

  it('tells which node serves it without covering anything', async () => {
    await pages.page.setViewportSize({ width: 1280, height: 720 });
    await pages.show({ node: 'b' });
    const strip = await pages.page.locator('.wall .strip').boundingBox();
    const time = await pages.page.locator('.wall-time').boundingBox();
    assert.ok(
      strip !== null && time !== null && strip.x + strip.width <= time.x,
      JSON.stringify([strip, time]),
    );
    assert.equal(await findCut(pages.page, 1280, 720), []);
  });

  it('draws its chart as sharp as the screen is', async () => {
    await pages.page.setViewportSize({ width: 3840, height: 2160 });
    const canvas = pages.page.locator('.chart canvas');
    await waitFor('a point of the chart is one of the screen', async () => {
      const drawn = await canvas.getAttribute('width');
      const box = await canvas.boundingBox();
      return Math.abs(Number(drawn) - (box?.width ?? 0)) < 5 || notYet([drawn, box?.width]);
    });
  });

  it('shows an alarm that only a newer node knows', async () => {
    const [alarm] = exampleAlarms(1, Date.now());
    await pages.show({ alarms: [{ ...alarm!, code: 'meteorite' as 'alone' }] });
    assert.match(await pages.page.locator('.wall-alarm').innerText(), /meteorite/);
  });

  it('is loaded anew by itself when it could not be drawn', async () => {
    const { page } = pages;
    await page.clock.install();
    await pages.show({ queues: null as never });
    await page.locator('.ant-alert-error').waitFor();
    await page.clock.fastForward(MINUTE_MS);
    await page.locator('.wall-stage').waitFor();
    assert.is(await page.locator('.ant-alert-error').count(), 0);
  });
});

spec('the pages at a desk', { deadlineMs: 60_000 }, (it, before) => {
  let pages: PagesBrowser;

  before(async (t) => {
    pages = await PagesBrowser.open({
      roles: ['callTaker', 'dutyManager', 'operations'],
      zone: 'America/New_York',
    });
    pages.panel.answers.set('directory', {
      ...EXAMPLE_DIRECTORY,
      callTakers: EXAMPLE_DIRECTORY.callTakers.map((one) =>
        one.id === '1001' ? { ...one, account: 'someone-0' } : one,
      ),
    });
    await pages.panel.live.refreshDirectory();
    t.defer(() => pages.close());
  });

  it('keep the overview when its chart cannot be fetched, and get it at the next try', async () => {
    const { page } = pages;
    await page.route('**/flow-chart-*.js', (route) => route.abort());
    await pages.goTo('overview');
    await page.getByText('趋势图', { exact: false }).waitFor();
    assert.ok(await page.locator('.queue').first().isVisible());
    await page.unroute('**/flow-chart-*.js');
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: /重\s*试/ }).click()]);
    await pages.show({});
    await page.locator('.chart canvas').waitFor();
  });

  it('tell times with their day, and by the clock of the hospital', async () => {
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
    await pages.goTo('overview');
    const chart = page.locator('.chart');
    await chart.locator('canvas').waitFor();
    await waitFor('the chart tells the hour of the hospital', async () => {
      await chart.hover();
      const told = await chart.innerText();
      const hour = new Date(Date.now() + 8 * HOUR_MS).toISOString().slice(11, 13);
      return told.startsWith(`${hour}:`) || notYet(told);
    });
  });

  it('are named in the tab, which tells of an emergency that waits, too', async () => {
    const isNamed = (wanted: string): Promise<unknown> =>
      waitFor(`the tab is "${wanted}"`, async () => {
        const title = await pages.page.title();
        return title === wanted || notYet(title);
      });
    await pages.goTo('calls');
    await isNamed('通话 · Wardline');
    await pages.show({ emergencies: { waiting: 1, talking: 0, oldestWallMs: Date.now() } });
    await isNamed('● 通话 · Wardline');
  });

  it('have somebody take care of an emergency that was not reached, and type no complaint of his', async () => {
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
      emergency: { trigger: 'lost', sinceWallMs, isOutside: false },
    };
    await pages.goTo('calls', { calls: [call] });
    await page.getByText('来电中断，回拨未接通').waitFor();
    await page.getByRole('button', { name: '13800138000' }).click();
    await page.getByRole('button', { name: '人工处理' }).waitFor();
    assert.is(await page.getByLabel('主诉').count(), 0);
  });

  it('let a call-taker log in at a phone where the last one has not logged out', async () => {
    await pages.goTo('seat', { seats: exampleSeats({ 8002: '1002' }) });
    await pages.page.getByLabel('分机', { exact: true }).click();
    const offered = await pages.page.locator('.ant-select-item-option').allInnerTexts();
    assert.is(offered.length, 3);
    assert.match(offered[1] ?? '', /8002.*李娜/);
  });

  it('keep a call-taker logged in as long as he is at his phone, and nobody else', async () => {
    const { page } = pages;
    await page.clock.install();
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
    await page.evaluate('location.hash = "/overview"');
    await page.locator('.queue').first().waitFor();
    await page.clock.fastForward(MINUTE_MS);
    assert.is(renewals, 1);
  });

  it('keep what somebody types into the rules while it makes no sense yet', async () => {
    const { page, panel } = pages;
    panel.answers.set('routing', { document: exampleRouting, version: 1 });
    panel.answers.set('routingVersions', []);
    await pages.goTo('routing');
    await page.getByRole('tab', { name: 'JSON' }).click();
    const text = page.getByLabel('路由配置（JSON）');
    await text.fill('{"departments": [');
    const asked = page.waitForResponse('**/api/directory');
    await page.clock.fastForward(MINUTE_MS);
    await asked;
    await page.waitForTimeout(200);
    assert.is(await text.inputValue(), '{"departments": [');
  });

  it('export the calls that the form asks for, and show no calls of the question before', async () => {
    const { page, panel } = pages;
    panel.records.push({
      callId: 'c1',
      node: 'a',
      direction: 'inbound',
      caller: '13900000000',
      dialled: '010',
      department: 'reception',
      isEmergency: false,
      openedWallMs: Date.now(),
      endedWallMs: null,
      waitedMs: 0,
      talkedMs: null,
      endReason: null,
      mos: null,
      disposition: null,
      callTaker: null,
    } as never);
    await pages.goTo('calls');
    await page.getByRole('tab', { name: '通话记录' }).click();
    await page.getByText('13900000000').waitFor();
    await page.getByLabel('号码').fill('777');
    panel.filters.length = 0;
    await page.getByRole('button', { name: 'CSV' }).click();
    await waitFor('it is asked for', () => panel.filters[0]?.number === '777' || notYet(panel.filters));
    const letGo = await holdBack(pages, '/api/calls/search');
    await page.getByRole('button', { name: /查\s*询/ }).click();
    await page.getByText('13900000000').waitFor({ state: 'detached' });
    letGo();
    await page.getByText('13900000000').waitFor();
  });

  it('take a second click on a decision for none', async () => {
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
    const letGo = await holdBack(pages, '/decision');
    const approve = page.getByRole('button', { name: /同\s*意/ });
    await approve.click();
    await approve.click({ force: true });
    assert.ok(await page.getByRole('button', { name: /拒\s*绝/ }).isDisabled());
    letGo();
    await page.getByText('已同意').waitFor();
    assert.is(decisions, 1);
  });
});
