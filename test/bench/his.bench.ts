/**
 * Starts with the DR node as the leader of the store, and waits until it gives way. Fills the patient index with a bulk load
 * in the panel, then measures the rate of the HL7 feed, and call setup while the HIS is hung.
 */
import { writeFile } from 'node:fs/promises';
import { DEMO_ROLES } from '#appliance/business/base/model/roles.js';
import { encodeText } from '#appliance/business/base/hl7/charset.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { openCarriers, staffSeats, withBenchBox } from '#test/support/box/bench-box.js';
import { BenchHospital } from '#test/support/box/bench-hospital.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { readRssMiB } from '#test/support/box/node-usage.js';
import { ensureLeader, ensureSiteLeader } from '#test/support/box/store-leader.js';
import { queryStore } from '#test/support/box/store-query.js';
import {
  clock,
  findLeader,
  RELAXED_TIMERS,
  SERVICE_ADDRESSES,
  SITE_NODES,
} from '#test/support/box/test-box.js';
import { startBulkLoad } from '#test/support/browser/bulk-load-form.js';
import { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { adtMessages, batchOf } from '#test/support/his/batch-file.js';
import { waitFor } from '#test/support/wait.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'his';
export const metrics: Metrics = {
  leaderHomeMs: {
    unit: 'ms',
    help: 'time from the election of the DR node as the leader of the store until a primary node leads',
  },
  hl7PerSecond: {
    unit: 'messages/s',
    help: 'new patients sent one after the other on one connection, until the last is in a full index',
  },
  hl7ParallelPerSecond: { unit: 'messages/s', help: 'the same on 30 connections' },
  hl7UpdatesPerSecond: { unit: 'messages/s', help: 'the same for known patients on one connection' },
  hl7DrLeaderPerSecond: {
    unit: 'messages/s',
    help: 'hl7PerSecond while the DR node leads the store, over a WAN with a round trip of 30 ms',
  },
  bulkPatientsPerSecond: {
    unit: 'patients/s',
    help: 'an HL7 batch file uploaded on the interfaces page, approved and stored',
  },
  ringDelayWithHungHisMs: {
    unit: 'ms',
    help: 'time from the trunk INVITE to the INVITE at a seat at 5 calls/s, while lookups wait for a hung HIS',
  },
  ringDelayMs: { unit: 'ms', help: 'the same with a working HIS' },
  businessRssMiB: {
    unit: 'MiB',
    help: 'memory of the largest business process, during the load and after each phase',
  },
};
export const trials = { full: 1, quick: 1 };
export const deadlineMs = 60 * 60_000;

const FULL = { patients: 200_000, batches: 4, callSeconds: 40 };
const QUICK = { patients: 2000, batches: 2, callSeconds: 8 };
const PARALLEL_BATCH = 600;
const CONNECTIONS = 30;
/** Long enough that the wait for the last transaction is a small part. */
const SERIAL_BATCH = 500;
const DR_LEADER_BATCH = 150;
const INDEXED_MS_MAX = 60_000;
const LEADER_HOME_MS_MAX = 300_000;
const MEMORY_INTERVAL_MS = 5000;
const SEATS = 30;
const CALLS_PER_SECOND = 5;

interface Site {
  readonly box: Box;
  readonly his: LabHis;
  readonly phones: UaFarm;
  readonly trunk: UaFarm;
}

interface Batch {
  readonly from: number;
  readonly count: number;
  readonly connections?: number;
}

function sampleMemory(context: BenchContext, box: Box): void {
  const sizes = SITE_NODES.map((id) => readRssMiB(getSpace(box.plan, id).namespace, 'business'));
  context.add('businessRssMiB', Math.max(...sizes));
}

async function logIn({ page }: PanelBrowser, role: (typeof DEMO_ROLES)[number]): Promise<void> {
  await page.goto(`https://${SERVICE_ADDRESSES.a}:8443`);
  await page.locator('.demo-accounts button').nth(DEMO_ROLES.indexOf(role)).click();
  await page.locator('.demo-accounts').waitFor({ state: 'detached' });
}

/** A card is read from the node's own replica, and a follower applies a write only after it was acknowledged. */
async function untilIndexed(box: Box, index: number): Promise<void> {
  const query = { number: demoPatient(index).phones[0] ?? '', refresh: false };
  await waitFor(
    'node b has the last patient',
    async () => (await box.requestBusiness('b', 'patientCards', query)).cards.length,
    { deadlineMs: INDEXED_MS_MAX },
  );
}

async function measureBulkLoad(context: BenchContext, { box }: Site): Promise<void> {
  const { patients } = context.quick ? QUICK : FULL;
  const path = `${box.stateFolder}/patients.hl7`;
  await writeFile(path, encodeText(batchOf(adtMessages(0, patients)), 'gb18030'));
  const browser = await PanelBrowser.open(box);
  try {
    await logIn(browser, 'operations');
    await browser.goTo('interfaces');
    await startBulkLoad(browser.page, path);
    const startMs = clock.monotonicMs();
    const ended = browser.page
      .locator('[role=tabpanel]:has(#bulk) .ant-alert:not(.ant-alert-info)')
      .first()
      .innerText({ timeout: 0 });
    let reported = '';
    while ((await Promise.race([ended, clock.sleep(MEMORY_INTERVAL_MS, context.signal)])) === undefined) {
      sampleMemory(context, box);
      const percent = (await browser.page.locator('.bulk-progress .ant-progress').allInnerTexts()).join();
      if (percent !== reported) context.log(`bulk load: ${percent}`);
      reported = percent;
    }
    const shown = await ended;
    if (!shown.replaceAll(',', '').includes(String(patients)))
      throw new Error(`the load ended with: ${shown}`);
    // The benchmark measures the machine, so the approval takes no time.
    const { id } = (await box.requestBusiness('a', 'loadedFiles', {})).files[0]!;
    const { version } = await box.requestBusiness('a', 'filePreview', { id });
    await box.requestBusiness('a', 'approveFile', { id, version, approverName: 'bench' });
    while ((await box.requestBusiness('a', 'loadedFiles', { id })).files[0]?.state === 'storing') {
      sampleMemory(context, box);
      await clock.sleep(500, context.signal);
    }
    context.add('bulkPatientsPerSecond', (patients * 1000) / (clock.monotonicMs() - startMs));
    context.log(`${String(patients)} patients loaded`);
  } finally {
    await browser.close();
  }
  await untilIndexed(box, patients - 1);
}

async function measureBatch(
  context: BenchContext,
  { box, his }: Site,
  metric: string,
  { from, count, connections = 1 }: Batch,
): Promise<void> {
  context.signal.throwIfAborted();
  const startMs = clock.monotonicMs();
  await his.ask('register', { from, count, connections });
  // An acknowledged message may still be queued. Watching the queue does not hasten the indexing.
  const isEmpty = async () => (await queryStore(box, 'SELECT 1 FROM his_queue LIMIT 1', 'a')).length === 0;
  await waitFor('the queue is empty', isEmpty, { deadlineMs: INDEXED_MS_MAX, intervalMs: 50 });
  context.add(metric, (count * 1000) / (clock.monotonicMs() - startMs));
  sampleMemory(context, box);
  await untilIndexed(box, from + count - 1);
}

async function measureFeed(context: BenchContext, site: Site): Promise<void> {
  const { patients, batches } = context.quick ? QUICK : FULL;
  context.log(`node ${await ensureSiteLeader(site.box)} leads the store`);
  // The first message waits until the listener is up.
  await site.his.ask('feed', { patients: 1 });
  await measureBatch(context, site, 'hl7ParallelPerSecond', {
    from: patients,
    count: PARALLEL_BATCH,
    connections: CONNECTIONS,
  });
  for (let batch = 0; batch < batches; batch += 1) {
    const from = patients + PARALLEL_BATCH + batch * SERIAL_BATCH;
    await measureBatch(context, site, 'hl7PerSecond', { from, count: SERIAL_BATCH });
  }
  await measureBatch(context, site, 'hl7UpdatesPerSecond', { from: 0, count: SERIAL_BATCH });
}

async function measureLeaderReturn(context: BenchContext, { box }: Site): Promise<void> {
  // If the DR node has led since the start, part of its minute has passed already.
  await ensureSiteLeader(box);
  await ensureLeader(box, ['d']);
  const startMs = clock.monotonicMs();
  const isHome = async () => ((await findLeader(box))?.id ?? 'd') !== 'd';
  await waitFor('a primary node leads', isHome, { deadlineMs: LEADER_HOME_MS_MAX, intervalMs: 500 });
  context.add('leaderHomeMs', clock.monotonicMs() - startMs);
}

/** The batch ends long before the DR node gives way. */
async function measureDrLeader(context: BenchContext, site: Site): Promise<void> {
  const { patients, batches } = context.quick ? QUICK : FULL;
  await ensureLeader(site.box, ['d']);
  const from = patients + PARALLEL_BATCH + batches * SERIAL_BATCH;
  await measureBatch(context, site, 'hl7DrLeaderPerSecond', { from, count: DR_LEADER_BATCH });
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
  const use = async (box: Box, phones: UaFarm, trunk: UaFarm): Promise<void> => {
    const site = { box, phones, trunk, his: new LabHis(box, clock) };
    try {
      await measureLeaderReturn(context, site);
      await site.his.start();
      await measureBulkLoad(context, site);
      await measureFeed(context, site);
      await openCarriers(trunk);
      await staffSeats(phones, SEATS);
      await measureRing(context, site, 'ringDelayMs', 0);
      await site.his.ask('setMode', { mode: 'hung' });
      await measureRing(context, site, 'ringDelayWithHungHisMs', 1000);
      sampleMemory(context, box);
      await measureDrLeader(context, site);
    } finally {
      await site.his.stop();
    }
  };
  // Filling the index saturates a small machine, which must not cause a failover.
  await withBenchBox(largeHospital(SEATS, 1), use, {
    hasDemoLogin: true,
    site: RELAXED_TIMERS,
  });
}
