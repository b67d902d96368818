/**
 * Measures the panel under call load: page load time, live update lag and API response time. Call setup is measured
 * too, because the panel must not slow it down.
 */
import type { UaFarm } from '#ops/lab/ua-farm.js';
import { openCarriers, staffSeats, withBenchBox } from '#test/support/box/bench-box.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { clock, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { PanelBrowser, readFirstCode } from '#test/support/browser/panel-browser.js';
import { runPanelLoad } from '#test/support/browser/panel-reader.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'web';
export const metrics: Metrics = {
  firstPaintMs: { unit: 'ms', help: 'time from reloading the overview until its queues are shown' },
  firstPaintBusyMs: { unit: 'ms', help: 'the same with 200 concurrent calls' },
  liveLagMs: {
    unit: 'ms',
    help: "time from a caller's INVITE until the page receives the call, with 200 concurrent calls",
  },
  apiMs: { unit: 'ms', help: 'API response time at 200 requests/s and 20 calls/s' },
  apiAloneMs: { unit: 'ms', help: 'the same without calls, which shows how much is waiting for a CPU' },
  apiFailed: { unit: 'answers', help: 'API requests per run with no response or a status other than 200' },
  seatRingMs: { unit: 'ms', help: 'time from the first INVITE to the INVITE at a seat under that API load' },
  seatRingAloneMs: { unit: 'ms', help: 'the same without API load' },
};
export const trials = { full: 10, quick: 4 };
export const quickMs = 420_000;

/**
 * One seat for each concurrent call. A queued caller would hear music on hold, which loads rtpengine rather than the
 * panel.
 */
const SEATS = 212;
const CONCURRENT_CALLS = 200;
const URL = `https://${SERVICE_ADDRESSES.a}:8443`;
const CALLS_PER_SECOND = 20;
const REQUESTS_PER_SECOND = 200;
const SECONDS = { full: 30, quick: 10 };
const CARRIERS = ['carrier-a', 'carrier-b'];
const RECEPTION = '01065129000';

/**
 * Places calls at a fixed rate from numbers that start with `prefix`.
 * @param talkMs Call duration. If undefined, the calls stay connected.
 */
async function callIn(
  trunk: UaFarm,
  prefix: string,
  count: number,
  perSecond: number,
  talkMs?: number,
): Promise<void> {
  const startMs = clock.monotonicMs();
  for (let placed = 0; placed < count; placed += 1) {
    await clock.sleep(Math.max(0, startMs + (placed * 1000) / perSecond - clock.monotonicMs()));
    const number = `${prefix}${String(placed).padStart(11 - prefix.length, '0')}`;
    const more = talkMs === undefined ? {} : { hangUpAfterMs: talkMs };
    void trunk.call(CARRIERS[placed % 2] ?? '', RECEPTION, number, more);
  }
}

async function hangUpAll(trunk: UaFarm, phones: UaFarm): Promise<void> {
  for (const { id, progress } of await trunk.allCalls())
    if (progress !== 'over') await trunk.command({ do: 'hangUp', call: id });
  await clock.sleep(2000);
  for (const farm of [trunk, phones]) await farm.command({ do: 'forgetEnded' });
}

async function measurePaint(context: BenchContext, browser: PanelBrowser, metric: string): Promise<void> {
  for (let time = 0; time < context.trials; time += 1) {
    await browser.page.reload();
    await browser.page.locator('.queue').first().waitFor();
    context.add(metric, await browser.page.evaluate(() => performance.now()));
  }
}

/**
 * Measures the time from an INVITE until the caller's number first appears in a site snapshot in the browser. The
 * browser shares the host's clock.
 */
async function measureLag(context: BenchContext, browser: PanelBrowser, trunk: UaFarm): Promise<void> {
  for (let time = 0; time < context.trials * 5; time += 1) {
    const number = `137${String(time).padStart(8, '0')}`;
    const seen = browser.page.evaluate(
      (caller) =>
        new Promise<number>((resolve) => {
          const stream = new EventSource('/api/stream');
          stream.addEventListener('snapshot', (event) => {
            if (!String((event as MessageEvent).data).includes(caller)) return;
            stream.close();
            resolve(Date.now());
          });
        }),
      number,
    );
    // Wait until the stream is open and has delivered the initial state.
    await clock.sleep(700);
    const id = await trunk.call(CARRIERS[time % 2] ?? '', RECEPTION, number);
    const seenWallMs = await seen;
    const { times } = await trunk.report(id);
    const sinceMs = (await trunk.nowMs()) - (times.invite ?? 0);
    context.add('liveLagMs', Math.max(0, seenWallMs - (clock.wallMs() - sinceMs)));
    await trunk.command({ do: 'hangUp', call: id });
  }
}

async function measureRing(
  context: BenchContext,
  farms: readonly [UaFarm, UaFarm],
  metric: string,
): Promise<void> {
  const [phones, trunk] = farms;
  const seconds = context.quick ? SECONDS.quick : SECONDS.full;
  await callIn(
    trunk,
    metric === 'seatRingMs' ? '138' : '139',
    CALLS_PER_SECOND * seconds,
    CALLS_PER_SECOND,
    2000,
  );
  await clock.sleep(3000);
  const rangMs = new Map(
    (await phones.allCalls()).toReversed().map(({ caller, times }) => [caller, times.invite] as const),
  );
  for (const { caller, times } of await trunk.allCalls()) {
    const atMs = rangMs.get(caller);
    if (atMs !== undefined && times.invite !== undefined) context.add(metric, atMs - times.invite);
  }
  await hangUpAll(trunk, phones);
}

export async function run(context: BenchContext): Promise<void> {
  await withBenchBox(largeHospital(SEATS, 12), async (box, phones, trunk) => {
    await staffSeats(phones, SEATS);
    await openCarriers(trunk);
    const browser = await PanelBrowser.open(box);
    try {
      await measureRing(context, [phones, trunk], 'seatRingAloneMs');
      await browser.page.goto(URL);
      await browser.page.locator('#code').waitFor();
      await browser.createFirstAccount(await readFirstCode(box, 'a'));
      await browser.page.locator('.queue').first().waitFor();
      await measurePaint(context, browser, 'firstPaintMs');
      await callIn(trunk, '136', CONCURRENT_CALLS, CALLS_PER_SECOND);
      await clock.sleep(3000);
      context.log(`${String(CONCURRENT_CALLS)} calls are established`);
      await measurePaint(context, browser, 'firstPaintBusyMs');
      await measureLag(context, browser, trunk);
      await hangUpAll(trunk, phones);
      context.log('all callers have hung up');
      const cookies = await browser.page.context().cookies();
      // Close the browser first: in production it would not share a machine with call processing.
      await browser.close();
      const load = {
        cookie: cookies.map(({ name: key, value }) => `${key}=${value}`).join('; '),
        seconds: context.quick ? SECONDS.quick : SECONDS.full,
        url: URL,
        perSecond: REQUESTS_PER_SECOND,
      };
      for (const one of (await runPanelLoad(box, load)).answersMs) context.add('apiAloneMs', one);
      const reading = runPanelLoad(box, load);
      await measureRing(context, [phones, trunk], 'seatRingMs');
      const { answersMs, failed } = await reading;
      for (const one of answersMs) context.add('apiMs', one);
      context.add('apiFailed', failed);
    } finally {
      await browser.close();
    }
  });
}
