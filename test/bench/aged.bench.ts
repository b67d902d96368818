/**
 * Measures a lab site that has a past: the size of its store, searches and reports over the whole period, a backup and a DR
 * promotion. The full run writes a year of 10,000 calls a day, and logs the figures after a month and after each quarter.
 */
import { once } from 'node:events';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { getSpace } from '#ops/lab/box-plan.js';
import type { Operation } from '#ops/runner/plan.js';
import { AgedSite } from '#test/support/box/aged-site.js';
import { DrSite, failuresOf } from '#test/support/box/dr-site.js';
import { readRssMiB } from '#test/support/box/node-usage.js';
import { clock, NODE_ADDRESSES } from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { waitFor } from '#test/support/wait.js';
import { untilAnswered, untilWritable } from './dr/promotion-times.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'aged';
export const metrics: Metrics = {
  calls: { unit: 'calls', help: 'the calls in the store and the archive; 3,650,000 without --quick' },
  storeGiB: { unit: 'GiB', help: 'target 3: size of the store, including its free pages' },
  archiveGiB: { unit: 'GiB', help: "size of the archive's files on one node" },
  numberSearchMs: {
    unit: 'ms',
    help: 'target 1,000 (p95): response time of a search by number over the year',
  },
  reportMs: { unit: 'ms', help: 'target 1,000 (p95): response time of the report of the year' },
  backupRssMiB: { unit: 'MiB', help: 'target 300: peak memory of the panel during a backup' },
  storeWritableMs: {
    unit: 'ms',
    help: 'target 60,000: from the second confirmation of a promotion until the store accepts a write',
  },
  firstCallMs: {
    unit: 'ms',
    help: 'target 30,000: from that confirmation until a caller hears an agent at the DR site',
  },
};
/** Searches and reports. */
export const trials = { full: 40, quick: 5 };
export const deadlineMs = 72 * HOUR_MS;

const SIZES = {
  full: { daysAgo: Array.from({ length: 365 }, (_, index) => index + 1), callsPerDay: 10_000 },
  quick: { daysAgo: [10, 60, 150, 250, 365], callsPerDay: 100 },
};
/** The site's ages, in days with calls, at which the figures are logged. */
const STAGES = [30, 91, 182, 273];
/** The days that are written before the archiver takes them. */
const BLOCK_DAYS = 5;
const ZONE = 'Asia/Shanghai';

type Figures = Pick<BenchContext, 'add' | 'trials'>;
type Size = (typeof SIZES)['full'];

async function timed<T>({ add }: Figures, metric: string, work: () => Promise<T>): Promise<T> {
  const startMs = clock.monotonicMs();
  const result = await work();
  add(metric, clock.monotonicMs() - startMs);
  return result;
}

async function measureReads(
  figures: Figures,
  site: DrSite,
  aged: AgedSite,
  { daysAgo, callsPerDay }: Size,
): Promise<void> {
  const panel = await RecordingClient.logIn(site.box, NODE_ADDRESSES['a']!);
  const [[storeBytes, archiveBytes] = []] = await site.query(
    `SELECT page_count * page_size, (SELECT TOTAL(manifest ->> 'bytes') FROM archive_files)
      FROM pragma_page_count, pragma_page_size`,
    'a',
  );
  figures.add('calls', daysAgo.length * callsPerDay);
  figures.add('storeGiB', Number(storeBytes) / 2 ** 30);
  figures.add('archiveGiB', Number(archiveBytes) / 2 ** 30);
  const today = dayOf(clock.wallMs(), ZONE);
  for (let trial = 0; trial < figures.trials; trial += 1) {
    const number = aged.callerOf(daysAgo[(trial * 37) % daysAgo.length]!, trial);
    const search = { from: aged.wallMsOf(365), to: aged.wallMsOf(0), number, limit: 50 };
    const found = await timed(figures, 'numberSearchMs', () =>
      panel.call<unknown[]>('dutyManager', 'calls/search', search),
    );
    if (found.length !== 1)
      throw new Error(`the call from ${number} was found ${String(found.length)} times`);
    await timed(figures, 'reportMs', () =>
      panel.call('dutyManager', `reports?first=${addDays(today, -365)}&last=${today}`),
    );
  }
}

async function measureBackup({ add }: Figures, { box }: DrSite): Promise<void> {
  const panel = await RecordingClient.logIn(box, NODE_ADDRESSES['a']!, ['operations']);
  const { operationId } = await panel.call<{ operationId: string }>('operations', 'backups', {});
  let peakMiB = 0;
  const findEnded = async (): Promise<Operation | false> => {
    peakMiB = Math.max(peakMiB, readRssMiB(getSpace(box.plan, 'a').namespace, 'admin'));
    const operation = await panel.call<Operation>('operations', `operations/${operationId}`);
    return operation.endedWallMs !== undefined && operation;
  };
  const backup = await waitFor('the backup has ended', findEnded, {
    deadlineMs: 2 * HOUR_MS,
    intervalMs: 400,
  });
  if (backup.state !== 'passed') throw new Error(`backup: ${failuresOf(backup).join('; ')}`);
  add('backupRssMiB', peakMiB);
}

async function measurePromotion({ add }: Figures, site: DrSite): Promise<void> {
  const panel = await site.openPanel();
  await site.cutPower();
  await site.untilSiteIsSilent();
  const approve = await panel.request('promote');
  const confirmedMs = clock.monotonicMs();
  await approve();
  const [writableMs, { heardMs }] = await Promise.all([untilWritable(site), untilAnswered(site)]);
  add('storeWritableMs', writableMs - confirmedMs);
  add('firstCallMs', heardMs - confirmedMs);
}

async function measure(context: BenchContext, site: DrSite): Promise<void> {
  const { log, signal } = context;
  const size = context.quick ? SIZES.quick : SIZES.full;
  log(
    `${String(size.daysAgo.length * size.callsPerDay)} calls on ${String(size.daysAgo.length)} days of a year`,
  );
  await site.start();
  const aged = new AgedSite(site.box);
  for (const [index, daysAgo] of size.daysAgo.entries()) {
    signal.throwIfAborted();
    const days = index + 1;
    await aged.pause();
    await aged.addDay(daysAgo, size.callsPerDay);
    if (days % BLOCK_DAYS !== 0 && !STAGES.includes(days)) continue;
    await aged.resume();
    await aged.untilArchived();
    log(`${String(days)} days are written and archived`);
    if (!STAGES.includes(days)) continue;
    const worst = new Map<string, number>();
    const figures = {
      trials: 5,
      add: (metric: string, value: number) => void worst.set(metric, Math.max(value, worst.get(metric) ?? 0)),
    };
    await measureReads(figures, site, aged, { ...size, daysAgo: size.daysAgo.slice(0, days) });
    await measureBackup(figures, site);
    log([...worst].map(([metric, value]) => `${metric} ${value.toFixed(2)}`).join(', '));
  }
  await measureReads(context, site, aged, size);
  await measureBackup(context, site);
  log('promoting');
  await measurePromotion(context, site);
}

export async function run(context: BenchContext): Promise<void> {
  const site = await DrSite.create({ extensions: ['8005', '8006'], hasRelaxedTimers: true });
  await Promise.race([measure(context, site), once(context.signal, 'abort')]).finally(() => site.stop());
}
