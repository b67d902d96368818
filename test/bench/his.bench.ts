/**
 * Fills the patient index through the HL7 feed of the demo HIS, then measures the feed's rate, the screen pop, and
 * call setup while the HIS is hung.
 */
import { getSpace } from '../../ops/lab/box-plan.js';
import type { Box } from '../../ops/lab/box.js';
import { linkDemoAgent } from '../../ops/lab/demo-login.js';
import { demoPatient } from '../../ops/lab/his/demo-patients.js';
import { LabHis } from '../../ops/lab/his/lab-his.js';
import type { UaFarm } from '../../ops/softphone/ua-farm.js';
import { openCarriers, staffSeat, withBenchBox } from '../support/box/bench-box.js';
import { BenchHospital } from '../support/box/bench-hospital.js';
import { rings } from '../support/box/call-lab.js';
import { largeHospital, largeSeats } from '../support/box/large-hospital.js';
import { readRssMiB } from '../support/box/node-usage.js';
import { clock, RELAXED_TIMERS, SERVICE_ADDRESSES, SITE_NODES } from '../support/box/test-box.js';
import { PanelBrowser } from '../support/browser/panel-browser.js';
import { waitFor } from '../support/wait.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'his';
export const metrics: Metrics = {
  screenPopMs: {
    unit: 'ms',
    help: "time from the INVITE at a seat until the agent's page shows the patient",
  },
  hl7PerSecond: {
    unit: 'messages/s',
    help: 'ADT messages stored and acknowledged one after the other on one connection, with a full index',
  },
  hl7ParallelPerSecond: { unit: 'messages/s', help: 'the same on 30 connections, while the index is filled' },
  ringDelayWithHungHisMs: {
    unit: 'ms',
    help: 'time from the trunk INVITE to the INVITE at a seat at 5 calls/s, while lookups wait for a hung HIS',
  },
  ringDelayMs: { unit: 'ms', help: 'the same with a working HIS' },
  businessRssMiB: { unit: 'MiB', help: 'memory of the largest business process, after each phase' },
};
/** Number of screen pops. */
export const trials = { full: 40, quick: 10 };
export const deadlineMs = 60 * 60_000;

const FULL = { patients: 200_000, batches: 10, callSeconds: 40 };
const QUICK = { patients: 5000, batches: 2, callSeconds: 8 };
const FILL_BATCH = 5000;
const FILL_CONNECTIONS = 30;
const SERIAL_BATCH = 300;
const SEATS = 30;
const CALLS_PER_SECOND = 5;

interface Site {
  readonly box: Box;
  readonly his: LabHis;
  readonly phones: UaFarm;
  readonly trunk: UaFarm;
}

function sampleMemory(context: BenchContext, box: Box): void {
  const sizes = SITE_NODES.map((id) => readRssMiB(getSpace(box.plan, id).namespace, 'business'));
  context.add('businessRssMiB', Math.max(...sizes));
}

async function measureFeed(context: BenchContext, { box, his }: Site): Promise<void> {
  const { patients, batches } = context.quick ? QUICK : FULL;
  let from = 0;
  const register = async (metric: string, count: number, connections: number): Promise<void> => {
    context.signal.throwIfAborted();
    const startMs = clock.monotonicMs();
    await his.ask('register', { from, count, connections });
    context.add(metric, (count * 1000) / (clock.monotonicMs() - startMs));
    sampleMemory(context, box);
    from += count;
  };
  // The first message waits until the listener is up.
  await his.ask('feed', { patients: 1 });
  while (from < patients) {
    await register('hl7ParallelPerSecond', FILL_BATCH, FILL_CONNECTIONS);
    context.log(`${String(from)} patients`);
  }
  for (let batch = 0; batch < batches; batch += 1) await register('hl7PerSecond', SERIAL_BATCH, 1);
  const { cards } = await box.requestBusiness('b', 'patientCards', {
    number: demoPatient(from - 1).phones[0] ?? '',
    refresh: false,
  });
  if (cards.length === 0) throw new Error('the last patient was acknowledged, but is not in the index');
}

/** The demo agent's seat must be the only one that is staffed. The browser shares the host's clock. */
async function measurePop(context: BenchContext, { box, phones, trunk }: Site): Promise<void> {
  const browser = await PanelBrowser.open(box);
  const { page } = browser;
  try {
    await page.goto(`https://${SERVICE_ADDRESSES.a}:8443`);
    await page
      .locator('.demo-accounts button')
      .filter({ hasText: /^(坐 ?席|Agent)$/ })
      .click();
    await page.locator('h1').first().waitFor();
    await browser.goTo('seat');
    // The first call loads the page's code, and is not counted.
    for (let trial = 0; trial <= context.trials && !context.signal.aborted; trial += 1) {
      const [number = ''] = demoPatient(1 + trial * 100).phones;
      const shown = page.evaluate<number>(`new Promise((resolve) => {
        new MutationObserver((_, observer) => {
          if (document.querySelector('.patient-card') === null) return;
          observer.disconnect();
          requestAnimationFrame(() => resolve(Date.now()));
        }).observe(document.body, { childList: true, subtree: true });
      })`);
      shown.catch(() => undefined);
      const call = await trunk.call('carrier-a', '01065129000', number);
      await page.locator('.patient-card').waitFor();
      const shownWallMs = await shown;
      const { times } = await waitFor('the seat rings', async () => (await phones.allCalls()).find(rings));
      const sinceMs = (await phones.nowMs()) - (times.invite ?? 0);
      if (trial > 0) context.add('screenPopMs', shownWallMs - (clock.wallMs() - sinceMs));
      await trunk.command({ do: 'hangUp', call });
      await page.locator('.patient-card').waitFor({ state: 'detached' });
      // Let the page become idle, as it is between real calls.
      await clock.sleep(500);
    }
  } finally {
    await browser.close();
  }
}

/**
 * Each call is accompanied by the lookup that an agent's page makes.
 * @param firstPatient Must differ between runs, so that no lookup is answered from a cache.
 */
async function measureRing(
  context: BenchContext,
  site: Site,
  metric: string,
  firstPatient: number,
): Promise<void> {
  const { callSeconds } = context.quick ? QUICK : FULL;
  const hospital = new BenchHospital(site.phones, site.trunk);
  await hospital.forget();
  const lookups = Array.from({ length: callSeconds * CALLS_PER_SECOND }, async (_, index) => {
    await clock.sleep((index * 1000) / CALLS_PER_SECOND);
    const query = { number: demoPatient(firstPatient + index).phones[0] ?? '', refresh: true };
    // The lookups are only load. One that times out on a saturated machine must not end the benchmark.
    await site.box.requestBusiness(index % 2 === 0 ? 'a' : 'b', 'patientCards', query).catch(() => undefined);
  });
  const load = { callsPerSecond: CALLS_PER_SECOND, emergencyEvery: Infinity };
  const [{ trunk, seats }] = await Promise.all([hospital.run(load, callSeconds), ...lookups]);
  for (const [number, { times }] of trunk) {
    const rangMs = seats.get(number)?.times.invite;
    if (rangMs === undefined || times.invite === undefined) throw new Error(`no seat rang for ${number}`);
    context.add(metric, rangMs - times.invite);
  }
}

export async function run(context: BenchContext): Promise<void> {
  const { routing, telephony: staffed } = largeHospital(SEATS, 1);
  // The only staffed seat would otherwise be reserved for emergency calls.
  const telephony = { ...staffed, dispatch: { ...staffed.dispatch, reserve: 0 } };
  const use = async (box: Box, phones: UaFarm, trunk: UaFarm): Promise<void> => {
    const site = { box, phones, trunk, his: new LabHis(box, clock) };
    const [first, ...others] = largeSeats(SEATS);
    try {
      await site.his.start();
      await measureFeed(context, site);
      await openCarriers(trunk);
      if (first !== undefined) await staffSeat(phones, first, { policy: { kind: 'ring' } });
      await measurePop(context, site);
      await phones.command({ do: 'policy', agent: '8001', policy: { kind: 'answer', afterMs: 0 } });
      for (const seat of others) await staffSeat(phones, seat);
      await measureRing(context, site, 'ringDelayMs', 0);
      await site.his.ask('setMode', { mode: 'hung' });
      await measureRing(context, site, 'ringDelayWithHungHisMs', 1000);
      sampleMemory(context, box);
    } finally {
      await site.his.stop();
    }
  };
  // Filling the index saturates a small machine, which must not cause a failover.
  await withBenchBox({ routing, telephony: linkDemoAgent(telephony) }, use, {
    hasDemoLogin: true,
    site: RELAXED_TIMERS,
  });
}
